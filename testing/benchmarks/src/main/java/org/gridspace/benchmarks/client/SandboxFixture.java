package org.gridspace.benchmarks.client;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.code.BlobStore;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskOutcomeSerializer;
import org.gridspace.code.TaskPacker;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.sandbox.SandboxProcess;
import org.gridspace.worker.sandbox.SandboxProcessDiedException;
import org.gridspace.worker.sandbox.TaskReply;
import org.jspecify.annotations.Nullable;

/**
 * Manages a sandbox and its processes for the sandbox workloads. The sandbox is configured like a worker's, with the
 * strict policy and the sandbox level that the request specifies. Each process has the code of one kind of task loaded.
 * Confined to the thread that runs the requests; each process is confined to the thread that uses it.
 */
final class SandboxFixture {
    private static final int MAX_PROCESSES = 4;

    private final List<SandboxProcess> processes = new ArrayList<>();
    private @Nullable Sandbox sandbox;

    /**
     * Returns the sandbox. The first call opens it at the level that its request specifies, and it stays open until
     * this process exits.
     */
    Sandbox sandbox(WorkloadRequest request) throws IOException, PolicyProblem {
        if (sandbox == null) {
            sandbox = Sandbox.open(
                    SandboxProfile.standard(), SandboxLevel.values()[request.getInt("level")], MAX_PROCESSES);
        }
        return sandbox;
    }

    /** Stops the current sandbox processes and starts {@code count} new ones with the code of the given task. */
    List<SandboxProcess> processes(WorkloadRequest request, int count, PackedTask task)
            throws IOException, PolicyProblem, SandboxProcessDiedException, InterruptedException {
        processes.forEach(SandboxProcess::close);
        processes.clear();
        for (int i = 0; i < count; i++) {
            SandboxProcess sandboxProcess = sandbox(request).borrow();
            processes.add(sandboxProcess);
            sandboxProcess.load(task.code().sha256(), task.code().bytes());
        }
        return List.copyOf(processes);
    }

    /** Serializes a task that consists of one class, and puts that class into the jar in place of a class path. */
    static PackedTask pack(Object task) throws IOException {
        Class<?> type = task.getClass();
        String file = type.getName().replace('.', '/') + ".class";
        try (InputStream in = Objects.requireNonNull(type.getResourceAsStream("/" + file), file)) {
            Map<String, byte[]> files = Map.of(file, in.readAllBytes());
            return new TaskPacker(true).pack(task, type, files, BlobStore.NONE);
        }
    }

    /** Runs a task, and fails unless it returns the expected result. */
    static void run(SandboxProcess sandboxProcess, PackedTask task, byte[] result)
            throws SandboxProcessDiedException, InterruptedException {
        TaskReply reply = sandboxProcess.run(task.bytes());
        if (!(reply instanceof TaskReply.Returned returned) || !Arrays.equals(returned.value(), result)) {
            throw new IllegalStateException("the sandboxed task did not return the expected result: " + reply);
        }
    }

    /** Serializes a value in the same way as a task result. */
    static byte[] result(Object value) throws IOException {
        return TaskOutcomeSerializer.of(value);
    }
}
