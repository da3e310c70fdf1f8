package org.gridspace.worker;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.runner.TaskRunnerProvider;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxLevel;

/**
 * Runs the tasks of a {@link WorkerNode}: in a sandbox ({@link SandboxRuntime}), or only in appearance, for the scale
 * benchmark ({@link SimulatedRuntime}). Thread-safe.
 */
interface TaskRuntime extends AutoCloseable {
    /**
     * Creates the provider of the worker's task runners.
     *
     * @param places supplies the number of tasks that may currently run
     * @param threads an executor for blocking work
     */
    TaskRunnerProvider runners(WorkerConfig config, IntSupplier places, Executor threads);

    /** Returns the Java on which tasks run by default. */
    TaskJdk defaultJdk(TaskAdmissionPolicy admission);

    /** See {@link AlternateJdk#select}. */
    List<AlternateJdk> alternateJdks(WorkerConfig config, Runnable onProblem);

    /** See {@link Sandbox#level}. */
    SandboxLevel level();

    /** See {@link Sandbox#containsUntrusted}. */
    boolean containsUntrusted();

    /** See {@link Sandbox#missing}. */
    List<String> missing();

    /** See {@link Sandbox#describe}. */
    String describe();

    /** See {@link Sandbox#maxProcesses}. */
    int maxProcesses();

    /** See {@link Sandbox#keepSpares}. */
    default void keepSpares(boolean are) {}

    /** See {@link Sandbox#onMissingFile}. */
    default void onMissingFile(Runnable action) {}

    @Override
    default void close() {}
}
