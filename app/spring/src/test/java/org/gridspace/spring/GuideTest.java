package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;

/** Checks the guide against the example, which a system test builds and runs. */
class GuideTest {
    private static final Pattern SAMPLE = Pattern.compile("```java title=\"(.+?)\"\\R(.*?)```", Pattern.DOTALL);

    private static List<Path> sources(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(SourceCheckout.file("examples/spring-shop/" + folder))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void samples_arePartsOfTheExample() throws IOException {
        List<MatchResult> samples = SAMPLE.matcher(Files.readString(SourceCheckout.file("docs/guides/spring-boot.md")))
                .results()
                .toList();

        assertThat(samples).isNotEmpty();
        for (MatchResult sample : samples) {
            assertThat(sources("src"))
                    .filteredOn(file -> file.endsWith(sample.group(1)))
                    .singleElement()
                    .satisfies(file -> assertThat(file).content().containsIgnoringWhitespaces(sample.group(2)));
        }
    }

    @Test
    void example_hasAtMostFortyLinesThatConcernGridspace() throws IOException {
        long lines = 0;
        for (Path file : sources("src/main")) {
            lines += Files.readAllLines(file).stream()
                    .filter(Pattern.compile("(?i)space|Write\\b").asPredicate())
                    .count();
        }

        assertThat(lines).isBetween(1L, 40L);
    }
}
