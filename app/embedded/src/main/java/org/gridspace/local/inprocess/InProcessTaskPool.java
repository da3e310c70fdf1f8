package org.gridspace.local.inprocess;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.gridspace.code.CodeJar;
import org.gridspace.common.DaemonThreads;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.sandbox.runtime.grid.PipeSpaceFactory;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.gridspace.travel.value.GeneratorCopies;
import org.gridspace.travel.value.LargeValueCopyCache;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.travel.value.PerProcessValueCache;
import org.gridspace.travel.value.ResidentCopies;
import org.gridspace.worker.sandbox.TaskRunner;
import org.jspecify.annotations.Nullable;

/** Provides the threads that run the tasks of an in-process grid, and the state that these tasks share. Thread-safe. */
final class InProcessTaskPool implements Executor, AutoCloseable {
    private final Map<String, Program> programs = new ConcurrentHashMap<>();
    private final Map<ClassLoader, ProgramScope> scopes = new ConcurrentHashMap<>();
    private final Map<ClassLoader, PerProcessValueCache> processValues = new ConcurrentHashMap<>();
    private final ThreadLocal<Map<ClassLoader, LargeValueCopyCache>> storedCopies =
            ThreadLocal.withInitial(HashMap::new);
    private final PipeSpaceFactory spaces = new PipeSpaceFactory();
    private final AtomicInteger number = new AtomicInteger();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            task -> DaemonThreads.create("gridspace-task-" + number.getAndIncrement(), task));
    private final @Nullable FaultPlan faults;

    /** The class loader of the tasks that have one jar, and whether their job allows local changes and has a quorum. */
    record Program(ClassLoader loader, boolean allowsLocalChanges, boolean hasQuorum) {}

    /** @param faults decides which tasks are lost; null if none are */
    InProcessTaskPool(@Nullable FaultPlan faults) {
        this.faults = faults;
    }

    /** Registers the class loader for the tasks that have the given jar. */
    void registerProgram(CodeJar code, ClassLoader loader) {
        Program known = programs.get(code.sha256());
        if (known != null && known.loader() == loader) {
            return;
        }
        boolean allowsLocalChanges = false;
        boolean hasQuorum = false;
        try (var jar = new ZipInputStream(new ByteArrayInputStream(code.bytes()))) {
            for (ZipEntry each = jar.getNextEntry(); each != null; each = jar.getNextEntry()) {
                allowsLocalChanges |= each.getName().equals(MutationDetector.ALLOWED_FILE);
                hasQuorum |= each.getName().equals(TaskDataKey.QUORUM_FILE);
                if (each.getName().equals(TaskCodeClasses.FILE)) {
                    scope(loader).add(TaskCodeClasses.decode(jar.readAllBytes()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cannot happen: this process has written the jar
        }
        programs.put(code.sha256(), new Program(loader, allowsLocalChanges, hasQuorum));
    }

    ProgramScope scope(ClassLoader program) {
        return scopes.computeIfAbsent(program, unused -> new ProgramScope());
    }

    TaskRunner runnerFor(ThreadWorker host, QueuedTaskEntry task, Runnable giveBack) {
        Program program = programs.getOrDefault(
                String.valueOf(task.code), new Program(ClassLoader.getSystemClassLoader(), false, false));
        // It depends on timing whether a subtask comes to a worker at all.
        boolean hasFaults = faults != null && task.subtask == null;
        return new ThreadTaskRunner(this, host, task, program, hasFaults ? faults : null, giveBack);
    }

    /** Returns the broadcast and per-process values of a program, without those of jobs that have ended. */
    PerProcessValueCache processValues(ClassLoader program) {
        PerProcessValueCache values =
                processValues.computeIfAbsent(program, loader -> new PerProcessValueCache(readerOf(loader), true));
        values.removeIf(file -> !new File(file).exists()); // a job deletes its temporary files when it ends
        return values;
    }

    private PerProcessValueCache.Reader readerOf(ClassLoader program) {
        return new PerProcessValueCache.Reader() {
            @Override
            public @Nullable Object read(String file, GeneratorCopies generators)
                    throws IOException, ClassNotFoundException {
                return TaskObjectCodec.readFile(file, program, processValues(program), generators);
            }

            @Override
            public GraphSnapshot snapshot(@Nullable Object value) {
                return GraphSnapshot.of(value, scope(program));
            }
        };
    }

    /** Returns the calling thread's copies of a program's large values. Tasks that run at the same time share none. */
    LargeValueCopyCache storedCopies(ClassLoader program) {
        return storedCopies
                .get()
                .computeIfAbsent(
                        program,
                        loader -> new LargeValueCopyCache(
                                loader,
                                scope(loader),
                                LargeValueCopyCache.Inputs.OF_RUNNING_TASK,
                                processValues(loader)));
    }

    ResidentCopies newResidents(ClassLoader program) {
        PerProcessValueCache values = processValues(program);
        return new ResidentCopies(values, TaskObjectCodec.ofStates(program, values));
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
