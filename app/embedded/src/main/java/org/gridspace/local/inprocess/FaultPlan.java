package org.gridspace.local.inprocess;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.gridspace.client.consumer.TestHooks.Point;
import org.gridspace.code.ContentDigester;
import org.gridspace.code.digest.Digest;
import org.gridspace.entry.PackedEntry;
import org.gridspace.grid.consume.HandlerTask;
import org.gridspace.grid.naming.ValueNamer;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.travel.batch.MapBatch;
import org.jspecify.annotations.Nullable;

/**
 * Decides which claims, tasks and elements one run of a test loses, and records these faults.
 *
 * <p>The faults of a piece of work follow from the seed, its content, and the number of equal ones that were seen before it.
 * Timing decides only which of several equal ones gets which number, and no test can tell those apart. Thread-safe.
 */
final class FaultPlan {
    private static final int MAX_FAULTS_OF_ONE = 3;
    private static final int PERCENT_BEFORE_HANDLER = 15;
    private static final int PERCENT_BEFORE_COMMIT = 25;
    private static final int MAX_LINES = 100;

    /** Waits long, because a seed must give the same report on a busy machine. */
    private final ValueNamer namer = new ValueNamer(Duration.ofSeconds(10));

    private final long seed;
    private final Map<Object, Work> byId = new ConcurrentHashMap<>();
    private final Map<Digest, Integer> seen = new HashMap<>(); // guarded by this, as is the next field
    private final List<Work> lost = new ArrayList<>();

    /** One entry, task or element, with the faults that it has had. */
    private record Work(Digest key, Supplier<String> name, List<Point> faults) {}

    FaultPlan(long seed) {
        this.seed = seed;
    }

    boolean losesClaim(Point point, long entryId, PackedEntry content, Object entry) {
        Work work = byId.computeIfAbsent(
                entryId,
                id -> newWork(
                        Digest.of(content.type().className()).then(Digest.of(content.fields())), () -> nameOf(entry)));
        return loses(point, work);
    }

    /** Never loses the task of a consumer, whose claim has faults, nor a batch, whose elements have. */
    boolean losesTask(Point point, QueuedTaskEntry task, @Nullable Object body) {
        if (body instanceof HandlerTask || body instanceof MapBatch) {
            return false;
        }
        Integer number = task.number;
        Work work = byId.computeIfAbsent(
                Arrays.asList(task.job, number), id -> newWork(ContentDigester.digest(body), () -> "task " + number));
        return loses(point, work);
    }

    /**
     * Returns the action to take before each element of a batch: it runs the element once for each of its faults, and discards
     * the results. The batch itself is never lost, because timing decides which elements it has.
     *
     * @param copier deserializes the batch again, so that a lost run cannot change the element
     */
    IntConsumer lostRunsOf(MapBatch batch, Callable<@Nullable Object> copier) {
        var copies = new MapBatch[MAX_FAULTS_OF_ONE];
        return index -> {
            Object element = batch.elements().get(index);
            Work work = newWork(ContentDigester.digest(element), () -> "element " + nameOf(element));
            for (int run = 0; loses(Point.BEFORE_COMMIT, work); run++) {
                runAndDiscard(copies, run, copier, index);
            }
        };
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the failure of a lost run is lost with it
    private static void runAndDiscard(MapBatch[] copies, int run, Callable<@Nullable Object> copier, int index) {
        try {
            if (copies[run] == null) {
                copies[run] = (MapBatch) Objects.requireNonNull(copier.call());
            }
            copies[run].replaying(index, index).call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception | AssertionError | StackOverflowError e) {
            // The run that counts follows.
        }
    }

    private synchronized Work newWork(Digest content, Supplier<String> name) {
        int equalOnes = seen.merge(content, 1, Integer::sum);
        return new Work(content.then(Digest.ofNumber(seed, equalOnes)), name, new ArrayList<>(0));
    }

    private synchronized boolean loses(Point point, Work work) {
        int earlier = work.faults.size();
        int percentile =
                Math.floorMod(work.key.then(Digest.ofNumber(earlier, 0)).low(), 100);
        boolean isLost = earlier < MAX_FAULTS_OF_ONE
                && (point == Point.BEFORE_HANDLER
                        ? percentile < PERCENT_BEFORE_HANDLER
                        : percentile >= 100 - PERCENT_BEFORE_COMMIT);
        if (isLost) {
            work.faults.add(point);
            if (earlier == 0) {
                lost.add(work);
            }
        }
        return isLost;
    }

    /** Returns a line for each entry, task and element that has been lost, up to a limit. */
    synchronized List<String> describe() {
        List<String> lines = lost.stream()
                .sorted(Comparator.comparingLong(work -> work.key.low()))
                .limit(MAX_LINES)
                .map(FaultPlan::describe)
                .sorted()
                .collect(Collectors.toCollection(ArrayList::new));
        if (lost.size() > MAX_LINES) {
            lines.add("and " + (lost.size() - MAX_LINES) + " more");
        }
        return lines;
    }

    synchronized boolean hasMetWork() {
        return !seen.isEmpty();
    }

    synchronized boolean hasRepeatedWork() {
        return lost.stream().anyMatch(work -> work.faults.contains(Point.BEFORE_COMMIT));
    }

    private static String describe(Work work) {
        return work.faults.stream()
                .map(point -> point == Point.BEFORE_HANDLER ? "before its handler" : "after its handler")
                .collect(Collectors.joining(", then ", work.name.get() + " was lost ", ""));
    }

    private String nameOf(@Nullable Object value) {
        String name = namer.nameOf(value);
        return name.isEmpty() && value != null ? value.getClass().getName() : name;
    }
}
