package org.gridspace.admin.job;

import java.rmi.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.client.Held;
import org.gridspace.client.Query;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.task.TaskAttempt;

/**
 * Cancels a job from outside the program that submitted it. This class first asks that program (the master) to cancel
 * the job. A master does not react if it has exited or hangs. In that case, this
 * class cancels the tasks one by one, as the master would, and removes the job's entry so that no worker continues the
 * job. Confined to one thread.
 */
public final class JobCanceller {
    /** The lease of the cancellation requests and results that this class writes. */
    private static final Duration LEASE = Duration.ofMinutes(5);
    /** The lease of the final status entry, the same as the master would use. */
    private static final Duration REPORT_LEASE = Duration.ofHours(1);
    /** The time to keep cancelling tasks; longer than a worker needs to stop a task. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private static final int BATCH_SIZE = 100;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final TypedSpace space;
    private final SpaceClient client;
    private final UUID job;
    /** The tasks for which a cancellation request has been written. */
    private final Set<Integer> notifiedTasks = new HashSet<>();

    JobCanceller(TypedSpace space, UUID job) throws RemoteException {
        this.client = space.standard().client();
        this.space = space;
        this.job = job;
    }

    /**
     * Cancels an open job.
     *
     * @param timeout how long to wait for the master to cancel the job itself, unless it is known to be gone
     */
    public static void cancel(TypedSpace space, JobSummary job, Duration timeout)
            throws RemoteException, InterruptedException {
        var canceller = new JobCanceller(space, job.job());
        boolean isMasterGone = job.verdict().cause().equals(JobCauses.MASTER_GONE);
        if (!canceller.askMasterToCancel(isMasterGone ? Duration.ZERO : timeout)) {
            canceller.cancelWithoutMaster();
        }
    }

    private <T extends Entry> Query<T> queryForJob(Class<T> type) {
        return Query.of(type).where("job").is(job);
    }

    /** Asks the master to cancel the job and returns whether the job finished within the timeout. */
    boolean askMasterToCancel(Duration timeout) throws InterruptedException {
        space.write(ControlEntry.cancelJob(job), LEASE);
        long start = System.nanoTime();
        while (space.readIfExists(queryForJob(JobEntry.class), Duration.ZERO).isPresent()) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(this, PAUSE_NANOS);
        }
        return true;
    }

    /** Cancels the job without the help of its master. */
    void cancelWithoutMaster() throws InterruptedException {
        int withdrawn = 0;
        long start = System.nanoTime();
        boolean more = true;
        while (more) {
            withdrawn += withdraw();
            stopRunning();
            more = System.nanoTime() - start < STOP_TIMEOUT.toNanos() && isAnyLeft();
        }
        space.take(queryForJob(JobEntry.class), Duration.ZERO);
        withdrawn += withdraw();
        report(withdrawn);
    }

    /**
     * Removes the queued tasks and writes a cancelled result for each, in case a master is waiting for it. Returns the
     * number of results written.
     */
    private int withdraw() throws InterruptedException {
        int count = 0;
        for (List<Held<QueuedTaskEntry>> batch = lease(); !batch.isEmpty(); batch = lease()) {
            List<CompletableFuture<?>> commits = new ArrayList<>();
            for (Held<QueuedTaskEntry> task : batch) {
                List<ResultEntry> result = cancelled(task.entry());
                commits.add(task.commit(result, LEASE.toMillis()));
                count += Objects.requireNonNullElse(task.entry().count, result.size());
            }
            await(CompletableFuture.allOf(commits.toArray(CompletableFuture[]::new)));
        }
        return count;
    }

    /** Leases some of the queued tasks, because a space accepts a result only under the lease of its task. */
    private List<Held<QueuedTaskEntry>> lease() throws InterruptedException {
        List<CompletableFuture<Optional<Held<QueuedTaskEntry>>>> takes = new ArrayList<>();
        for (int i = 0; i < BATCH_SIZE; i++) {
            takes.add(client.takeHeldBy(queryForJob(QueuedTaskEntry.class), 0, LEASE.toMillis())
                    .future());
        }
        List<Held<QueuedTaskEntry>> leased = new ArrayList<>();
        for (var take : takes) {
            await(take).ifPresent(leased::add);
        }
        return leased;
    }

    private <T> T await(CompletableFuture<T> reply) throws InterruptedException {
        try {
            return reply.get();
        } catch (ExecutionException e) {
            PolicyDenied denial = RequestRefused.denialOf(e);
            throw denial != null
                    ? denial
                    : new GridUnavailable("cannot cancel the tasks of job " + job + ": " + e.getCause(), e);
        }
    }

    /** Returns the result that cancels a task; none for a subtask. */
    private static List<ResultEntry> cancelled(QueuedTaskEntry task) {
        return task.number == null ? List.of() : List.of(TaskResultEntry.of(task, ResultEntry.Kind.CANCELLED));
    }

    /**
     * Writes a cancellation request for each running task. Workers watch for it once a task has run for a short time;
     * shorter tasks finish by themselves.
     */
    private void stopRunning() {
        try (Stream<TaskAttempt> attempts = space.contents(queryForJob(TaskAttempt.class))) {
            List<ControlEntry> requests = attempts.filter(attempt -> attempt.task != null)
                    .map(attempt -> attempt.task)
                    .filter(notifiedTasks::add)
                    .map(task -> ControlEntry.cancelTask(job, task))
                    .toList();
            if (!requests.isEmpty()) {
                space.writeAll(requests, LEASE);
            }
        }
    }

    /** Returns whether any task is still queued or leased by a worker, waiting briefly for leased ones. */
    private boolean isAnyLeft() throws InterruptedException {
        Duration timeout = Duration.ofMillis(300);
        long start = System.nanoTime();
        Optional<?> found = space.readIfExists(queryForJob(QueuedTaskEntry.class), timeout);
        return found.isPresent() || System.nanoTime() - start >= timeout.toNanos(); // a held entry makes the read block
    }

    /** Writes the final job status that the master would have written. */
    private void report(int withdrawn) throws InterruptedException {
        Optional<StatusEntry> last = space.take(queryForJob(StatusEntry.class), Duration.ZERO);
        if (last.isPresent()) {
            StatusEntry status = last.get();
            status.cancelled = (status.cancelled == null ? 0 : status.cancelled) + withdrawn;
            status.endMillis = System.currentTimeMillis();
            status.over = true;
            space.write(status, REPORT_LEASE);
        }
    }
}
