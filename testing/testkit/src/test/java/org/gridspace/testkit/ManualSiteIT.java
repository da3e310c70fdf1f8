package org.gridspace.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.logging.LogType;

/** Builds the manual as a site, and reads it from its files in a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManualSiteIT {
    private static final Path SITE = SourceCheckout.file("target/manual");
    private static final Path DOCS = SITE.resolve("docs");

    /** Matches all that a page loads or links to, except for links to other sites. */
    private static final Pattern REFERENCE = Pattern.compile("<(?!a href=\"http)[^>]* (?:href|src)=\"([^\"]+)\"");

    @AutoClose
    private Browser browser;

    @BeforeAll
    void build() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/mkdocs")), "needs mkdocs and mkdocs-material");
        Process build = new ProcessBuilder(SourceCheckout.file("gridspace").toString(), "manual")
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.waitFor()).as(output).isZero();
        browser = Browser.start();
    }

    @ParameterizedTest
    @CsvSource({
        "retry, ../index.html, guides/failures-and-retries.html",
        "dead, index.html, guides/consumers.html",
        "policy, operations/networking.html, reference/policy-files.html",
        "backup, ../examples/raytracer/index.html, operations/backup.html",
        "--restore, tutorial.html, operations/backup.html"
    })
    void search_forACommonWord_findsItsPageFirstOrSecond(String word, String start, String expected) {
        browser.open(DOCS.resolve(start).toUri() + "?q=" + word);
        browser.await(".md-search-result__item", "");

        assertThat(browser.driver().findElements(By.cssSelector(".md-search-result__item:nth-child(-n+2) > a")))
                .extracting(link -> URI.create(link.getDomProperty("href")).getPath())
                .contains(DOCS.resolve(expected).toString());
        assertThat(browser.driver().manage().logs().get(LogType.BROWSER)).isEmpty();
        assertThat(browser.driver().executeScript("return performance.getEntriesByType('resource').map(r => r.name)"))
                .asString()
                .doesNotContain("http:", "https:");
    }

    @Test
    void linksImagesAndScripts_onEveryPage_arePartOfTheSite() throws IOException {
        try (Stream<Path> files = Files.walk(SITE)) {
            assertThat(files.filter(file -> file.toString().endsWith(".html")))
                    .hasSizeGreaterThan(100)
                    .flatMap(ManualSiteIT::references)
                    .contains(DOCS.resolve("entry-life.svg").toUri())
                    .filteredOn(target -> !isInSite(target))
                    .isEmpty();
        }
    }

    @Test
    void build_intoALink_isRefusedAndDeletesNothing(@TempDir Path folder) throws Exception {
        Path page =
                Files.writeString(Files.createDirectory(folder.resolve("www")).resolve("own.html"), "own");
        Path link = Files.createSymbolicLink(folder.resolve("manual"), page.getParent());
        String settings = SourceCheckout.file("packaging/manual/mkdocs.yml").toString();
        Process build = new ProcessBuilder(
                        "env", "PYTHONDONTWRITEBYTECODE=1", "mkdocs", "build", "-f", settings, "-d", link.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(build.getInputStream()).asString(StandardCharsets.UTF_8).contains("is a link");
        assertThat(build.waitFor()).isNotZero();
        assertThat(page).hasContent("own");
    }

    @Test
    void scripts_thatTheNoticeDoesNotCover_areLeftOut() {
        assertThat(SITE.resolve("assets/javascripts/lunr")).doesNotExist();
    }

    private static List<URI> references(Path page) throws IOException {
        return REFERENCE
                .matcher(Files.readString(page))
                .results()
                .map(match -> page.toUri().resolve(match.group(1)))
                .distinct()
                .toList();
    }

    private static boolean isInSite(URI target) {
        Path file = Path.of(target.getPath());
        return file.startsWith(SITE)
                && Files.isRegularFile(file)
                && (target.getFragment() == null
                        || contentOf(file.toFile(), StandardCharsets.UTF_8)
                                .contains(" id=\"" + target.getFragment() + '"'));
    }
}
