package org.gridspace.worker.timing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.gridspace.job.TaskTiming;

/**
 * Collects the timings for one report. Once it is full, it keeps only failures and the slowest attempts, and adds the
 * others to a summary for each slot and outcome. Not thread-safe.
 */
final class TimingBuffer {
    static final int MAX_PLAIN = 200;
    static final int MAX_FAILURES = 40;
    static final int MAX_SLOWEST = 10;

    private static final int OUTCOMES = TaskTiming.Outcome.values().length;

    private final List<TaskTiming> plain = new ArrayList<>();
    private final List<TaskTiming> failures = new ArrayList<>();
    private final PriorityQueue<TaskTiming> slowest =
            new PriorityQueue<>(Comparator.comparingLong(timing -> timing.endMicros() - timing.startMicros()));
    private final Map<Integer, Summary> summaries = new LinkedHashMap<>();

    private static final class Summary {
        private final TaskTiming first;
        private final int[] histogram = new int[TaskTiming.BUCKETS];
        private int buckets;
        private int tasks;
        private int attempts;
        private boolean isCold;
        private long startMicros;
        private long endMicros;
        private TaskTiming.Phases phases;
        private TaskTiming.Usage usage;

        Summary(TaskTiming first) {
            this.first = first;
            this.startMicros = first.startMicros();
            this.endMicros = first.endMicros();
            this.phases = first.phases();
            this.usage = first.usage();
            count(first);
        }

        void add(TaskTiming timing) {
            startMicros = Math.min(startMicros, timing.startMicros());
            endMicros = Math.max(endMicros, timing.endMicros());
            phases = phases.plus(timing.phases());
            usage = usage.plus(timing.usage());
            count(timing);
        }

        private void count(TaskTiming timing) {
            int bucket = TaskTiming.bucketOf(timing.microsPerTask());
            histogram[bucket] += timing.tasks();
            buckets = Math.max(buckets, bucket + 1);
            tasks += timing.tasks();
            attempts++;
            isCold |= timing.isCold();
        }

        TaskTiming toTiming() {
            return new TaskTiming(
                    first.slot(),
                    first.task(),
                    tasks,
                    attempts,
                    first.isSubtask(),
                    isCold,
                    false,
                    first.outcome(),
                    TaskTiming.UNKNOWN,
                    startMicros,
                    endMicros,
                    phases,
                    usage,
                    Arrays.stream(histogram, 0, buckets).boxed().toList());
        }
    }

    void add(TaskTiming timing) {
        if (plain.size() < MAX_PLAIN) {
            plain.add(timing);
        } else if (timing.outcome().isFailure() && failures.size() < MAX_FAILURES) {
            failures.add(timing);
        } else {
            slowest.add(timing);
            if (slowest.size() > MAX_SLOWEST) {
                summarize(slowest.remove());
            }
        }
    }

    private void summarize(TaskTiming timing) {
        @SuppressWarnings("EnumOrdinal") // the key is never stored
        int key = 2 * (timing.slot() * OUTCOMES + timing.outcome().ordinal()) + (timing.isSubtask() ? 1 : 0);
        Summary summary = summaries.get(key);
        if (summary == null) {
            summaries.put(key, new Summary(timing));
        } else {
            summary.add(timing);
        }
    }

    /** Returns the timings, those that matter least at the end. */
    List<TaskTiming> toList() {
        List<TaskTiming> all = new ArrayList<>(failures);
        all.addAll(slowest);
        summaries.values().forEach(summary -> all.add(summary.toTiming()));
        all.addAll(plain);
        return all;
    }
}
