package org.gridspace.worker.job;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.InputEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.worker.input.CodeCache;
import org.gridspace.worker.input.InputProvider;
import org.jspecify.annotations.Nullable;

/** Holds the state that this worker keeps for one job of one space while it runs the job's tasks. Thread-safe. */
public final class ActiveJob {
    private static final long MAX_CHECK_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final JobDescriptor descriptor;
    private final UUID id;
    private final String name;
    private final long resultLeaseMillis;
    private final StackReporter stacks;
    private final FileDamageDetector fileDamage = new FileDamageDetector();

    @GuardedBy("this")
    private @Nullable CompletableFuture<Boolean> wantsOutput;

    @GuardedBy("this")
    private @Nullable PendingMatch<ControlEntry> firstCancellation;

    private volatile Map.@Nullable Entry<String, Map<String, InputEntry>> inputsByHash;
    private final Set<String> refusedJars = ConcurrentHashMap.newKeySet();
    private volatile boolean over;
    private volatile boolean isKeptWhileIdle;
    private volatile boolean hasResidents;
    private volatile int ownSlots;
    private volatile long taskNanos = -1;
    private volatile long usedAtNanos = System.nanoTime();
    private long checkedAtNanos = usedAtNanos; // confined to the heartbeat

    public ActiveJob(JobDescriptor descriptor) {
        JobSpecEntry entry = descriptor.spec();
        this.descriptor = descriptor;
        this.id = descriptor.id();
        this.stacks = new StackReporter(id);
        this.name = entry.name == null ? id.toString() : entry.name;
        this.resultLeaseMillis = JobSpecEntry.resultLeaseMillis(entry.leaseMillis);
    }

    public JobDescriptor descriptor() {
        return descriptor;
    }

    public StackReporter stacks() {
        return stacks;
    }

    public FileDamageDetector fileDamage() {
        return fileDamage;
    }

    /** Adds a task's duration to the moving average. One of two concurrent updates may be lost. */
    public void recordTaskDuration(long nanos) {
        long before = taskNanos;
        taskNanos = before < 0 ? nanos : (3 * before + nanos) / 4;
    }

    /** Returns the average duration of the job's tasks on this worker, or null if none has finished yet. */
    public @Nullable Long taskMillis() {
        return taskNanos < 0 ? null : TimeUnit.NANOSECONDS.toMillis(taskNanos);
    }

    public UUID id() {
        return id;
    }

    /** Returns the lease duration for results, which is long enough even for a master that is falling behind. */
    public long resultLeaseMillis() {
        return resultLeaseMillis;
    }

    /** Returns whether the master wants the output of its tasks. The space is queried once, unless the query fails. */
    public synchronized CompletableFuture<Boolean> wantsOutput(SpaceClient client) {
        CompletableFuture<Boolean> answer = wantsOutput;
        if (answer == null || answer.isCompletedExceptionally()) {
            answer =
                    client.readIfExists(ControlEntry.sendOutput(id), 0).future().thenApply(Optional::isPresent);
            wantsOutput = answer;
        }
        return answer;
    }

    /**
     * Waits with one read for the cancellation of any of the job's tasks, unless that is being done. Returns false if there
     * has been one, so that each task needs a read of its own.
     *
     * @param onEnded called when the read has found a cancellation or has failed
     */
    public boolean awaitsFirstCancellation(SpaceClient client, Runnable onEnded) {
        PendingMatch<ControlEntry> read;
        synchronized (this) {
            read = firstCancellation;
            if (over || read != null && !read.future().isCompletedExceptionally()) {
                return read != null && !read.future().isDone();
            }
            ControlEntry any = ControlEntry.cancelTask(id, 0);
            any.number = null;
            read = client.read(any, Long.MAX_VALUE);
            firstCancellation = read;
        }
        read.future().whenComplete((found, failure) -> onEnded.run());
        return true;
    }

    /**
     * Returns the lookup for a task's inputs. The list of inputs is fetched for the job's first task.
     *
     * @param listHash the value of {@link QueuedTaskEntry#inputs}
     */
    public InputProvider.Lookup inputs(SpaceClient client, @Nullable String listHash)
            throws CodeCache.CodeUnavailableException, InterruptedException {
        if (listHash == null) {
            return name -> CompletableFuture.completedFuture(Optional.empty());
        }
        Map.Entry<String, Map<String, InputEntry>> known = inputsByHash;
        if (known == null || !known.getKey().equals(listHash)) {
            known = Map.entry(listHash, CodeCache.inputs(client, id, listHash));
            inputsByHash = known;
        }
        Map<String, InputEntry> byName = known.getValue();
        return name -> CompletableFuture.completedFuture(Optional.ofNullable(byName.get(name)));
    }

    /** Returns the number of slots that one of the owner's tasks occupies, which is computed only once. */
    public int ownSlots(ToIntFunction<ActiveJob> computation) {
        int known = ownSlots;
        if (known == 0) {
            known = computation.applyAsInt(this);
            ownSlots = known;
        }
        return known;
    }

    public void use() {
        usedAtNanos = System.nanoTime();
    }

    /** Returns the modifiable set of the hashes of those jars that a process of this job has refused. */
    public Set<String> refusedJars() {
        return refusedJars;
    }

    /** Keeps the job and its processes until the job ends, because this worker serves no other program. */
    public void keepWhileIdle() {
        isKeptWhileIdle = true;
    }

    /** Keeps the job, its processes and the connection to its space until the job ends. */
    public void keepForResidents() {
        hasResidents = true;
    }

    public boolean hasResidents() {
        return hasResidents;
    }

    public boolean isIdle(long now, long nanos) {
        return !isKeptWhileIdle && !hasResidents && now - usedAtNanos >= nanos;
    }

    /** Returns whether to check now that the job is still alive. The intervals double while the job has no task here. */
    public boolean isCheckDue(long now) {
        boolean isDue = now - checkedAtNanos >= Math.min(MAX_CHECK_PAUSE_NANOS, checkedAtNanos - usedAtNanos);
        checkedAtNanos = isDue ? now : checkedAtNanos;
        return isDue;
    }

    /** Marks the job as over, for example because its entry no longer exists. */
    public void end() {
        PendingMatch<ControlEntry> read;
        synchronized (this) {
            over = true;
            read = firstCancellation;
        }
        if (read != null) {
            read.withdraw();
        }
        stacks.close();
    }

    public boolean isOver() {
        return over;
    }

    @Override
    public String toString() {
        return name;
    }
}
