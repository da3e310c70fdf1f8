package org.gridspace.webui.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;

class MetricTest {
    private static final List<String> NAMES =
            Stream.of(Metric.values()).map(Metric::seriesName).toList();

    private static List<String> namesIn(String file) throws IOException {
        return Pattern.compile("gridspace_\\w+")
                .matcher(Files.readString(SourceCheckout.file("docs/operations/" + file)))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void names_inTheSourceAndInTheManual_areTheSame() throws IOException {
        assertThat(namesIn("monitoring.md")).hasSameElementsAs(NAMES);
    }

    @Test
    void names_inTheDashboard_exist() throws IOException {
        assertThat(namesIn("grafana-dashboard.json")).isNotEmpty().isSubsetOf(NAMES);
    }
}
