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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the guides against the examples, which a system test builds and runs. */
class GuideTest {
    private static final Pattern SAMPLE = Pattern.compile("```java title=\"(.+?)\"\\R(.*?)```", Pattern.DOTALL);

    private static List<Path> sources(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(SourceCheckout.file("examples/" + folder))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    @ParameterizedTest
    @CsvSource({"spring-boot.md, spring-shop", "spring-outbox.md, spring-billing"})
    void samples_arePartsOfTheExample(String guide, String example) throws IOException {
        List<MatchResult> samples = SAMPLE.matcher(Files.readString(SourceCheckout.file("docs/guides/" + guide)))
                .results()
                .toList();

        assertThat(samples).isNotEmpty();
        for (MatchResult sample : samples) {
            assertThat(sources(example + "/src"))
                    .filteredOn(file -> file.endsWith(sample.group(1)))
                    .singleElement()
                    .satisfies(file -> assertThat(file).content().containsIgnoringWhitespaces(sample.group(2)));
        }
    }

    @Test
    void example_hasAtMostFortyLinesThatConcernGridspace() throws IOException {
        long lines = 0;
        for (Path file : sources("spring-shop/src/main")) {
            lines += Files.readAllLines(file).stream()
                    .filter(Pattern.compile("(?i)space|Write\\b").asPredicate())
                    .count();
        }

        assertThat(lines).isBetween(1L, 40L);
    }

    /** Counts all code in the class of the jobs, and each other line that uses the outbox. */
    @Test
    void billingExample_hasAtMostFiftyLinesOfJobCode() throws IOException {
        long lines = 0;
        for (Path file : sources("spring-billing/src/main/java")) {
            lines += Files.readAllLines(file).stream()
                    .filter(line -> !line.matches("\\s*|(package|import) .*|\\s*/\\*\\*.*"))
                    .filter(line -> file.endsWith("Jobs.java") || line.contains("outbox"))
                    .count();
        }

        assertThat(lines).isBetween(1L, 50L);
    }
}
