package org.gridspace.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.MachineName;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.Owner;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.wire.Reply;
import org.gridspace.worker.input.InputProvider;
import org.gridspace.worker.input.LocalInputProvider;
import org.gridspace.worker.job.ActiveJob;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.job.WorkerLimits;
import org.gridspace.worker.lease.LeasedTask;
import org.gridspace.worker.lease.StopReason;
import org.gridspace.worker.lease.TaskLeasePolicy;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.result.CrashJournal;
import org.gridspace.worker.runner.TaskRunnerProvider;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.TaskRunner;
import org.gridspace.worker.share.UsageLedger;
import org.gridspace.worker.slot.FaultHandler;

/**
 * Runs a program's tasks in that program's own process, without a sandbox, taking them from a space that only the
 * program can reach. Thread-safe.
 */
public final class InProcessWorker implements AutoCloseable {
    /** The lease is long because the process may be paused at a breakpoint, and no other worker could take over. */
    private static final Duration TASK_LEASE = Duration.ofDays(1);

    private final WorkerCore core;
    private final MemberInfo info;

    private InProcessWorker(WorkerCore core, MemberInfo info) {
        this.info = info;
        this.core = core;
    }

    /**
     * Starts the worker.
     *
     * @param name the worker name that is recorded in results
     * @param runners creates a runner for each task, and gets the action that returns the task to its queue
     */
    public static InProcessWorker start(
            String name,
            RemoteSpace space,
            int slots,
            BiFunction<QueuedTaskEntry, Runnable, TaskRunner> runners,
            Consumer<UUID> onJobOver) {
        // No prefetching: a task that is cancelled before its turn must not touch the program's static fields.
        TaskQueue taskQueue = WorkerCore.taskQueue(slots, slots + WorkerLimits.MAX_EXTRA_TASKS, false);
        Map<String, String> has = Map.of(
                "slots",
                Integer.toString(slots),
                JobNeeds.MEMORY,
                "0",
                Owner.ATTRIBUTE,
                Owner.of(null, name).told());
        var worker = new WorkerCore.Identity(
                name, has, TaskLeasePolicy.of(TASK_LEASE.toMillis()), new UsageLedger(Map.of()));
        FaultHandler faults = FaultHandler.create(name, taskQueue, new CrashJournal(null, "", name), () -> {});
        var core = new WorkerCore(
                worker, taskQueue, new InProcessRunners(runners, onJobOver), faults, WorkerCore.newBlockingExecutor());
        core.begin();
        core.serve(List.of(space), List.of(new CurrentJdk(TaskAdmissionPolicy.ofAll())));
        return new InProcessWorker(core, describe(name, has));
    }

    private static MemberInfo describe(String name, Map<String, String> has) {
        long pid = ProcessHandle.current().pid();
        var attributes = new HashMap<>(has);
        attributes.put(MemberInfo.MACHINE, MachineName.read());
        attributes.put("pid", Long.toString(pid));
        attributes.put("missing", "tasks run on threads of the program, without a sandbox");
        attributes.put(TaskQueues.ATTRIBUTE, TaskQueues.VERSION);
        return new MemberInfo(
                MemberInfo.WORKER,
                name,
                new UUID((long) name.hashCode() << 32, pid),
                HostPort.text(GridNetwork.LOOPBACK, pid),
                attributes);
    }

    /** Makes the worker return its tasks and take no more, or lets it take tasks again. */
    public void suspend(boolean is) {
        core.suspend(is);
    }

    /** Returns a description like the one that other workers register with a tracker. */
    public MemberInfo info() {
        return info;
    }

    record InProcessRunners(BiFunction<QueuedTaskEntry, Runnable, TaskRunner> runners, Consumer<UUID> onJobOver)
            implements TaskRunnerProvider {
        @Override
        public void end(ActiveJob job) {
            onJobOver.accept(job.id());
        }

        @Override
        public Loan borrow(LeasedTask task, SpaceClient client, ActiveJob job) {
            task.watchForCancellation(client); // from the start, as in a thread pool
            TaskRunner runner = runners.apply(task.entry(), () -> task.stop(StopReason.WORKER_ENDS));
            return new Loan(runner, () -> {}, () -> true, false);
        }

        @Override
        public InputProvider inputs(SpaceClient client, UUID job, InputProvider.Lookup lookup) {
            return new LocalInputProvider(lookup);
        }

        @Override
        public CompletableFuture<Reply> read(SpaceClient client, HeapReading reading) {
            return client.readHeap(reading);
        }
    }

    /**
     * The program's own JVM. It can run any class that the program has loaded, so tasks name the oldest Java version.
     */
    record CurrentJdk(TaskAdmissionPolicy admission) implements TaskJdk {
        @Override
        public int feature() {
            return Runtime.version().feature();
        }

        @Override
        public int from() {
            return QueuedTaskEntry.OLDEST_JAVA;
        }

        @Override
        public boolean isUsable() {
            return true;
        }

        @Override
        public Sandbox sandbox() throws IOException {
            throw new IOException("an in-process worker has no sandbox");
        }
    }

    /** Interrupts the running tasks and disconnects from the space. */
    @Override
    public void close() {
        core.stop();
        core.close();
    }
}
