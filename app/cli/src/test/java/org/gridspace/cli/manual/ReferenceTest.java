package org.gridspace.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.LocalOptions;
import org.gridspace.vocabulary.Timeout;
import org.junit.jupiter.api.Test;

/** Checks the hand-written reference pages against the source. */
class ReferenceTest {
    private static final String SOURCES = Repository.productSources();

    /** Strings in the source that look like Gridspace system properties but are not. */
    private static final Set<String> NOT_PROPERTIES =
            Set.of("gridspace.invalid", "gridspace.member", "gridspace.proofs", "gridspace.scratch", Timeout.PREFIX);

    @Test
    void systemProperties_inTheSourceAndOnThePage_areTheSame() {
        Set<String> used = found("\"(gridspace\\.[a-z][a-z.-]*)\"", SOURCES);
        used.removeAll(NOT_PROPERTIES);
        Set<String> ofTheStarter = found(
                "(?m)^\\| `(gridspace\\.[a-z.-]+)`",
                Repository.page("guides/spring-boot.md") + Repository.page("reference/spring-boot-rules.md"));
        Stream.of(Timeout.values()).map(Timeout::property).forEach(used::add);

        Set<String> documented = found(
                "(?m)^\\| `(gridspace\\.[a-z.-]+)`",
                Repository.page("reference/system-properties.md") + Repository.page("internals/properties.md"));

        assertThat(used).allMatch(name -> documented.contains(name) || ofTheStarter.contains(name), "is documented");
        documented.removeAll(used);
        assertThat(documented).allMatch(SOURCES::contains, "occurs in the source");
    }

    @Test
    void environmentVariables_inTheSource_areDocumented() {
        Set<String> used = found("(?:\"|\\$\\{)(GRIDSPACE_[A-Z_]+)", SOURCES);
        used.remove("GRIDSPACE_VERSION"); // A placeholder in the project template.

        assertThat(found("`(GRIDSPACE_[A-Z_]+)`", Repository.page("reference/system-properties.md")))
                .containsAll(used);
    }

    @Test
    void options_ofTheBuildersAndOnThePage_areTheSame() {
        List<String> options = Stream.of(
                        JobOptions.Builder.class, LocalOptions.Builder.class, ConnectOptions.Builder.class)
                .flatMap(builder -> Stream.of(builder.getDeclaredMethods())
                        .filter(method ->
                                Modifier.isPublic(method.getModifiers()) && method.getReturnType() == builder))
                .map(Method::getName)
                .toList();

        assertThat(found("(?m)^\\| `(\\w+)\\(", Repository.page("reference/job-options.md")))
                .hasSameElementsAs(options);
    }

    /** The page quotes a message as {@code > `cannot reach … within …`}, with an ellipsis for each variable part. */
    @Test
    void messages_quotedForTroubleshooting_occurInTheSource() {
        String literals = SOURCES.replace("''", "'").replace("\\\"", "\"");
        List<String> fragments = found("(?m)^> ``? ?(.+?) ?``?$", Repository.page("troubleshooting.md")).stream()
                .flatMap(message -> Arrays.stream(message.split("…")))
                .map(String::strip)
                .toList();

        assertThat(fragments).hasSizeGreaterThan(20).allMatch(literals::contains, "occurs in the source");
    }

    private static Set<String> found(String regex, String text) {
        Set<String> found = new TreeSet<>();
        Pattern.compile(regex).matcher(text).results().forEach(match -> found.add(match.group(1)));
        return found;
    }
}
