package org.gridspace.benchmarks.report;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * A performance target, which is checked against the median of all rounds.
 *
 * @param metric the table line that the target belongs to
 * @param text the description of the target, such as {@code ≥ 4 × outrigger}
 * @param atLeast true if the limit is a minimum, false if it is a maximum
 * @param limit the limit
 * @param value computes the value that is compared with the limit, or an empty result if it was not measured
 */
public record PerformanceTarget(
        Metric metric,
        String text,
        boolean atLeast,
        double limit,
        Function<BenchmarkResults, Optional<MedianAndRange>> value) {
    /** The result of checking a target. */
    public enum Verdict {
        /** The target was met. */
        MET("met"),
        /** The target was missed. */
        NOT_MET("NOT met"),
        /** A required value was not measured. */
        NOT_MEASURED("not measured");

        private final String words;

        Verdict(String words) {
            this.words = words;
        }

        /** Returns the text that reports show. */
        public String words() {
            return words;
        }
    }

    /** Returns the target that Gridspace is at least {@code times} times as good as {@code peer}. */
    public static PerformanceTarget times(Metric metric, double times, PeerName peer) {
        String text =
                times == 1 ? "not below " + peer.text() : "≥ " + NumberFormatter.text(times) + " × " + peer.text();
        return new PerformanceTarget(metric, text, true, times, results -> results.ratio(metric, peer));
    }

    /**
     * Returns the target that Gridspace is at least {@code times} times as good as each of the peers. The target counts as
     * not measured if one of them was not measured.
     */
    public static PerformanceTarget timesBestOf(Metric metric, double times, List<PeerName> peers) {
        String text = (times == 1 ? "not below " : "≥ " + NumberFormatter.text(times) + " × ")
                + peers.stream().map(PeerName::text).collect(Collectors.joining(", "));
        return new PerformanceTarget(metric, text, true, times, results -> {
            List<MedianAndRange> ratios = peers.stream()
                    .flatMap(peer -> results.ratio(metric, peer).stream())
                    .toList();
            return ratios.size() < peers.size()
                    ? Optional.empty()
                    : ratios.stream().min(Comparator.comparingDouble(MedianAndRange::median));
        });
    }

    /** Returns the target that the Gridspace value is at most {@code times} times the value of {@code peer}. */
    public static PerformanceTarget atMostTimes(Metric metric, double times, PeerName peer) {
        String text = "≤ " + NumberFormatter.text(times) + " × " + peer.text();
        return new PerformanceTarget(metric, text, false, times, results -> results.cost(metric, peer));
    }

    /** Returns the target that the Gridspace value is at least {@code limit}. */
    public static PerformanceTarget atLeast(Metric metric, double limit) {
        return new PerformanceTarget(
                metric,
                "≥ " + NumberFormatter.text(limit),
                true,
                limit,
                results -> results.spread(metric, PeerName.GRIDSPACE));
    }

    /** Returns the target that the Gridspace value is at most {@code limit}. */
    public static PerformanceTarget atMost(Metric metric, double limit) {
        return new PerformanceTarget(
                metric,
                "≤ " + NumberFormatter.text(limit),
                false,
                limit,
                results -> results.spread(metric, PeerName.GRIDSPACE));
    }

    /**
     * Returns the target that the Gridspace value is at least {@code limit} times its value for {@code base}. The
     * report refers to the base as {@code baseName}.
     */
    public static PerformanceTarget atLeastOfOwn(Metric metric, double limit, Metric base, String baseName) {
        String text = "≥ " + NumberFormatter.text(limit) + " × " + baseName;
        return new PerformanceTarget(metric, text, true, limit, results -> results.quotient(metric, base));
    }

    /** Returns the target that the Gridspace value is at most {@code limit} times its value for {@code base}. */
    public static PerformanceTarget atMostOfOwn(Metric metric, double limit, Metric base, String baseName) {
        String text = "≤ " + NumberFormatter.text(limit) + " × " + baseName;
        return new PerformanceTarget(metric, text, false, limit, results -> results.quotient(metric, base));
    }

    /** Checks this target against the results. */
    public Verdict verdict(BenchmarkResults results) {
        return value.apply(results)
                .map(spread ->
                        (atLeast ? spread.median() >= limit : spread.median() <= limit) ? Verdict.MET : Verdict.NOT_MET)
                .orElse(Verdict.NOT_MEASURED);
    }

    /** Formats the target, its verdict and the measured value. */
    public String line(BenchmarkResults results) {
        String reached = value.apply(results)
                .map(spread -> " (" + NumberFormatter.text(spread.median()) + ")")
                .orElse("");
        return text + ": " + verdict(results).words() + reached;
    }
}
