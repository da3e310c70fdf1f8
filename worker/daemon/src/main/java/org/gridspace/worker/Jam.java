package org.gridspace.worker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.TaskEntry;
import org.jspecify.annotations.Nullable;

/**
 * Says so among a job's output when all tasks that a worker has room for wait, and nobody takes the next one of the job: they may be waiting for that. Confined
 * to one thread.
 */
final class Jam {
    /** How long the same task is the next one before that is said. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Map<UUID, Next> jobs = new HashMap<>();

    /**
     * What is known of a job's queue.
     *
     * @param before which task was the next one, some seconds ago; empty for none
     * @param now the same asked again
     * @param told whether the job's owner has been told
     */
    private record Next(long askedAtNanos, String before, CompletableFuture<String> now, boolean told) {
        /** Whether the owner was told just now: tasks that ask again and again are in a jam again and again. */
        boolean isFresh(long nowNanos) {
            return told && nowNanos - askedAtNanos < QUIET_NANOS;
        }
    }

    /**
     * Called again and again while tasks wait.
     *
     * @param stuck the running tasks, if all of them wait and there's room for no other
     */
    void look(List<HeldTask> stuck, long now) {
        Set<UUID> there = new HashSet<>();
        for (HeldTask task : stuck) {
            UUID job = task.entry().job;
            if (job != null && there.add(job)) {
                jobs.compute(job, (id, last) -> look(task, id, last, stuck.size(), now));
            }
        }
        jobs.entrySet()
                .removeIf(
                        job -> !there.contains(job.getKey()) && !job.getValue().isFresh(now));
    }

    private static Next look(HeldTask task, UUID job, @Nullable Next last, int size, long now) {
        if (last == null) {
            return new Next(now, "", next(task, job), false);
        }
        if (last.told || !last.now.isDone()) {
            return last;
        }
        String found = last.now.join();
        if (!found.isEmpty() && found.equals(last.before)) {
            task.remark(words(size, found));
            return new Next(now, found, last.now, true);
        }
        return now - last.askedAtNanos < PATIENCE_NANOS ? last : new Next(now, found, next(task, job), false);
    }

    private static String words(int size, String next) {
        return "gridspace: all " + size + " tasks that this worker has room for wait for something, and nobody takes "
                + next + " of this job, for which they may be waiting: let fewer tasks wait at a time, start another"
                + " worker, or give this one more memory (--memory)";
    }

    /** What people call the oldest task in the queue; empty if there's none, or the space doesn't say. */
    private static CompletableFuture<String> next(HeldTask task, UUID job) {
        SpaceClient client = task.feed().client();
        if (client == null) {
            return CompletableFuture.completedFuture("");
        }
        var template = new TaskEntry();
        template.job = job;
        return client.readIfExists(task.alike(template), 0)
                .future()
                .handle((found, failure) ->
                        failure == null ? found.map(Jam::name).orElse("") : "");
    }

    private static String name(Entry found) {
        TaskEntry next = found instanceof LaterTaskEntry later ? later.asTask() : (TaskEntry) found;
        return next.subtask == null ? "task " + next.number : "subtask " + next.subtask;
    }
}
