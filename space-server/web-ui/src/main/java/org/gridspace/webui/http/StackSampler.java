package org.gridspace.webui.http;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.gridspace.admin.timeline.StackRequest;
import org.gridspace.admin.timeline.TaskLocation;
import org.gridspace.client.TypedSpace;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.GridException;

/** Fetches the stacks of a job's slow tasks while somebody looks at them, and shares them among all viewers. Thread-safe. */
final class StackSampler {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final int MAX_STACKS = 64;
    private static final String NO_ANSWER =
            "The task has not answered. Its worker may be frozen, or the job's program may not collect the output of"
                    + " its tasks, which carries the stacks.";

    private final LongSupplier nanos;
    private final Map<UUID, Sample> samples = new HashMap<>(); // guarded by this

    /**
     * The answers so far to the latest request.
     *
     * @param missing says why a task has no stack; empty while answers may still arrive
     */
    record Stacks(List<TaskLocation> stacks, long ageMillis, String missing) {}

    private static final class Sample {
        final long startNanos;
        final Map<Integer, TaskLocation> stacks = new ConcurrentSkipListMap<>();
        volatile String missing = "";

        Sample(long startNanos) {
            this.startNanos = startNanos;
        }
    }

    StackSampler(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Returns the known stacks without blocking, and asks for new ones if they are old.
     *
     * @param seconds the least run time of the tasks to ask
     */
    synchronized Stacks get(TypedSpace space, UUID job, int seconds) {
        long now = nanos.getAsLong();
        samples.values().removeIf(old -> now - old.startNanos >= INTERVAL_NANOS);
        Sample sample = samples.computeIfAbsent(job, absent -> {
            var next = new Sample(now);
            DaemonThreads.start("gridspace-console-stacks", () -> fetch(space, job, seconds, next));
            return next;
        });
        String missing = sample.missing; // read first, because it is set after the last stack
        return new Stacks(
                List.copyOf(sample.stacks.values()), TimeUnit.NANOSECONDS.toMillis(now - sample.startNanos), missing);
    }

    private static void fetch(TypedSpace space, UUID job, int seconds, Sample into) {
        try {
            int count = StackRequest.ofSlow(seconds).send(space, job, MAX_STACKS, stack -> {
                if (into.stacks.size() < MAX_STACKS) {
                    into.stacks.putIfAbsent(stack.task(), TaskLocation.of(stack));
                }
            });
            into.missing = count == 0 ? NO_ANSWER : "This task was not among those that answered the last request.";
        } catch (GridException e) {
            into.missing = "Cannot ask for the stack: " + e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
