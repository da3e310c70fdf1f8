package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import org.gridspace.policy.GrantedPath;
import org.gridspace.policy.SandboxProfile;
import org.jspecify.annotations.Nullable;

/**
 * Holds a sandbox's directories, process starter, cleanup process and watchdog. They are created before the sandbox
 * level is known and are released last. Thread-safe.
 *
 * @param folder the sandbox's directory
 * @param inputsOwner the sandbox directory that contains the job inputs
 * @param persistentInputs that directory if this sandbox has claimed it and leaves it to the next worker, otherwise null
 * @param starter starts the sandbox processes
 * @param cleanupProcess kills the sandbox processes if the worker cannot
 * @param watchdog kills processes that exceed their time limits
 * @param cgroup limits the memory of each process, or null if the system has not delegated a control group
 */
record SandboxResources(
        SandboxDirectory folder,
        SandboxDirectory inputsOwner,
        @Nullable PersistentInputs persistentInputs,
        ProcessStarter starter,
        CleanupProcess cleanupProcess,
        Watchdog watchdog,
        ProcessPriority priority,
        @Nullable DelegatedCgroup cgroup)
        implements AutoCloseable {
    /**
     * @param inputsOwner the directory of another sandbox whose inputs to share, or null to use separate ones
     * @param keepsInputs whether separate inputs should outlast the sandbox
     */
    static SandboxResources open(
            SandboxProfile profile,
            @Nullable SandboxDirectory inputsOwner,
            boolean keepsInputs,
            ProcessPriority priority,
            @Nullable DelegatedCgroup cgroup)
            throws IOException {
        SandboxDirectory folder = SandboxDirectory.planned(
                (profile.owner() == null ? profile : profile.owner().profile())
                        .paths().stream().map(GrantedPath::path).toList());
        CleanupProcess cleanupProcess =
                CleanupProcess.of(folder.path()); // first, so that a kill from now on leaves nothing behind
        try {
            folder.create();
            PersistentInputs persistent = keepsInputs
                    ? PersistentInputs.claim(folder.path().resolveSibling(""), new FileSystemProbe())
                    : null;
            SandboxDirectory separate = persistent == null ? folder : persistent.folder();
            return new SandboxResources(
                    folder,
                    inputsOwner == null ? separate : inputsOwner,
                    persistent,
                    new ProcessStarter(),
                    cleanupProcess,
                    new Watchdog(),
                    priority,
                    cgroup);
        } catch (IOException e) {
            cleanupProcess.close();
            throw e;
        }
    }

    SandboxProcessFactory factory(LaunchPlan plan, SandboxProcessContext context, ProcessPriority processPriority) {
        return new SandboxProcessFactory(
                plan, this, context.granting(inputsPathInSandbox(plan.level()), "read"), processPriority);
    }

    /** Returns the directory for job inputs. */
    Path inputs() {
        return inputsOwner.inputs();
    }

    /** Creates the files that sandbox processes need again, if another program has deleted them. */
    void restoreFiles() throws IOException {
        folder.restore();
        if (!inputsOwner.equals(folder)) {
            inputsOwner.restore();
        }
    }

    /** Returns the path at which processes at the given level see the input directory. */
    Path inputsPathInSandbox(SandboxLevel level) {
        return level.isolated() ? Path.of(BubblewrapArgs.INPUTS) : inputs();
    }

    /**
     * Kills the sandbox processes and deletes the files. The cleanup process ensures that this is complete on return.
     */
    @Override
    public void close() {
        folder.forgetFiles();
        watchdog.closeChildren();
        starter.close();
        watchdog.close();
        cleanupProcess.close();
        folder.close();
        if (persistentInputs != null) {
            persistentInputs.close();
        }
        if (cgroup != null) {
            cgroup.removeUnused();
        }
    }
}
