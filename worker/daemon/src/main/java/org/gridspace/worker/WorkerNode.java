package org.gridspace.worker;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClients;
import org.gridspace.common.MachineName;
import org.gridspace.common.QuantityFormat;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.disk.ControlGroup;
import org.gridspace.disk.UserFolder;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.Share;
import org.gridspace.job.TaskQueues;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ServiceIds;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.idle.IdleMonitor;
import org.gridspace.worker.idle.RunConditions;
import org.gridspace.worker.input.TransferStats;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.job.WorkerLimits;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.peer.ChunkExchange;
import org.gridspace.worker.result.CrashJournal;
import org.gridspace.worker.runner.JobProcessPool;
import org.gridspace.worker.runner.TaskRunnerProvider;
import org.gridspace.worker.sandbox.OwnerAllowance;
import org.gridspace.worker.sandbox.ProcessPriority;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxConfig;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.sandbox.TaskRunner;
import org.gridspace.worker.slot.FaultHandler;
import org.gridspace.worker.slot.WorkerHealth;
import org.gridspace.worker.take.SpaceFeeds;
import org.gridspace.worker.take.TrackerPresence;
import org.gridspace.worker.take.WantedSpaces;
import org.gridspace.worker.take.WorkerPresence;
import org.jspecify.annotations.Nullable;

/**
 * A running worker that is registered with its trackers and takes tasks from the spaces that want it. Thread-safe.
 *
 * <p>A graceful shutdown returns all leased tasks to their spaces. If the worker is killed, its task leases expire
 * after {@link WorkerConfig#hold} and other workers run the tasks.
 */
public final class WorkerNode implements AutoCloseable {
    private static final Logger LOG = System.getLogger(WorkerNode.class.getName());

    /**
     * System property that names the directory with the host machine's {@code proc}, {@code dev}, {@code run} and
     * {@code sys}, for a worker in a container.
     */
    private static final String MACHINE = "gridspace.machine";

    private final UUID id;
    private final String machine = MachineName.read();
    private final WorkerConfig config;
    private final TaskRuntime sandbox;
    private final TaskAdmissionPolicy admission;
    private final TaskJdk usual;
    private final List<AlternateJdk> later;
    private final TaskRunnerProvider processPool;
    private final WorkerCore core;
    private final WorkerHealth health;
    private final LedgerPersister ledgerPersister;
    private final Map<String, String> has;
    private final @Nullable IdleMonitor watch;
    private final WorkerPresence presence;
    private final Supplier<CompletableFuture<?>> onExit = this::stopAtExit;
    private final LoadSampler machineLoad = new LoadSampler(ControlGroup.own(), System.nanoTime());
    private final Object spacesLock = new Object();

    @GuardedBy("spacesLock")
    private WantedSpaces wanted = WantedSpaces.NONE;

    private volatile WantedSpaces.@Nullable Space home;
    private volatile WorkerStatus status;
    private volatile SpaceFeeds.Load load = new SpaceFeeds.Load(false, Set.of());
    private volatile String suspensionReason = "";
    private volatile String nodeAttribute = "";

    @GuardedBy("this")
    private String busyReason;

    @GuardedBy("this")
    private boolean isPaused;

    @GuardedBy("this")
    private boolean closed;

    private WorkerNode(
            WorkerConfig config,
            SandboxProfile profile,
            TaskRuntime sandbox,
            @Nullable IdleMonitor watch,
            Function<MemberInfo, WorkerPresence> join) {
        id = newId(config.network().identity().credentials());
        this.watch = watch;
        this.busyReason = watch == null ? "" : "the machine has not been checked for activity yet";
        this.config = config;
        this.sandbox = sandbox;
        admission = TaskAdmissionPolicy.at(sandbox.level(), sandbox.containsUntrusted(), sandbox.missing(), config);
        if (admission.acceptsUntrusted() && sandbox.level() == SandboxLevel.PROCESS) {
            LOG.log(
                    Level.WARNING,
                    "--sandbox process runs the tasks of all users without isolation and does not enforce the policy:"
                            + " every task can read and change this user's files and use the network."
                            + " Remove the option unless you trust everyone who can submit jobs");
        }
        TaskQueue taskQueue = WorkerCore.taskQueue(config.slots(), sandbox.maxProcesses(), true);
        ExecutorService answers = WorkerCore.newBlockingExecutor();
        processPool = sandbox.runners(config, taskQueue::runLimit, answers);
        ledgerPersister = new LedgerPersister(config);
        var allowance = new OwnerAllowance(profile, config.memory(), config.slots());
        has = Map.of(
                JobNeeds.PROGRAM_MEMORY,
                allowance.maxProgramMemory() == 0 ? "" : String.valueOf(allowance.maxProgramMemory()),
                "slots",
                String.valueOf(config.slots()),
                JobNeeds.MEMORY,
                String.valueOf(profile.limit(Resource.MEMORY)),
                JobNeeds.OWNERS_MEMORY,
                String.valueOf(allowance.maxHeap()),
                JobNeeds.LABELS,
                String.join(",", config.lending().labels()),
                Owner.ATTRIBUTE,
                Owner.of(config.network().identity().credentials(), admission.owner())
                        .told());
        Path records = config.alone() ? UserFolder.cache() : OwnerSecret.stateFolder(config.secret());
        var journal = new CrashJournal(
                records.resolve("running"),
                CrashJournal.currentBoot(),
                id.toString(),
                System.getProperty("gridspace.launch.allocation"));
        FaultHandler faults = FaultHandler.create(id.toString(), taskQueue, journal, this::announce);
        health = faults.health();
        core = new WorkerCore(
                new WorkerCore.Identity(id.toString(), has, config.leasePolicy(profile), ledgerPersister.ledger()),
                taskQueue,
                processPool,
                faults,
                answers);
        usual = sandbox.defaultJdk(admission);
        later = sandbox.alternateJdks(config, this::announce);
        status = newStatus();
        presence = join.apply(info());
    }

