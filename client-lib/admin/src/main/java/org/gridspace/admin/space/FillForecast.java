package org.gridspace.admin.space;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.common.QuantityFormat;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.AccountFigures;

/**
 * Tells when a space will refuse writes, and which class fills it. It extends the slowest growth in several periods that end
 * now, so that a burst causes no forecast, and it looks further ahead the longer the growth has lasted. Confined to one thread at
 * a time.
 */
final class FillForecast {
    private static final long ALERT_MILLIS = 3_600_000;
    private static final long KEPT_MILLIS = 120_000;

    /**
     * The periods are a little shorter than one and two polls of a console without viewers. The long trend takes more than a minute,
     * so that a problem of the growing queue, which is the cause, appears first.
     */
    private static final List<Trend> TRENDS =
            List.of(new Trend(2, 9_000, 300_000, 3), new Trend(4, 19_000, 86_400_000, 1));

    private final Deque<Sample> latestFirst = new ArrayDeque<>();
    private Set<String> troubled = Set.of();

    /**
     * Growth in so many periods of at least this length allows a forecast up to the horizon.
     *
     * @param copies the most copies of new data that the disk keeps for that long: in the log, in a snapshot and as a value
     */
    private record Trend(int periods, long periodMillis, long horizonMillis, int copies) {}

    /** @param classBytes the size of the entries, in the heap or on the disk, by class name */
    private record Sample(long atMillis, long heapBytes, long diskFree, Map<String, Long> classBytes) {
        long allBytes() {
            return classBytes.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private record Shortage(String of, long freeBytes, double bytesPerMilli, String className) {
        long leftMillis() {
            return freeBytes > 0 && bytesPerMilli > 0 ? (long) (freeBytes / bytesPerMilli) : Long.MAX_VALUE;
        }
    }

    /**
     * Records a poll.
     *
     * @param heapBytes the heap that the space's data takes
     * @param withProblems the names of the classes that have a problem. When a problem ends, its class's earlier growth is forgotten
     * @param isFull whether the space is full, which is a problem of every class
     */
    void add(
            long nowMillis,
            long heapBytes,
            long diskFree,
            List<SpaceOverview.ClassFigures> classes,
            Set<String> withProblems,
            boolean isFull) {
        Map<String, Long> sizes = classes.stream()
                .collect(Collectors.toMap(
                        SpaceOverview.ClassFigures::className,
                        each -> each.bytes() + AccountFigures.ENTRY_BYTES * each.entries(),
                        Long::sum,
                        HashMap::new));
        latestFirst.removeIf(sample -> nowMillis - sample.atMillis > KEPT_MILLIS);
        Set<String> troubledNow = isFull ? Set.copyOf(sizes.keySet()) : withProblems;
        for (String name : troubled) {
            if (!troubledNow.contains(name)) {
                latestFirst.forEach(sample -> sample.classBytes.put(name, sizes.getOrDefault(name, 0L)));
            }
        }
        troubled = troubledNow;
        latestFirst.push(new Sample(nowMillis, heapBytes, diskFree, sizes));
    }

    /** Returns an alert if the space will be full within an hour, and a doubt if within a day. */
    Optional<Finding> of(String space, SpaceOverview.Figures figures) {
        return TRENDS.stream()
                .flatMap(trend -> shortages(trend, figures).filter(each -> each.leftMillis() < trend.horizonMillis))
                .min(Comparator.comparingLong(Shortage::leftMillis))
                .map(shortage -> describe(space, shortage));
    }

    /** Only the classes that have grown in every period count, so the one that is named is a cause. */
    private Stream<Shortage> shortages(Trend trend, SpaceOverview.Figures figures) {
        List<Sample> bounds = new ArrayList<>();
        for (Sample sample : latestFirst) {
            if (bounds.isEmpty() || bounds.get(bounds.size() - 1).atMillis - sample.atMillis >= trend.periodMillis) {
                bounds.add(sample);
            }
        }
        if (bounds.size() <= trend.periods) {
            return Stream.empty();
        }
        List<Sample> used = bounds.subList(0, trend.periods + 1);
        Map<String, Double> rates = used.get(0).classBytes.keySet().stream()
                .collect(Collectors.toMap(
                        name -> name, name -> growth(used, each -> each.classBytes.getOrDefault(name, 0L))));
        double steady = rates.values().stream().mapToDouble(Double::doubleValue).sum();
        double ofHeap = Math.min(steady, growth(used, Sample::heapBytes));
        double ofData = Math.min(steady, growth(used, Sample::allBytes));
        double ofDisk = Math.max(ofData, Math.min(trend.copies * ofData, growth(used, each -> -each.diskFree)));
        return rates.entrySet().stream().max(Map.Entry.comparingByValue()).stream()
                .flatMap(fastest -> Stream.of(
                        new Shortage("heap", figures.heapMost() - figures.heapUsed(), ofHeap, fastest.getKey()),
                        new Shortage("disk", figures.diskFree() - figures.diskReserve(), ofDisk, fastest.getKey())));
    }

    /** Returns the slowest growth between the samples, in bytes per millisecond, or 0 unless there has always been some. */
    private static double growth(List<Sample> latestFirst, ToLongFunction<Sample> bytes) {
        return IntStream.range(1, latestFirst.size())
                .mapToDouble(at ->
                        Math.max(0, bytes.applyAsLong(latestFirst.get(at - 1)) - bytes.applyAsLong(latestFirst.get(at)))
                                / (double) (latestFirst.get(at - 1).atMillis - latestFirst.get(at).atMillis))
                .min()
                .orElse(0);
    }

    private static Finding describe(String space, Shortage shortage) {
        String className = shortage.className;
        long minutes = Math.max(1, Math.round(shortage.leftMillis() / 60_000.0));
        String says = "The space " + space + " will be full in about " + QuantityFormat.time(minutes * 60_000) + " if "
                + EntryType.simpleName(className) + " keeps growing.";
        String evidence = "Its data grows by " + QuantityFormat.bytes(Math.round(shortage.bytesPerMilli * 60_000))
                + " a minute, and writes are refused after another " + QuantityFormat.bytes(shortage.freeBytes)
                + " of " + shortage.of + ".";
        String remedy = "Take these entries, give them leases, or provide a larger " + shortage.of + ".";
        String level = shortage.leftMillis() < ALERT_MILLIS ? Finding.WARN : Finding.UNCERTAIN;
        return Finding.of(Finding.FILLING, level, says, evidence, remedy)
                .about(className)
                .onPage("entries/" + className);
    }
}
