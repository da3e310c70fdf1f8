package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.gridspace.disk.Os;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;

/**
 * Starts, validates and destroys sandbox processes for the pool in which a {@link Sandbox} keeps spare processes until
 * a job needs one. Thread-safe.
 */
final class SandboxProcessFactory extends BasePooledObjectFactory<SandboxProcess> {
    private static final Logger LOG = System.getLogger(SandboxProcessFactory.class.getName());

    private final JobJvmOptions jobOptions;
    private final DiagnosticOptions diagnostics = new DiagnosticOptions();
    private final LaunchPlan plan;
    private final SandboxResources resources;
    private final CleanupProcess cleanupProcess;
    private final Path folder;
    private final ProcessPriority priority;
    private final SandboxProcessContext context;
    private final AtomicReference<@Nullable SandboxProcess> adopted = new AtomicReference<>();

    /** Creates a factory for processes at the plan's sandbox level. */
    SandboxProcessFactory(
            LaunchPlan plan, SandboxResources resources, SandboxProcessContext context, ProcessPriority priority) {
        this.priority = priority;
        this.plan = plan;
        this.resources = resources;
        this.cleanupProcess = resources.cleanupProcess();
        this.folder = resources.folder().path();
        this.context = context;
        this.jobOptions = new JobJvmOptions(context.profile(), plan.java(), JvmOptions.localOptions());
    }

    /** Returns whether a job that asks for the given JVM options can use a spare process. */
    boolean fitsSpares(List<String> requested) {
        return jobOptions.granted(requested).isEmpty() && !DiagnosticOptions.areSet();
    }

    /** Starts a process for a job, with those of the requested JVM options that it may have. */
    SandboxProcess startFor(List<String> requested) throws IOException {
        List<String> options = new ArrayList<>(jobOptions.granted(requested));
        options.addAll(diagnostics.next());
        try {
            return diagnostics.started(start(options), options);
        } catch (IOException e) { // a job's options must not make the worker look broken
            if (options.isEmpty()) {
                throw e;
            }
            diagnostics.failed(options);
            LOG.log(
                    DiagnosticOptions.areSet() ? Level.WARNING : Level.DEBUG,
                    "Cannot start a sandbox process with the JVM options " + options + "; trying without: "
                            + e.getMessage());
            return start(
                    DiagnosticOptions.areSet() ? jobOptions.granted(requested) : jobOptions.afterFailure(requested));
        }
    }

    /** Makes the next call of {@link #create} return a running process that has not loaded any job. */
    void adopt(SandboxProcess unused) {
        adopted.set(unused);
    }

    @Override
    public SandboxProcess create() throws IOException {
        SandboxProcess unused = adopted.getAndSet(null);
        return unused != null ? unused : start(List.of());
    }

    private SandboxProcess start(List<String> given) throws IOException {
        cleanupProcess.ensureRunning();
        resources.restoreFiles();
        BooleanSupplier seesInputs = resources.inputsOwner().watchInputs();
        long number = cleanupProcess.nextChild();
        int user = plan.nextUser();
        List<String> options = diagnostics.withRelay(given, user);
        Path scratch = scratch(number, user);
        Path disk = context.profile().hasDisk() || context.profile().isUnconfined()
                ? createFor(user, resources.folder().disk(number))
                : null;
        // Only under bubblewrap do programs end with the process that has started them.
        boolean marksPrograms = !plan.level().isolated()
                && (context.profile().runsPrograms() || context.profile().isUnconfined());
        ResultBufferFiles buffers = ResultBufferFiles.create(resources.folder(), number);
        Process process = launch(
                plan.command(cleanupProcess.mark(number), user, scratch, disk, options, buffers),
                marksPrograms ? Map.of("GRIDSPACE_SANDBOX", cleanupProcess.mark(number)) : Map.of(),
                buffers);
        if (marksPrograms) {
            process.onExit().thenAccept(ended -> cleanupProcess.kill(number));
        }
        SandboxProcessContext own = context.at(plan.level(), scratch, disk);
        if (disk != null) {
            process.onExit().thenAccept(ended -> delete(disk));
            own = own.granting(plan.level().isolated() ? Path.of(BubblewrapArgs.DISK) : disk, "read,write,delete");
        }
        if (isOutside(scratch)) {
            process.onExit().thenAccept(ended -> delete(scratch));
            own = own.granting(scratch, "read,write,delete");
        }
        SandboxProcess sandboxProcess = new SandboxProcess(process, own, buffers);
        sandboxProcess.checkInputsBy(seesInputs);
        boolean ready = false;
        try {
            sandboxProcess.begin();
            priority.lowerAutogroup(process);
            DelegatedCgroup cgroup = resources.cgroup();
            if (cgroup != null && !context.profile().isUnconfined()) {
                sandboxProcess.confine(cgroup, folder.getFileName() + "-" + number);
            }
            ready = true;
            return sandboxProcess;
        } catch (SandboxProcessDiedException e) {
            throw new IOException("cannot start a sandbox process: " + e.getMessage(), e);
        } finally {
            if (!ready) {
                sandboxProcess.close();
                cleanupProcess.kill(number); // its descendants may not yet be set to die with it
            }
        }
    }

    /** Starts a process, and deletes its buffers when it has exited or could not start. */
    private Process launch(List<String> command, Map<String, String> environment, ResultBufferFiles buffers)
            throws IOException {
        boolean isUnconfined = context.profile().isUnconfined();
        try {
            Process process = resources
                    .starter()
                    .start(plan.directory(), priority.wrapCommand(command), isUnconfined, environment);
            process.onExit().thenAccept(ended -> buffers.delete());
            return process;
        } catch (IOException e) {
            buffers.delete();
            throw e;
        }
    }

    /**
     * Returns the scratch directory for the next process: either a private mount, or a directory that is deleted when
     * the process exits.
     */
    private Path scratch(long number, int user) throws IOException {
        if (plan.level().isolated() || !context.profile().scratch()) {
            return BubblewrapArgs.scratch(context.profile());
        }
        return createFor(user, resources.folder().scratch(number));
    }

    private Path createFor(int user, Path scratch) throws IOException {
        Files.createDirectory(scratch, Os.mode(scratch, "rwx------"));
        if (plan.switchesUser()) {
            try {
                Files.setAttribute(scratch, "unix:uid", user);
            } catch (IOException e) {
                Os.setMode(scratch, "rwxrwxrwx"); // a container may forbid even root to give files away
            }
        }
        return scratch;
    }

    private boolean isOutside(Path scratch) {
        return scratch.startsWith(folder);
    }

    private static void delete(Path scratch) {
        try {
            TreeDeleter.delete(scratch);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot delete " + scratch + "; it stays until the sandbox is closed", e);
        }
    }

    @Override
    public PooledObject<SandboxProcess> wrap(SandboxProcess sandboxProcess) {
        return new DefaultPooledObject<>(sandboxProcess);
    }

    @Override
    public boolean validateObject(PooledObject<SandboxProcess> pooled) {
        SandboxProcess sandboxProcess = pooled.getObject();
        return sandboxProcess.isAlive() && sandboxProcess.seesInputs() && sandboxProcess.respondsToPing();
    }

    @Override
    public void destroyObject(PooledObject<SandboxProcess> pooled) {
        pooled.getObject().close();
    }
}