    /** Returns a new worker ID. In a secured grid, no other member can register it with a tracker in this one's place. */
    private static UUID newId(@Nullable MemberCredentials keys) {

        return keys == null ? UUID.randomUUID() : ServiceIds.newId(keys.member());
    }

    /**
     * Starts a worker and returns when it is ready for tasks, whether or not a tracker has responded yet.
     *
     * @throws PolicyProblem if the policy file is invalid or cannot be enforced
     * @throws org.gridspace.worker.sandbox.SandboxUnavailableException if the required sandbox level is not available on this
     *     machine
     * @throws IOException if no sandbox process can be started
     */
    public static WorkerNode start(WorkerConfig config) throws PolicyProblem, IOException {
        return start(config, false);
    }

    /**
     * Like {@link #start(WorkerConfig)}, but the worker starts {@linkplain #pause paused} if {@code isPaused} is true.
     */
    public static WorkerNode start(WorkerConfig config, boolean isPaused) throws PolicyProblem, IOException {
        var peers = new ChunkExchange(config.network(), config.lending().uploads());
        return start(
                config,
                isPaused,
                config.alone() ? null : peers,
                !config.alone(),
                worker -> new TrackerPresence(config.network(), worker));
    }

    /** Starts a worker that joins its grid through {@code join}, which receives the worker's first description. */
    static WorkerNode start(
            WorkerConfig config,
            boolean isPaused,
            @Nullable ChunkExchange peers,
            boolean keepsInputs,
            Function<MemberInfo, WorkerPresence> join)
            throws PolicyProblem, IOException {
        SandboxProfile profile = config.profile();
        RunConditions conditions = config.lending().conditions();
        IdleMonitor watch =
                conditions.isAlways() ? null : new IdleMonitor(conditions, Path.of(System.getProperty(MACHINE, "/")));
        MemberCredentials keys = config.network().identity().credentials();
        Sandbox sandbox = Sandbox.open(
                profile,
                new SandboxConfig(
                        config.policy(),
                        config.sandbox(),
                        config.slots(),
                        config.slots() + WorkerLimits.MAX_EXTRA_TASKS + JobProcessPool.SPARE,
                        config.memory(),
                        conditions.isIdleOnly() ? ProcessPriority.LOWEST : ProcessPriority.USUAL,
                        keepsInputs,
                        keys == null || !keys.member().isLender()));
        WorkerNode node;
        try {
            config.requireEnforced(profile, sandbox);
            node = new WorkerNode(
                    limitSlotsToMemory(config, sandbox), profile, new SandboxRuntime(sandbox, peers), watch, join);
        } catch (PolicyProblem | RuntimeException e) {
            sandbox.close();
            throw e;
        }
        node.pause(isPaused);
        node.begin();
        node.core.sampleLoad(node.machineLoad, node::announce);
        return node;
    }

    /**
     * Starts a worker for the scale benchmark. It differs from other workers only in having no sandbox and reporting no load.
     *
     * @param runners creates a runner for one task of the named owner; the runner must not load the task
     */
    public static WorkerNode simulate(WorkerConfig config, Function<String, TaskRunner> runners) throws PolicyProblem {
        var node = new WorkerNode(
                config,
                config.profile(),
                new SimulatedRuntime(runners),
                null,
                worker -> new TrackerPresence(config.network(), worker));
        node.begin();
        return node;
    }

