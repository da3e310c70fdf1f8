package org.gridspace.grid.submit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.gridspace.client.RemoteSpace;
import org.gridspace.code.BroadcastRegistry;
import org.gridspace.code.CodeJar;
import org.gridspace.code.GeneratorUse;
import org.gridspace.code.JobFiles;
import org.gridspace.code.LargeValueRegistry;
import org.gridspace.code.PackedTask;
import org.gridspace.code.ResidentCode;
import org.gridspace.code.SharedValues;
import org.gridspace.failure.RequestDenied;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.graph.KryoSerializers;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.grid.connection.JobConnection;
import org.gridspace.grid.state.GridContext;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.JobLifecycle;
import org.gridspace.grid.state.JobSettings;
import org.gridspace.grid.state.JobWarnings;
import org.gridspace.grid.state.SubmittedTask;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.TrustedWorkers;
import org.gridspace.grid.state.WorkerAvailabilityMonitor;
import org.gridspace.grid.state.WorkerPlacement;
import org.gridspace.grid.state.WorkerRequirement;
import org.gridspace.grid.upload.CapturedValueStore;
import org.gridspace.grid.upload.ClassPathUploader;
import org.gridspace.grid.upload.FullDiskWait;
import org.gridspace.grid.upload.JobInputStore;
import org.gridspace.grid.upload.PrivateFolders;
import org.gridspace.grid.upload.UploadedJars;
import org.gridspace.grid.upload.Uploads;
import org.gridspace.job.CodeEntry;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.InputEntry;
import org.gridspace.job.InputList;
import org.gridspace.job.JobKey;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultFolder;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.Scheduling;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.vocabulary.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entry and the code of a job to the space, and creates the entries of its tasks. Thread-safe.
 *
 * <p>The job entry and the code must arrive before the first task that needs them. They are therefore sent while
 * holding a lock, and the connection preserves the order.
 */
public final class JobEntryWriter {

    private final UUID job;
    private final String name;
    private final JobSettings options;
    private final GridContext session;
    private final JobLifecycle lifecycle;
    private final Supplier<JobConnection> connection;
    private final TrustedWorkers trusted;
    private final UploadedJars uploadedJars; // modified under sendLock
    private final JobInputStore inputs;
    private final LargeValueRegistry large;
    private final CapturedValueStore factories;
    private final BroadcastRegistry broadcasts = new BroadcastRegistry();
    private final ClassPathPublisher program;
    private final JobWarnings warnings;
    private final ObjectGraph.@Nullable Replacer serializers;
    private final Set<Integer> watchedJava = ConcurrentHashMap.newKeySet();
    private final Object sendLock = new Object();

    private volatile @Nullable String inputListHash;

    @GuardedBy("sendLock")
    private @Nullable JobSpecEntry spec; // null before the first task

    @GuardedBy("sendLock")
    private boolean hasWarnedOfProxy;

    @GuardedBy("sendLock")
    private boolean hasResidents;

    @GuardedBy("sendLock")
    private List<CodeEntry> inputList = List.of();

    @GuardedBy("sendLock")
    private @Nullable List<InputEntry> storedInputs;

    public JobEntryWriter(
            JobContext context, UploadedJars uploadedJars, Supplier<JobConnection> connection, ResultFolder folder) {
        this.job = context.id();
        this.name = context.name();
        this.options = context.options();
        this.session = context.grid();
        this.trusted = context.trusted();
        this.lifecycle = context.lifecycle();
        this.connection = connection;
        this.uploadedJars = uploadedJars;
        this.inputs = new JobInputStore(
                job,
                connection.get().client(),
                session.timer(),
                session.space().isIndependent() ? context.outage()::report : null,
                new FullDiskWait(
                        () -> context.taskCounts().submitted() > 1
                                && !context.outage().isClosed(),
                        context::print,
                        Timeout.SPACE_OUTAGE.nanos()),
                folder,
                session.areWorkersLocal());
        inputs.files().setWorkersTrusted(trusted.receiveSecretFiles());
        this.large = new LargeValueRegistry(inputs::storeCaptured);
        this.factories = captured(null);
        var uploader = new ClassPathUploader(inputs, session.classPathCache(), PrivateFolders.ofUser());
        this.program =
                new ClassPathPublisher(uploader, options, session.placement() == WorkerPlacement.LOCAL, trusted.key());
        this.warnings = new JobWarnings(options.failOnWarnings());
        this.serializers = options.kryoSerializers().isEmpty() ? null : KryoSerializers.of(options.kryoSerializers());
    }

