package org.gridspace.local.inprocess;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.common.DaemonThreads;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.sandbox.runtime.grid.PipeSpaceFactory;
import org.gridspace.travel.WarningReceiver;
import org.gridspace.travel.value.LargeValueCopyCache;
import org.gridspace.travel.value.PerProcessValueCache;
import org.gridspace.worker.sandbox.TaskRunner;
import org.jspecify.annotations.Nullable;

/** Provides the threads that run the tasks of an in-process grid, and the state that these tasks share. Thread-safe. */
final class InProcessTaskPool implements Executor, AutoCloseable {
    private final Map<String, ClassLoader> programs = new ConcurrentHashMap<>();
    private final Map<ClassLoader, PerProcessValueCache> processValues = new ConcurrentHashMap<>();
    private final ThreadLocal<Map<ClassLoader, LargeValueCopyCache>> storedCopies =
            ThreadLocal.withInitial(HashMap::new);
    private final PipeSpaceFactory spaces = new PipeSpaceFactory();
    private final WarningReceiver warnings = WarningReceiver.showing(DifferenceWarnings::log);
    private final AtomicInteger number = new AtomicInteger();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            task -> DaemonThreads.create("gridspace-task-" + number.getAndIncrement(), task));
    private final @Nullable FaultPlan faults;

    /** @param faults decides which tasks are lost; null if none are */
    InProcessTaskPool(@Nullable FaultPlan faults) {
        this.faults = faults;
    }

    /** Registers the class loader for tasks whose jar has the given hash. */
    void registerProgram(String code, ClassLoader program) {
        programs.put(code, program);
    }

    TaskRunner runnerFor(QueuedTaskEntry task, Runnable giveBack) {
        ClassLoader program = programs.getOrDefault(String.valueOf(task.code), ClassLoader.getSystemClassLoader());
        // It depends on timing whether a subtask comes to a worker at all.
        boolean hasFaults = faults != null && task.subtask == null;
        return new ThreadTaskRunner(this, task, program, hasFaults ? faults : null, giveBack);
    }

    /** Returns the broadcast and per-process values of a program, without those of jobs that have ended. */
    PerProcessValueCache processValues(ClassLoader program) {
        PerProcessValueCache values = processValues.computeIfAbsent(
                program,
                loader -> new PerProcessValueCache((file, generators) ->
                        TaskObjectCodec.readFile(file, loader, processValues(loader), generators)));
        values.removeIf(file -> !new File(file).exists()); // a job deletes its temporary files when it ends
        return values;
    }

    /** Returns the calling thread's copies of a program's large values. Tasks that run at the same time share none. */
    LargeValueCopyCache storedCopies(ClassLoader program) {
        return storedCopies
                .get()
                .computeIfAbsent(
                        program,
                        loader -> new LargeValueCopyCache(
                                loader,
                                GraphSnapshot.Scope.ALL,
                                LargeValueCopyCache.Inputs.OF_RUNNING_TASK,
                                processValues(loader)));
    }

    WarningReceiver warnings() {
        return warnings;
    }

    PipeSpaceFactory spaces() {
        return spaces;
    }

    /** Returns the thread's CPU time in nanoseconds, or a negative value if the JVM does not measure it. */
    static long processorNanos(Thread thread) {
        var all = ManagementFactory.getThreadMXBean();
        return all.isThreadCpuTimeSupported() ? all.getThreadCpuTime(thread.getId()) : -1;
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    /** Waits after {@link #close} for the tasks that have not reacted to their interrupt yet. */
    boolean awaitEnd(long millis) throws InterruptedException {
        return threads.awaitTermination(millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        threads.shutdown();
        processValues.clear();
        LargeResult.discardAll(this);
    }
}