    /** Reduces the number of slots to the number of sandbox processes that fit into the memory limit. */
    private static WorkerConfig limitSlotsToMemory(WorkerConfig config, Sandbox sandbox) {
        if (config.slots() <= sandbox.maxProcesses()) {
            return config;
        }
        LOG.log(
                Level.WARNING,
                "Running " + sandbox.maxProcesses() + " slots instead of " + config.slots()
                        + ": under this policy each sandbox process can use " + (sandbox.processBytes() >> 20)
                        + " MiB of memory, and the limit for all of them is " + (config.memory() >> 20)
                        + " MiB (--memory)");
        return config.withSlots(sandbox.maxProcesses());
    }

    private void begin() {
        if (watch != null) {
            watch.start(this::onIdleStateChanged);
        }
        if (!config.alone()) {
            core.onUsage(this::usageRecorded, this::announce);
        }
        core.begin();
        SpaceClients.addExitAction(onExit);
        if (admission.template().isPresent()) {
            presence.onSpaces(status, this::serve);
            core.onLoad(this::report);
        }
        LOG.log(
                Level.INFO,
                "Worker " + id + " started with " + QuantityFormat.count(config.slots(), "slot") + ", "
                        + sandbox.describe());
    }

    private void usageRecorded() {
        ledgerPersister.changed();
        updateStatus();
    }

    /** Returns the tasks and writes their last timings before the exiting JVM closes its connections. */
    private CompletableFuture<?> stopAtExit() {
        core.stop();
        return CompletableFuture.completedFuture(null);
    }

    /** Returns the registration attribute that lists the Java versions available to tasks, oldest first. */
    private String javas() {
        return OfferedJava.told(Stream.concat(Stream.of(usual), later.stream())
                .flatMap(java -> java.offer().stream())
                .toList());
    }

    /** @param why the reason why the machine is not free, or an empty string if tasks may run */
    private synchronized void onIdleStateChanged(String why) {
        busyReason = why;
        updateSuspension();
        LedgerPersister.LOG.log(
                Level.INFO,
                suspensionReason.isEmpty()
                        ? "Accepting tasks: the machine is free"
                        : "Not accepting tasks: " + suspensionReason);
    }

    /**
     * Pauses or resumes the worker, without blocking. A paused worker returns all tasks, stops all sandbox processes
     * and accepts no tasks. A resumed worker accepts tasks as its lending terms allow.
     */
    public synchronized void pause(boolean is) {
        if (!closed) {
            isPaused = is;
            sandbox.keepSpares(!is);
            updateSuspension();
        }
    }

    /** Lets the running tasks finish, and accepts no further ones. Does not block. */
    public void retire() {
        core.retire();
    }

    @GuardedBy("this")
    private void updateSuspension() {
        String why = isPaused ? "it is paused" : busyReason;
        if (!why.equals(suspensionReason)) {
            suspensionReason = why;
            core.suspend(!why.isEmpty());
            processPool.suspendUploads(!why.isEmpty());
            announce();
        }
    }

    /** Returns the reason why the worker accepts no tasks, or an empty string if it accepts tasks. */
    public String suspensionReason() {
        String why = suspensionReason;
        return why.isEmpty() ? health.generalFault() : why;
    }

    /** Returns the reasons why the worker has recently given back the tasks of particular jobs, one line for each job. */
    public List<String> problems() {
        return health.jobFaults();
    }

    /** Returns whether the worker runs tasks of all users, not only those of its own user. */
    public boolean acceptsUntrusted() {
        return admission.acceptsUntrusted();
    }

    /** Returns the number of tasks that the worker runs at a time. */
    public int slots() {
        return config.slots();
    }

    private synchronized void announce() {
        if (!closed) {
            presence.announce(info());
            updateStatus();
        }
    }

    private synchronized void updateStatus() {
        status = newStatus();
        report(load);
    }

    private void report(SpaceFeeds.Load now) {
        load = now;
        presence.report(status.withLoad(now.isBusy(), now.idleSpaces()));
    }

    @GuardedBy("this")
    private WorkerStatus newStatus() {
        WantedSpaces.Space homeSpace = home;
        Map<String, Integer> weights = ledgerPersister.ledger().effectiveWeights(System.currentTimeMillis());
        return new WorkerStatus(
                id, info().attributes(), weights, homeSpace == null ? null : homeSpace.id(), false, Set.of());
    }

