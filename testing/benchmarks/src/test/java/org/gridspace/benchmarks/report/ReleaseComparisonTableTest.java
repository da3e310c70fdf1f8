package org.gridspace.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.peer.PeerName;
import org.junit.jupiter.api.Test;

class ReleaseComparisonTableTest {
    private final BenchmarkResults results = new BenchmarkResults();
    private final StringWriter text = new StringWriter();

    private void add(String operation, PeerName release, double micros) {
        results.add(operation, release, Map.of(MeasuredQuantity.PROCESSOR_EACH, micros));
    }

    private boolean print(List<Double> ours) {
        for (double micros : ours) {
            add("take", PeerName.OTHER_RELEASE, 10);
            add("take", PeerName.GRIDSPACE, micros);
        }
        return ReleaseComparisonTable.print(new PrintWriter(text), results);
    }

    @Test
    void print_medianWithinATenth_passesWhateverASinglePairSays() {
        assertThat(print(List.of(9.0, 10.5, 20.0))).isTrue();
        assertThat(text.toString()).containsPattern("take +10 +10.5 \\(9–20\\) +1.05 \\(0.9–2\\)\\R");
    }

    @Test
    void print_medianAboveATenth_fails() {
        assertThat(print(List.of(9.0, 11.5, 12.0))).isFalse();
        assertThat(text.toString()).contains("1.15 (0.9–1.2)");
    }
}