    /**
     * Sends the job entry, inputs and code that must be in the space before the given task.
     *
     * @param onBegun runs if this call has sent the job entry
     */
    public void prepare(PackedTask task, Runnable onBegun) {
        synchronized (sendLock) {
            uploadedJars.register(task.code());
            if (spec == null) {
                if (connection.get().client().isHostTooOldForJobs()) {
                    throw new RequestDenied(
                            "cannot start the job " + name + ": the space's host runs an earlier release of Gridspace"
                                    + " than this program, and jobs need one release; upgrade the hosts and the workers",
                            null);
                }
                WorkerAvailabilityMonitor monitor = session.workerMonitor();
                if (monitor != null) {
                    monitor.jobBegins();
                }
                List<InputEntry> stored = storeInputs();
                createInputList(stored);
                spec = jobEntry(task);
                writeJobEntries(spec);
                onBegun.run();
            }
            writeCode(task.code());
            uploadedJars.classNames().addAll(task.libraryClasses());
            if (!hasWarnedOfProxy
                    && !trusted.areInProcess()
                    && task.libraryClasses().contains(RemoteSpace.class.getName())) {
                hasWarnedOfProxy = true;
                DifferenceWarnings.log(
                        "A task holds a JavaSpace, such as that of grid.space(), which a sandbox usually cannot reach. In the task, use JobSpace.current() instead");
            }
        }
    }

    /** Makes the job's entry ask workers for offers, and replaces the entry if it has been sent without that request. */
    public void requestOffersForResidents() {
        synchronized (sendLock) {
            hasResidents = !options.scheduling().isGranted();
            if (spec != null) {
                writeJobEntries(spec);
            }
        }
    }

    private List<InputEntry> storeInputs() {
        synchronized (sendLock) {
            if (storedInputs == null) {
                storedInputs = warnings.whileSending(
                        () -> inputs.store(options.inputs(), PrivateFolders.ofUser(), trusted.receiveSecretFiles()));
            }
            return storedInputs;
        }
    }

    /** Reads the job's inputs, as its first submission would. */
    public void fixInputs() {
        Uploads.run(this::storeInputs);
    }

    /** Reads the class path of a task, as its submission would. */
    public void fixCode(TaskFuture<?> future) {
        Uploads.run(() -> whileSending(() -> resources(future)));
    }

    /** Runs an operation that serializes the program's values with the job's serializers, and drops its warnings. */
    @SuppressWarnings("try") // The route only has to be open.
    public <T> T quietly(Supplier<T> operation) {
        ObjectGraph.Replacer outer = ObjectGraph.replaceOnThread(serializers);
        try (var route = DifferenceWarnings.sendTo(warning -> {})) {
            return operation.get();
        } finally {
            ObjectGraph.replaceOnThread(outer);
        }
    }

    public UploadedJars uploadedJars() {
        return uploadedJars;
    }

    /** Returns the store of the job's per-process factories. */
    public CapturedValueStore factories() {
        return factories;
    }

    /**
     * Sends the job's entries and the code of its unfinished tasks, as far as the space lacks them after an outage.
     *
     * @return false if the job has had no task yet
     */
    public boolean rewrite() {
        synchronized (sendLock) {
            if (spec == null) {
                return false;
            }
            writeJobEntries(spec);
            for (SubmittedTask task : lifecycle.unfinished()) {
                CodeJar code = task.code();
                if (code != null && uploadedJars.isRegistered(code)) {
                    writeCode(code);
                }
            }
            return true;
        }
    }

    @GuardedBy("sendLock")
    @SuppressWarnings("GuardedBy") // the lambda runs at once, under the lock
    private void writeJobEntries(JobSpecEntry entry) {
        JobConnection to = connection.get();
        if (hasResidents) {
            entry.requestOffersForResidents();
        }
        to.write(hasResidents ? "job with residents" : "job", () -> List.of(entry));
        to.write("inputs", () -> inputList);
        if (options.sendsOutput()) {
            to.write("output", () -> List.of(ControlEntry.sendOutput(job)));
        }
    }

    private void writeCode(CodeJar jar) {
        connection.get().write(jar.sha256(), () -> CodeEntry.split(job, jar.sha256(), jar.bytes()));
    }

    /** Returns the store for the data that the job keeps on the disks of the space's hosts. */
    public JobInputStore inputs() {
        return inputs;
    }

    /**
     * Serializes a task.
     *
     * @throws IllegalArgumentException if the task cannot be serialized
     */
    public PackedTask pack(
            Object task, TaskFuture<?> future, CapturedValueStore captured, ToLongFunction<Object> streams) {
        return whileSending(() -> session.packer().pack(task, future.program(), resources(future), captured, streams));
    }

    /** Serializes a step of a resident. */
    public PackedTask packStep(
            Object task, TaskFuture<?> future, CapturedValueStore captured, ResidentCode.Widening widening) {
        ToLongFunction<Object> streams = new GeneratorUse()::streamOfTask;
        return whileSending(() ->
                session.packer().packGraph(task, future.program(), resources(future), captured, streams, widening));
    }

