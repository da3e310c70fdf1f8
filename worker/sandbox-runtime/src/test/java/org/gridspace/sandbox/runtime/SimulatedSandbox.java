package org.gridspace.sandbox.runtime;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.security.CodeSource;
import java.security.Permissions;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.List;
import java.util.concurrent.Callable;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.code.PackedTask;
import org.gridspace.travel.Subtasks;
import org.gridspace.travel.TaskDataKey;

/** Runs tasks in this process with the class loaders of a sandbox process, so that they have their own static fields. */
final class SimulatedSandbox {
    private static final int MAX_RESULT_BYTES = 1 << 19;

    private final JobClassLoader loader;
    private final ProgramStateRestorer state;

    SimulatedSandbox(String sha256, byte[] jar, List<URL> classPath) throws IOException {
        this(sha256, jar, classPath, false);
    }

    private SimulatedSandbox(String sha256, byte[] jar, List<URL> classPath, boolean isTrusted) throws IOException {
        var domain = new ProtectionDomain(new CodeSource(null, (Certificate[]) null), new Permissions());
        loader = new JobClassLoader(
                JobJar.unpack(sha256, jar),
                classPath.toArray(URL[]::new),
                domain,
                new TaskApiClassLoader(new JobSpaceProvider(null)),
                isTrusted ? new byte[TaskDataKey.KEY_BYTES] : null);
        state = new ProgramStateRestorer(loader);
    }

    /** Creates a sandbox with the jar of a task and the class path of a program. */
    static SimulatedSandbox of(PackedTask task, ClassLoader program) throws IOException {
        return of(task, program, false);
    }

    static SimulatedSandbox of(PackedTask task, ClassLoader program, boolean isTrusted) throws IOException {
        return new SimulatedSandbox(
                task.code().sha256(), task.code().bytes(), ClassPathResolver.of(program), isTrusted);
    }

    /** Runs a task and returns its result, which must consist of JDK classes. */
    Object call(byte[] task) throws Exception {
        return ((Callable<?>) state.open(task, 0).task()).call();
    }

    /** Serializes a value or an exception as the outcome of a task. */
    byte[] serialize(Object outcome) throws IOException {
        var bytes = new ByteArrayOutputStream();
        TaskInvocation.write(outcome, bytes, loader, file -> {});
        return bytes.toByteArray();
    }

    /** Runs a task and returns its serialized result. */
    byte[] run(byte[] task) throws Exception {
        var invocation = new TaskInvocation(
                task,
                0,
                0,
                0,
                loader,
                state,
                new SandboxBatchHost(new CapturedOutput(null, 0), () -> {}),
                MAX_RESULT_BYTES,
                null);
        try {
            invocation.run();
        } finally {
            Subtasks.reset();
        }
        return invocation.result().toByteArray();
    }

    /** Adds the jar of another task, or returns false if that task needs another sandbox. */
    boolean add(PackedTask task) throws IOException {
        return loader.add(JobJar.unpack(task.code().sha256(), task.code().bytes()));
    }
}
