package org.gridspace.grid;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.ControlEntry;

/** Fetches tasks of a job back from the space, or has them stopped: see {@code org.gridspace.job}. Thread-safe. */
final class JobWithdrawal {
    private static final int CONTROL_LEASES = 5;

    private final SpaceClient client;
    private final UUID job;
    private final long leaseMillis;
    private final JobLife life;

    /** @param leaseMillis the job's lease */
    JobWithdrawal(SpaceClient client, UUID job, long leaseMillis, JobLife life) {
        this.client = client;
        this.job = job;
        this.leaseMillis = leaseMillis;
        this.life = life;
    }

    /** A task's future was cancelled: fetches the task back, or has it stopped. */
    void withdraw(SubmittedTask submitted, boolean mayInterrupt) {
        if (!life.isUnfinished(submitted)) {
            return;
        }
        client.take(submitted.template(job), 0).future().whenComplete((found, failure) -> {
            if (failure == null && found.isPresent()) {
                life.drop(submitted);
            } else if (failure == null) {
                pursue(submitted, mayInterrupt);
            }
        });
    }

    /** Some worker has the task: waits for its end, or for its return should the worker die, and has it stopped if wanted. */
    private void pursue(SubmittedTask submitted, boolean mayInterrupt) {
        PendingMatch<Entry> take = client.take(submitted.template(job), Long.MAX_VALUE);
        take.future().whenComplete((found, failure) -> {
            if (failure == null && found.isPresent()) {
                life.drop(submitted);
            }
        });
        if (!submitted.withdrawnBy(take)) {
            take.withdraw();
        }
        if (mayInterrupt) {
            client.write(ControlEntry.cancelTask(job, submitted.number()), leaseMillis * CONTROL_LEASES)
                    .thenAccept(lease -> {
                        if (!submitted.controlledBy(lease)) {
                            lease.cancelAsync();
                        }
                    });
        }
    }

    /** Tasks that nobody has taken yet come back, in the order of their submission; all others are cancelled. */
    List<Runnable> withdrawAll() {
        List<SubmittedTask> tasks = new ArrayList<>(life.unfinished());
        tasks.sort(Comparator.comparingInt(SubmittedTask::number));
        List<CompletableFuture<Boolean>> withdrawn = new ArrayList<>();
        for (SubmittedTask task : tasks) {
            withdrawn.add(client.take(task.template(job), 0)
                    .future()
                    .handle((found, failure) -> failure == null && found.isPresent()));
        }
        List<Runnable> never = new ArrayList<>();
        for (int i = 0; i < tasks.size(); i++) {
            SubmittedTask task = tasks.get(i);
            if (!withdrawn.get(i).join()) {
                task.future().cancel(true);
            } else {
                if (!task.future().isDone()) {
                    never.add(task.future());
                }
                life.drop(task);
            }
        }
        return never;
    }
}
