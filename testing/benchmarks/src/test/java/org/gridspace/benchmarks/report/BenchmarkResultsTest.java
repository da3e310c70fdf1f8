package org.gridspace.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.peer.PeerName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchmarkResultsTest {
    private static final Metric RATE = new Metric("work", MeasuredQuantity.OPERATIONS);
    private static final Metric DELAY = new Metric("work", MeasuredQuantity.P50);

    private final BenchmarkResults results = new BenchmarkResults();

    @Test
    void ratio_higherIsBetter_isOursByTheirsRoundByRound() {
        rounds("work", MeasuredQuantity.OPERATIONS, PeerName.GRIDSPACE, 100, 300, 80);
        rounds("work", MeasuredQuantity.OPERATIONS, PeerName.OUTRIGGER, 10, 100, 40);
        assertThat(results.ratio(RATE, PeerName.OUTRIGGER)).contains(new MedianAndRange(2, 3, 10));
    }

    @Test
    void ratio_lowerIsBetter_isTheirsByOurs() {
        rounds("work", MeasuredQuantity.P50, PeerName.GRIDSPACE, 20);
        rounds("work", MeasuredQuantity.P50, PeerName.OUTRIGGER, 100);
        assertThat(results.ratio(DELAY, PeerName.OUTRIGGER)).contains(new MedianAndRange(5, 5, 5));
    }

    @Test
    void ratio_peerThatFailedLater_takesTheRoundsThatBothHave() {
        rounds("work", MeasuredQuantity.OPERATIONS, PeerName.GRIDSPACE, 100, 300);
        rounds("work", MeasuredQuantity.OPERATIONS, PeerName.OUTRIGGER, 10);
        assertThat(results.ratio(RATE, PeerName.OUTRIGGER)).contains(new MedianAndRange(10, 10, 10));
        assertThat(results.ratio(RATE, PeerName.REDIS)).isEmpty();
    }

    @Test
    void add_figureOfNothing_isNotMeasured() {
        rounds("work", MeasuredQuantity.OPERATIONS, PeerName.GRIDSPACE, Double.NaN, Double.POSITIVE_INFINITY, 3);
        assertThat(results.values(RATE, PeerName.GRIDSPACE)).containsExactly(3.0);
    }

    @Test
    void ratio_toNothing_isNone() {
        rounds("work", MeasuredQuantity.OPERATIONS, PeerName.GRIDSPACE, 100, 300);
        rounds("work", MeasuredQuantity.OPERATIONS, PeerName.OUTRIGGER, 0, 100);
        assertThat(results.ratio(RATE, PeerName.OUTRIGGER)).contains(new MedianAndRange(3, 3, 3));
    }

    @Test
    void addAll_ofAnother_hasTheValuesAndReasonsOfBoth() {
        rounds("work", MeasuredQuantity.P50, PeerName.GRIDSPACE, 20);
        var other = new BenchmarkResults();
        other.add("work", PeerName.GRIDSPACE, Map.of(MeasuredQuantity.P50, 30.0));
        other.unavailable("work", PeerName.REDIS, "why");
        results.addAll(other);
        assertThat(results.values(DELAY, PeerName.GRIDSPACE)).containsExactly(20.0, 30.0);
        assertThat(results.problems()).containsExactly("work, redis: not available: why");
    }

    @Test
    void problems_ofOnePeer_keepTheFirstReason() {
        results.unavailable("work", PeerName.REDIS, "first");
        results.unavailable("work", PeerName.REDIS, "second");
        assertThat(results.problems()).containsExactly("work, redis: not available: first");
    }

    @ParameterizedTest
    @CsvSource({
        "0.0316,0.0316",
        "4.061,4.06",
        "47,47",
        "999.6,1000",
        "6823,6820",
        "10000,10 k",
        "21349,21.3 k",
        "1240000,1.24 M"
    })
    void text_ofANumber_hasThreeDigitsThatCount(double value, String text) {
        assertThat(NumberFormatter.text(value)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"1;2;3;4,1,2.5,4", "7,7,7,7", "9;1;5,1,5,9"})
    void spread_ofValuesInAnyOrder_isRangeAndMedian(String values, double low, double median, double high) {
        List<Double> list =
                List.of(values.split(";")).stream().map(Double::valueOf).toList();
        assertThat(MedianAndRange.of(list)).isEqualTo(new MedianAndRange(low, median, high));
    }

    private void rounds(String work, MeasuredQuantity figure, PeerName peer, double... values) {
        for (double value : values) {
            results.add(work, peer, Map.of(figure, value));
        }
    }
}
