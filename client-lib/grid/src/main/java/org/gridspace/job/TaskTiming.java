package org.gridspace.job;

import java.util.List;
import org.gridspace.annotation.Internal;

/**
 * The timing of one attempt of a task or a batch, or a summary of several attempts. All figures are the worker's
 * claims. Immutable.
 *
 * @param slot the lowest slot number that was free when the attempt started; it can exceed the worker's slots while
 *     other tasks are blocked
 * @param task the number of the task, of the first task of a batch or summary, or of a subtask's top-level task
 * @param tasks the number of tasks, at least 1
 * @param attempts the number of attempts in a summary; 0 if this is not a summary
 * @param isCold whether the attempt needed a new sandbox process
 * @param isStalled whether a running attempt has waited for a lock or on shared state for {@link #STALL_MILLIS}, and its
 *     process is idle
 * @param queuedMillis the time after the job's start at which the master wrote the attempt, or {@link #UNKNOWN}
 * @param startMicros when the slot began the attempt, by the space's clock
 * @param endMicros when the slot became free, or the time of the report if the attempt is running
 * @param histogram empty unless this is a summary: element {@code i} counts the tasks in {@link #bucketOf bucket} {@code i}
 */
@Internal
public record TaskTiming(
        int slot,
        int task,
        int tasks,
        int attempts,
        boolean isSubtask,
        boolean isCold,
        boolean isStalled,
        Outcome outcome,
        long queuedMillis,
        long startMicros,
        long endMicros,
        Phases phases,
        Usage usage,
        List<Integer> histogram) {
    /** Stands for a figure that was not measured. */
    public static final long UNKNOWN = -1;

    /** The wait after which an attempt is stalled. It is long enough for the latest reports of all workers to overlap. */
    public static final long STALL_MILLIS = 2 * TimingReport.REFRESH_MILLIS;

    /** The maximum length of a histogram. */
    public static final int BUCKETS = 40;

    /** Copies the list. */
    public TaskTiming {
        histogram = List.copyOf(histogram);
    }

    /** The state of an attempt. The order of the constants is part of the format. */
    public enum Outcome {
        /** The attempt had not ended when the report was written. */
        RUNNING,
        RETURNED,
        THREW,
        /** The sandbox process crashed or exceeded a limit. */
        DIED,
        /** The task was refused, could not be loaded, or its result could not be sent. */
        FAILED,
        /** The master cancelled the task, or the job ended. */
        CANCELLED,
        /** The worker returned the task to the queue, because it stopped, paused or had a fault. */
        GIVEN_BACK,
        /** The task lease or the connection was lost. */
        LOST,
        /** The attempt reached a time limit after it had saved a checkpoint, from which the task can continue. */
        CONTINUED;

        /** Returns whether the task itself has failed. */
        public boolean isFailure() {
            return this == THREW || this == DIED || this == FAILED;
        }
    }

    /**
     * The durations of an attempt's phases. The slot is occupied during all but the first and the last.
     *
     * @param waitMicros from the worker's lease of the task until a slot began it
     * @param processMicros checking the task, and getting a sandbox process that has loaded the code
     * @param codeMicros fetching the job's code and libraries
     * @param inputMicros waiting during the run for inputs, large captured values and shared objects
     * @param runMicros the rest of the run, which includes deserializing the task
     * @param uploadMicros serializing and storing a large result, and handing over the result
     * @param commitMicros from then until the space confirmed the result
     */
    public record Phases(
            long waitMicros,
            long processMicros,
            long codeMicros,
            long inputMicros,
            long runMicros,
            long uploadMicros,
            long commitMicros) {
        /** Returns the sums of both durations of each phase. */
        public Phases plus(Phases other) {
            return new Phases(
                    waitMicros + other.waitMicros,
                    processMicros + other.processMicros,
                    codeMicros + other.codeMicros,
                    inputMicros + other.inputMicros,
                    runMicros + other.runMicros,
                    uploadMicros + other.uploadMicros,
                    commitMicros + other.commitMicros);
        }
    }

    /**
     * The resources that an attempt has used. The first three may be {@link #UNKNOWN}.
     *
     * @param taskMicros the run time of the tasks as the sandbox process measured it, without the worker's overhead
     * @param cpuMicros the processor time of the whole sandbox process during the attempt, accurate to about 10 ms
     * @param peakBytes the most resident memory that the sandbox process has used since it started
     * @param taskBytes the size of the serialized tasks, without large captured values
     * @param resultBytes the size of the serialized results
     */
    public record Usage(long taskMicros, long cpuMicros, long peakBytes, long taskBytes, long resultBytes) {
        /** Returns the usage of both attempts together. A sum is unknown if either part is. */
        public Usage plus(Usage other) {
            return new Usage(
                    sum(taskMicros, other.taskMicros),
                    sum(cpuMicros, other.cpuMicros),
                    Math.max(peakBytes, other.peakBytes),
                    taskBytes + other.taskBytes,
                    resultBytes + other.resultBytes);
        }

        private static long sum(long one, long other) {
            return one == UNKNOWN || other == UNKNOWN ? UNKNOWN : one + other;
        }
    }

    /** Returns whether this stands for several attempts of one slot with the same outcome. Its phases are sums. */
    public boolean isSummary() {
        return attempts > 0;
    }

    /** Returns the mean run time of one task, by the sandbox's measurement for a batch or a summary of batches. */
    public long microsPerTask() {
        boolean isBatched = tasks > Math.max(1, attempts) && usage.taskMicros != UNKNOWN;
        return (isBatched ? usage.taskMicros : phases.runMicros) / tasks;
    }

    /** Returns a copy that starts and ends the given number of microseconds later. */
    public TaskTiming shifted(long micros) {
        return copy(outcome, micros, phases);
    }

    /** Returns a copy with the outcome and the duration of the commit. */
    public TaskTiming committed(Outcome end, long commitMicros) {
        return copy(end, 0, phases.plus(new Phases(0, 0, 0, 0, 0, 0, commitMicros)));
    }

    private TaskTiming copy(Outcome end, long shiftMicros, Phases durations) {
        return new TaskTiming(
                slot,
                task,
                tasks,
                attempts,
                isSubtask,
                isCold,
                isStalled,
                end,
                queuedMillis,
                startMicros + shiftMicros,
                endMicros + shiftMicros,
                durations,
                usage,
                histogram);
    }

    /** Returns the histogram bucket of a run time. Bucket {@code i} starts at 2<sup>i</sup> microseconds. */
    public static int bucketOf(long micros) {
        return Math.min(BUCKETS - 1, Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(1, micros)));
    }
}
