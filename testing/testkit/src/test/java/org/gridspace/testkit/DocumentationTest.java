package org.gridspace.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the documentation's tense, and that its links and the page names in other files lead somewhere. */
class DocumentationTest {
    private static final Path ROOT = SourceCheckout.root();
    private static final Set<String> MADE_BY_TOOLS = Set.of("target", "node_modules", ".git");
    private static final List<String> SOURCE_ENDINGS =
            List.of(".java", ".policy", "pom.xml", ".sh", "gridspace", "gridspace.cmd");
    private static final Pattern NAMED_PAGE = Pattern.compile("\\bdocs/[\\w/-]+(\\.md)?");
    private static final Pattern HISTORY = Pattern.compile(
            "(?i)\\b(formerly|originally|used to be|we (tried|added|changed)|was (renamed|rewritten|introduced))\\b");

    @Test
    void links_onEveryPage_leadSomewhere() throws IOException {
        assertThat(pages().stream()
                        .map(MarkdownPage::of)
                        .flatMap(page -> page.links()
                                .filter(link -> !page.leadsSomewhere(link))
                                .map(link -> page.file() + ": " + link)))
                .isEmpty();
    }

    @Test
    void pages_underDocs_canBeReachedFromTheReadme() throws IOException {
        Set<Path> reached = new HashSet<>();
        Deque<Path> next = new ArrayDeque<>(List.of(ROOT.resolve("README.md")));
        while (!next.isEmpty()) {
            Path file = next.remove();
            if (file.toString().endsWith(".md") && reached.add(file)) {
                MarkdownPage page = MarkdownPage.of(file);
                page.links().map(page::target).forEach(next::add);
            }
        }
        assertThat(pagesUnderDocs()).isNotEmpty().isSubsetOf(reached);
    }

    @Test
    void pages_namedInTheSources_areThere() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path file : files(DocumentationTest::isSourceOrPackaging)) {
            NAMED_PAGE
                    .matcher(Files.readString(file))
                    .results()
                    .map(MatchResult::group)
                    .filter(name -> !Files.exists(ROOT.resolve(name)))
                    .forEach(name -> missing.add(file + ": " + name));
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void systemTests_inTheSourcesAndInTheIndex_areTheSame() throws IOException {
        List<String> classes = files(file -> file.toString().endsWith("IT.java")).stream()
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .toList();
        String index = Files.readString(ROOT.resolve("testing/README.md"));

        assertThat(Pattern.compile("\\w+IT\\b").matcher(index).results().map(MatchResult::group))
                .as("the classes in testing/README.md")
                .containsExactlyInAnyOrderElementsOf(classes);
    }

    @Test
    void pages_underDocs_tellNoHistory() throws IOException {
        for (Path page : pagesUnderDocs()) {
            assertThat(HISTORY.matcher(Files.readString(page)).results().map(MatchResult::group))
                    .as("%s", page)
                    .isEmpty();
        }
    }

    private static List<Path> pagesUnderDocs() throws IOException {
        return pages().stream()
                .filter(file -> file.startsWith(ROOT.resolve("docs")))
                .toList();
    }

    private static boolean isSourceOrPackaging(Path file) {
        return file.startsWith(ROOT.resolve("packaging"))
                || SOURCE_ENDINGS.stream().anyMatch(file.toString()::endsWith);
    }

    private static List<Path> pages() throws IOException {
        return files(file -> file.toString().endsWith(".md"));
    }

    /** Returns all files in this repository that match a filter. */
    private static List<Path> files(Predicate<Path> filter) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return MADE_BY_TOOLS.contains(folder.getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (filter.test(file)) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }
}
