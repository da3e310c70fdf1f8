package org.gridspace.worker;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import org.gridspace.sandbox.runtime.image.Jdk;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.peer.ChunkExchange;
import org.gridspace.worker.runner.JobProcessPool;
import org.gridspace.worker.runner.TaskRunnerProvider;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;

/** Runs a worker's tasks in the processes of a sandbox. Thread-safe. */
record SandboxRuntime(Sandbox sandbox, @Nullable ChunkExchange peers) implements TaskRuntime {
    @Override
    public TaskRunnerProvider runners(WorkerConfig config, IntSupplier places, Executor threads) {
        return new JobProcessPool(sandbox, places, peers, !config.alone(), threads);
    }

    @Override
    public TaskJdk defaultJdk(TaskAdmissionPolicy admission) {
        return new TaskJdk.DefaultJdk(admission, sandbox);
    }

    @Override
    public List<AlternateJdk> alternateJdks(WorkerConfig config, Runnable onProblem) {
        return AlternateJdk.select(Jdk.installed(), sandbox, config, onProblem);
    }

    @Override
    public SandboxLevel level() {
        return sandbox.level();
    }

    @Override
    public boolean containsUntrusted() {
        return sandbox.containsUntrusted();
    }

    @Override
    public List<String> missing() {
        return sandbox.missing();
    }

    @Override
    public String describe() {
        return sandbox.describe();
    }

    @Override
    public int maxProcesses() {
        return sandbox.maxProcesses();
    }

    @Override
    public void keepSpares(boolean are) {
        sandbox.keepSpares(are);
    }

    @Override
    public void onMissingFile(Runnable action) {
        sandbox.onMissingFile(action);
    }

    @Override
    public void close() {
        sandbox.close();
    }
}
