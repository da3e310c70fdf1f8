package org.gridspace.benchmarks.report;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * Collects the measured values for each metric and compared system (peer), in the order of the rounds. Also records why
 * a measurement is missing. Confined to one thread.
 */
public final class BenchmarkResults {
    private final Map<Metric, Map<PeerName, List<Double>>> values = new LinkedHashMap<>();
    private final Map<String, Map<PeerName, String>> problems = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * Adds the values of one round. Values that are not finite, such as the result of a division by zero, count as not
     * measured.
     */
    public void add(String work, PeerName peer, Map<MeasuredQuantity, Double> figures) {
        for (MeasuredQuantity figure : MeasuredQuantity.values()) {
            Double value = figures.get(figure);
            if (value != null && Double.isFinite(value)) {
                add(new Metric(work, figure), peer, value);
            }
        }
    }

    private void add(Metric metric, PeerName peer, double value) {
        values.computeIfAbsent(metric, m -> new EnumMap<>(PeerName.class))
                .computeIfAbsent(peer, p -> new ArrayList<>())
                .add(value);
    }

    /** Adds all values, notes and failures of another instance. */
    public void addAll(BenchmarkResults other) {
        other.values.forEach((metric, byPeer) ->
                byPeer.forEach((peer, rounds) -> rounds.forEach(value -> add(metric, peer, value))));
        notes.addAll(other.notes);
        other.problems.forEach((work, byPeer) -> byPeer.forEach((peer, why) -> unavailable(work, peer, why)));
    }

    /** Records why a benchmark case could not be measured for a peer. Only the first reason is kept. */
    public void unavailable(String work, PeerName peer, String why) {
        problems.computeIfAbsent(work, w -> new EnumMap<>(PeerName.class)).putIfAbsent(peer, why);
    }

    /** Adds a one-line note about a condition that affects the results. */
    public void addNote(String line) {
        notes.add(line);
    }

    /** Returns the notes about conditions that affect the results. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns the metrics that were measured for at least one peer. */
    public List<Metric> metrics() {
        return List.copyOf(values.keySet());
    }

    /** Returns the value of each round, or an empty list if the metric was not measured. */
    public List<Double> values(Metric metric, PeerName peer) {
        return List.copyOf(values.getOrDefault(metric, Map.of()).getOrDefault(peer, List.of()));
    }

    /** Returns the median and range of the values. */
    public Optional<MedianAndRange> spread(Metric metric, PeerName peer) {
        List<Double> all = values(metric, peer);
        return all.isEmpty() ? Optional.empty() : Optional.of(MedianAndRange.of(all));
    }

    /** Returns the median and range of the per-round factors by which Gridspace is better than {@code peer}. */
    public Optional<MedianAndRange> ratio(Metric metric, PeerName peer) {
        return ratio(
                values(metric, PeerName.GRIDSPACE),
                values(metric, peer),
                (ours, theirs) -> metric.figure().ratio(ours, theirs));
    }

    /** Returns the median and range of the per-round ratios of the Gridspace value to the value of {@code peer}. */
    public Optional<MedianAndRange> cost(Metric metric, PeerName peer) {
        return ratio(values(metric, PeerName.GRIDSPACE), values(metric, peer), (ours, theirs) -> ours / theirs);
    }

    private static Optional<MedianAndRange> ratio(
            List<Double> first, List<Double> second, DoubleBinaryOperator division) {
        List<Double> ratios = new ArrayList<>();
        for (int i = 0; i < Math.min(first.size(), second.size()); i++) {
            double ratio = division.applyAsDouble(first.get(i), second.get(i));
            if (Double.isFinite(ratio)) { // skip divisions by zero
                ratios.add(ratio);
            }
        }
        return ratios.isEmpty() ? Optional.empty() : Optional.of(MedianAndRange.of(ratios));
    }

    /** Returns whether any value was measured for the peer. */
    public boolean has(PeerName peer) {
        return values.values().stream().anyMatch(byPeer -> byPeer.containsKey(peer));
    }

    /** Returns whether a measurement of the peer has failed. */
    public boolean hasFailed(PeerName peer) {
        return problems.values().stream().anyMatch(byPeer -> byPeer.containsKey(peer));
    }

    /** Returns one line for each measurement that could not be made. */
    public List<String> problems() {
        List<String> lines = new ArrayList<>();
        problems.forEach((work, byPeer) ->
                byPeer.forEach((peer, why) -> lines.add(work + ", " + peer.text() + ": not available: " + why)));
        return lines;
    }
}
