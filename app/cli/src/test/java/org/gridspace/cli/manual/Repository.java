package org.gridspace.cli.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.testkit.SourceCheckout;

/** Reads the pages and the product's sources from the checkout. */
final class Repository {
    private static final List<String> PRODUCT =
            List.of("app", "client-lib", "lookup-tracker", "policy", "space-server", "worker");

    private Repository() {}

    /** Returns the README, the manual and the pages of the examples. */
    static List<Path> pages() {
        return Stream.concat(Stream.of(SourceCheckout.file("README.md")), files(List.of("docs", "examples"), ".md"))
                .toList();
    }

    static String page(String name) {
        return read(SourceCheckout.file("docs/" + name));
    }

    /** Returns the launcher and the product's Java sources as one text, with adjacent string literals joined. */
    static String productSources() {
        return files(PRODUCT, ".java")
                        .filter(file -> file.toString().contains("/src/main/"))
                        .map(file -> read(file).replaceAll("\"\\s*\\+\\s*\"", ""))
                        .collect(Collectors.joining())
                + read(SourceCheckout.file("gridspace"));
    }

    private static Stream<Path> files(List<String> folders, String ending) {
        return folders.stream()
                .flatMap(folder -> walk(SourceCheckout.file(folder)))
                .filter(file -> file.toString().endsWith(ending))
                .sorted();
    }

    /** Skips build output, in which other tests create and delete files meanwhile. */
    private static Stream<Path> walk(Path path) {
        if (!Files.isDirectory(path)) {
            return Stream.of(path);
        } else if (path.endsWith("target") || path.endsWith("node_modules")) {
            return Stream.empty();
        }
        try (Stream<Path> children = Files.list(path)) {
            return children.toList().stream().flatMap(Repository::walk);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