    @GuardedBy("this")
    private MemberInfo info() {
        var attributes = new HashMap<>(has);
        attributes.put(Share.ATTRIBUTE, ledgerPersister.sharesAttribute());
        String resting = suspensionReason();
        attributes.put(JobNeeds.RESTING, resting);
        attributes.put(JobNeeds.RESTING_CAUSE, resting.isEmpty() ? "" : suspensionCause());
        attributes.put(JobNeeds.DECLINES, health.declinedJobs());
        attributes.put(JobNeeds.LOAD, machineLoad.attribute());
        attributes.put(JobNeeds.NODE, nodeAttribute);
        attributes.values().removeIf(String::isEmpty);
        attributes.put("sandbox", sandbox.level().toString());
        attributes.put("accepts", admission.acceptsUntrusted() ? "all" : "own");
        attributes.put(
                MachineSharingSettings.UPLOAD_ATTRIBUTE,
                config.lending().uploads().upload().toString());
        attributes.put("owner", admission.owner());
        attributes.put(TaskQueues.ATTRIBUTE, TaskQueues.VERSION);
        attributes.put("missing", String.join("; ", sandbox.missing()));
        attributes.put(OfferedJava.ATTRIBUTE, javas());
        attributes.put(MemberInfo.MACHINE, machine);
        attributes.put("pid", String.valueOf(ProcessHandle.current().pid()));
        return new MemberInfo(
                MemberInfo.WORKER, "worker-" + ProcessHandle.current().pid(), id, address(), attributes);
    }

    @GuardedBy("this")
    private String suspensionCause() {
        return isPaused ? JobNeeds.BY_OWNER : suspensionReason.isEmpty() ? JobNeeds.FAULT : JobNeeds.NOT_FREE;
    }

    /** Returns the worker's ID, as shown in {@code /peers} and in results. */
    public String id() {
        return id.toString();
    }

    /** Returns the worker's address in the form {@code host:pid}. */
    public String address() {
        return HostPort.text(
                config.network().advertisedHost(), ProcessHandle.current().pid());
    }

    /** Returns the sandbox level at which tasks run. */
    public SandboxLevel sandboxLevel() {
        return sandbox.level();
    }

    /**
     * Returns what is missing for a higher sandbox level, one line per item. The list is empty at the highest level.
     */
    public List<String> missing() {
        return sandbox.missing();
    }

    /** Sets an action that runs whenever a task fails because it cannot find a file. */
    void onMissingFile(Runnable action) {
        sandbox.onMissingFile(action);
    }

    /** Waits for the first registration with a tracker. */
    public boolean awaitRegistered(Duration timeout) throws InterruptedException {
        return presence.awaitRegistered(timeout);
    }

    /** Returns the worker's statistics. */
    public WorkerStats stats() {
        return core.stats(processPool.size());
    }

    /** Returns how much code and data the worker has downloaded and uploaded. */
    public TransferStats transfers() {
        return processPool.transfers();
    }

    /**
     * Returns the total time that the slots have spent in each phase of the finished attempts: {@code start},
     * {@code fetch}, {@code run} and {@code upload}.
     */
    public Map<String, Duration> phaseTimes() {
        return core.phaseTimes();
    }

    /** Announces that this worker replaces all earlier workers of the node with the given home. Returns this worker. */
    public WorkerNode inNode(Path nodeHome) {
        int key = nodeHome.toAbsolutePath().hashCode();
        try { // containers that share a host name may have different homes at the same path
            key = Objects.hash(
                    key,
                    Files.readAttributes(nodeHome, BasicFileAttributes.class).fileKey());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot examine the node's home; its path alone identifies the node", e);
        }
        nodeAttribute = key + " " + System.currentTimeMillis();
        announce();
        return this;
    }

    /**
     * Serves the space of the worker's own node at all times, with or without demand and trackers. Does not block.
     *
     * @param space the address of that space, or null if the node has none
     */
    public void stayWith(@Nullable SpaceAddress space) {
        WantedSpaces.Space before = home;
        if (!Objects.equals(space, before == null ? null : before.proxy().address())
                && admission.template().isPresent()) {
            Identity identity = config.network().identity();
            home = space == null
                    ? null
                    : new WantedSpaces.Space(new RemoteSpace(space, null, identity), Instant.now(), true);
            updateStatus();
            synchronized (spacesLock) {
                serve(wanted);
            }
        }
    }

    private void serve(WantedSpaces others) {
        synchronized (spacesLock) {
            wanted = others;
            core.serve(
                    others.with(home),
                    Stream.concat(Stream.of(usual), later.stream()).toList());
        }
    }

    /** Returns all tasks, stops the sandbox processes and leaves the grid, within 5 seconds. Idempotent. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        if (watch != null) {
            watch.close();
        }
        core.stop();
        SpaceClients.removeExitAction(onExit);
        presence.close();
        core.close();
        ledgerPersister.close();
        later.forEach(AlternateJdk::close);
        sandbox.close();
    }
}