    /** Returns the job's resources and the list of the program's class path. */
    private JobFiles resources(TaskFuture<?> future) {
        return session.placement() == WorkerPlacement.IN_PROCESS
                ? properties -> options.files()
                : program.publish(future.loader(), future.program());
    }

    /** Creates a store for the large values that one task has captured. */
    public CapturedValueStore captured(@Nullable SharedValues shared) {
        return new CapturedValueStore(inputs, large, shared);
    }

    /** Stores a broadcast value for as long as tasks can use it. */
    public <T extends @Nullable Object> Supplier<T> broadcast(T value, Class<?> caller) {
        broadcasts.collectIfDue();
        CapturedValueStore stored = captured(null);
        try {
            Supplier<T> supplier = whileSending(() -> session.packer().broadcast(value, caller, stored));
            broadcasts.add(supplier, stored.blobs(), stored::release);
            return supplier;
        } catch (RuntimeException e) {
            stored.release();
            throw e;
        }
    }

    public BroadcastRegistry broadcasts() {
        return broadcasts;
    }

    /** Stores the factory of a per-process value until the job has finished. */
    public <T extends @Nullable Object> Supplier<T> perProcess(Callable<? extends T> factory) {
        return whileSending(() -> session.packer().<T>perProcess(factory, factories));
    }

    public JobWarnings warnings() {
        return warnings;
    }

    /** Stops renewing the finished job's stored data. The future completes when its values have been deleted. */
    public CompletableFuture<?> close() {
        broadcasts.close();
        factories.release();
        large.close();
        inputs.close();
        return inputs.blobs().deletions();
    }

    private JobSpecEntry jobEntry(PackedTask first) {
        var entry = new JobSpecEntry();
        entry.job = job;
        entry.name = name;
        entry.owner = session.ownerId();
        entry.user = trusted.owner().name();
        entry.sandbox = options.sandbox().toString();
        entry.leaseMillis = options.lease().toMillis();
        JobKey key = trusted.key();
        entry.keyId = key == null ? null : key.id();
        entry.trustedOwners = String.join(",", options.trust().owners());
        entry.trustedWorkersOnly = trusted.isRequired() ? true : null;
        Scheduling scheduling = options.scheduling();
        entry.priority = scheduling.priority();
        if (scheduling.isGranted()) {
            entry.requestOffers(scheduling.needs());
            entry.code = first.code().sha256();
        }
        if (session.placement() == WorkerPlacement.STANDING) { // the program's own workers recognize the key
            entry.attestation = Owner.attest(session.client().credentials(), entry.statement());
        }
        return entry;
    }

    @GuardedBy("sendLock")
    private void createInputList(List<InputEntry> stored) {
        if (!stored.isEmpty()) {
            byte[] list = InputList.encode(stored);
            String hash = ChunkHash.of(list).toString();
            inputList = CodeEntry.split(job, hash, list);
            inputListHash = hash;
        }
    }

    /**
     * Creates the entry of a {@linkplain #prepare prepared} task, without the fields that differ between attempts. A
     * warning is logged if no worker can run the job's first task for a Java version.
     */
    public QueuedTaskEntry entry(PackedTask packed) {
        QueuedTaskEntry entry = QueuedTaskEntry.template(job);
        entry.owner = session.ownerId();
        entry.demand(options.sandbox());
        entry.code = packed.code().sha256();
        entry.inputs = inputListHash;
        entry.task = packed.bytes();
        entry.java = QueuedTaskEntry.OLDEST_JAVA;
        WorkerAvailabilityMonitor monitor = session.workerMonitor();
        if (monitor != null) { // otherwise this process runs the task, and it can run all of its own classes
            int java = Math.max(entry.java, Math.max(packed.java(), uploadedJars.requiredJavaVersion(packed.code())));
            entry.java = java;
            if (!suitsAnyWorker(java) && watchedJava.add(java)) {
                monitor.needed(name, WorkerRequirement.of(options, java, session.ownerId(), trusted));
            }
        }
        return entry;
    }

    private boolean suitsAnyWorker(int java) {
        return java == QueuedTaskEntry.OLDEST_JAVA
                && options.sandbox() == SandboxDemand.PROCESS
                && !options.scheduling().isGranted()
                && !trusted.isRequired();
    }

    /** Runs an operation that serializes the program's values, with the job's serializers and its rule for warnings. */
    private <T> T whileSending(JobWarnings.Operation<T, RuntimeException> operation) {
        ObjectGraph.Replacer outer = ObjectGraph.replaceOnThread(serializers);
        try {
            return warnings.whileSending(operation);
        } finally {
            ObjectGraph.replaceOnThread(outer);
        }
    }
}
