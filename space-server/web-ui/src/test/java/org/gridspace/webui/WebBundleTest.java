package org.gridspace.webui;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the bundled web pages are up to date with their sources. */
class WebBundleTest {
    private static final Path SOURCES = Path.of("web");
    private static final Path BUNDLE = Path.of("src/main/resources/console");

    private static String hash(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> sources() throws IOException {
        try (Stream<Path> all = Files.walk(SOURCES)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> SOURCES.relativize(file).toString().replace('\\', '/'))
                    .filter(name -> !name.startsWith("node_modules/") && !name.startsWith(".svelte-kit/"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void bundle_isMadeOfTheSources() throws IOException {
        var all = new StringBuilder();
        for (String name : sources()) {
            String content = Files.readString(SOURCES.resolve(name), StandardCharsets.ISO_8859_1);
            all.append(name)
                    .append('\n')
                    .append(hash(content.replace("\r\n", "\n")))
                    .append('\n');
        }
        assertThat(Files.readString(BUNDLE.resolve("sources.sha256")).strip())
                .as(
                        "the console's pages were changed and not built: run `npm ci && npm run build` in space-server/web-ui/web")
                .isEqualTo(hash(all.toString()));
    }

    @Test
    void pages_makeNoMarkupOfText() throws IOException {
        for (String name : sources()) {
            if (name.endsWith(".svelte") || name.endsWith(".ts")) {
                assertThat(Files.readString(SOURCES.resolve(name)))
                        .as(name)
                        .doesNotContain("{@html", "innerHTML", "outerHTML", "insertAdjacentHTML", "document.write");
            }
        }
    }

    @Test
    void pages_loadNothingFromOutside() throws IOException {
        try (Stream<Path> all = Files.walk(BUNDLE)) {
            for (Path file : all.filter(each -> each.toString().matches(".*\\.(html|css)"))
                    .toList()) {
                assertThat(Files.readString(file)).as(file.toString()).doesNotContain("http:", "https:", "//fonts");
            }
        }
    }
}
