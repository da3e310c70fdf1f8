package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.security.Permissions;
import java.security.ProtectionDomain;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.travel.value.PerProcessValueCache;
import org.jspecify.annotations.Nullable;

/** Loads a job into the calling process as a sandbox process would, but without a worker and without limits. Confined to one thread. */
public final class UnconfinedJob {
    private final JobClassLoader loader;

    /**
     * Loads a job, and makes its class loader that of the calling thread.
     *
     * @param program the job's class path
     */
    public UnconfinedJob(byte[] jar, URL[] program) throws IOException {
        System.setProperty(SandboxProcessSettings.UNCONFINED, "true");
        JdkModuleOpener.open();
        JobJar code = JobJar.unpack(JobJar.hexOfSha256(jar), jar);
        var door = new JobSpaceProvider(new FrameOutput(OutputStream.nullOutputStream()));
        loader = new JobClassLoader(
                code,
                program,
                new ProtectionDomain(code.source(), new Permissions()),
                new TaskApiClassLoader(door),
                null);
        loader.install();
        EnvironmentApplier.setSystemClassLoader(loader);
        Thread.currentThread().setContextClassLoader(loader);
    }

    /** Returns the broadcast and per-process values of this process. */
    public PerProcessValueCache processValues() {
        return loader.processValues();
    }

    /** Deserializes a task, and applies its settings and the values of its static fields. */
    public @Nullable Object open(byte[] task, int number) throws IOException, ClassNotFoundException {
        return new ProgramStateRestorer(loader).open(task, number).task();
    }
}
