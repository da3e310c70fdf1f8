package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.verify.history.BrokenSession;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.HistoryRecorder;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Runs one deterministic simulation from a random seed and records the history of its operations. Clients use a space
 * while faults are injected into its log, network and clocks. Then all faults heal, the sessions expire, and a final
 * client takes the remaining entries.
 */
public final class Simulation implements SimulationContext {
    private static final long SESSION_LEASE_MILLIS = 2_000;
    /** Session lease for seeds with outages. It must be long compared with the client library's retry delays. */
    private static final long LONG_LEASE_MILLIS = 10_000;
    /** Limit on simulated time per step. */
    private static final long MAX_MILLIS_PER_STEP = 3_000;
    /** Limit on events per step; several hundred times the typical number. */
    private static final long MAX_EVENTS_PER_STEP = 10_000;
    /** Percentage of seeds with an unsynced log, which loses its end when all machines fail. */
    private static final int LOSSY_LOG_PERCENT = 15;

    /** Percentage of seeds in which the clients share a heap. */
    private static final int SHARED_HEAP_PERCENT = 20;

    /** Percentage of seeds with a garbage-collected heap. These seeds have no shared heap. */
    private static final int GC_HEAP_PERCENT = 12;

    /**
     * Start of the range of random values that select a garbage-collected heap. No recorded regression seed for another
     * defect falls into this range.
     */
    private static final int GC_HEAP_FROM = 71;

    /** Percentage of seeds with claims. These seeds have no heap. */
    private static final int CLAIMS_PERCENT = 14;

    /** Like {@link #GC_HEAP_FROM}, for claims. */
    private static final int CLAIMS_FROM = 27;

    /** Percentage of the seeds with claims or large values in which the space certainly supports them from the start. */
    private static final int EARLY_UPGRADE_PERCENT = 70;

    /** Percentage of seeds with large values on the hosts' disks. They combine with all other kinds of seeds. */
    private static final int LARGE_VALUES_PERCENT = 35;

    /** Selects these seeds such that none is a recorded regression seed, or the known seed of another kind of mutant. */
    private static final long LARGE_VALUES_SALT = 146_931;

    private static final long QUIET_LEASES = 4;

    private static final long CONNECT_MILLIS = 400;
    private static final long ACKNOWLEDGE_MILLIS = 20;

    private final SimulationKernel kernel;
    private final long leaseMillis;
    private final ClientConfig times;
    private final HistoryRecorder recorder;
    private final SimulationSettings settings;
    private final SimulationCounters counters;
    private final WorkloadProfile profile;
    private final boolean usesGcHeap;
    private final GcWorkloadState gcState;
    private final SimulatedConsensus consensus;
    private final SimulatedCluster cluster;
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final Set<Long> orphans = new TreeSet<>();
    private final FaultInjector faults;
    private final boolean losesTail;
    private int lastClient;
    private boolean healed;
    private boolean over;

    Simulation(long seed, SimulationSettings settings, DefectInjectionHooks hooks) {
        this.settings = settings;
        kernel = new SimulationKernel(seed);
        recorder = new HistoryRecorder(kernel::nowMillis);
        boolean largeValues = usesLargeValues(seed);
        counters = new SimulationCounters(settings.steps(), largeValues ? SimulatedEntry.FIRST_WITH_TEXT : 1);
        losesTail = kernel.percent(LOSSY_LOG_PERCENT);
        profile =
                new WorkloadProfile(kernel, counters, losesTail, sharedHeapShare(seed), usesClaims(seed), largeValues);
        usesGcHeap = !losesTail && usesGcHeap(seed);
        gcState = new GcWorkloadState(kernel, usesGcHeap ? 2 * settings.steps() : 0);
        leaseMillis = profile.hasOutages() ? LONG_LEASE_MILLIS : SESSION_LEASE_MILLIS;
        times = new ClientConfig(leaseMillis, leaseMillis / 3, CONNECT_MILLIS, ACKNOWLEDGE_MILLIS);
        consensus = new SimulatedConsensus(kernel, recorder, hooks);
        cluster = new SimulatedCluster(kernel, recorder, consensus, profile.limits(), settings.replicas());
        faults = new FaultInjector(this, cluster, losesTail, leaseMillis);
    }

    /**
     * Returns the percentage of client activities that use the shared heap. It comes from a separate random generator,
     * so that it does not affect the histories of seeds without a shared heap.
     */
    static int sharedHeapShare(long seed) {
        var chance = new SplittableRandom(seed);
        return chance.nextInt(100) < SHARED_HEAP_PERCENT ? 10 + chance.nextInt(60) : 0;
    }

    /**
     * Returns whether the clients also use a garbage-collected heap, provided that the log cannot lose its end. This
     * also comes from a separate random generator, and is never true for a seed with a shared heap.
     */
    static boolean usesGcHeap(long seed) {
        int dice = new SplittableRandom(seed).nextInt(100);
        return dice >= GC_HEAP_FROM && dice < GC_HEAP_FROM + GC_HEAP_PERCENT;
    }

    /** Returns whether the clients also claim entries, provided that the log cannot lose its end. */
    static boolean usesClaims(long seed) {
        int dice = new SplittableRandom(seed).nextInt(100);
        return dice >= CLAIMS_FROM && dice < CLAIMS_FROM + CLAIMS_PERCENT;
    }

    /** Returns whether the entries have large values, which the hosts keep on their disks. */
    static boolean usesLargeValues(long seed) {
        return new SplittableRandom(seed + LARGE_VALUES_SALT).nextInt(100) < LARGE_VALUES_PERCENT;
    }

    /**
     * Simulates one seed. If an exception occurs, the outcome contains it together with the history up to that point.
     */
    public static Outcome run(long seed, SimulationSettings settings, DefectInjectionHooks hooks) {
        var simulation = new Simulation(seed, settings, hooks);
        @Nullable RuntimeException failure = failureOf(simulation::simulate);
        @Nullable RuntimeException atEnd = failureOf(simulation.cluster::end);
        return new Outcome(simulation.recorder.history(), failure == null ? atEnd : failure);
    }

    static @Nullable RuntimeException failureOf(Runnable task) {
        try {
            task.run();
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    /**
     * The result of simulating a seed.
     *
     * @param history the operations of the clients and their results
     * @param failure the exception that ended the simulation, or {@code null}
     */
    public record Outcome(History history, @Nullable RuntimeException failure) {}

    private void simulate() {
        if (profile.hasLargeValues()) {
            cluster.hosts().forEach(SimulatedHost::keepValuesOnDisk);
        }
        cluster.start();
        // Otherwise the space reaches the newest feature level only in a later term, or never.
        if (usesGcHeap || (profile.claims() || profile.hasLargeValues()) && kernel.percent(EARLY_UPGRADE_PERCENT)) {
            cluster.hosts().get(0).log().replica().raiseLevel(FeatureLevel.NEWEST);
        }
        for (int i = 0; i < settings.clients(); i++) {
            newClient();
        }
        faults.start();
        kernel.runUntil(this::isOver);
    }

    /** Returns whether the simulation has finished. Called before each event. */
    private boolean isOver() {
        long steps = settings.steps() + 100L;
        long maxMillis = MAX_MILLIS_PER_STEP * steps
                + (usesGcHeap ? GcWorkloadState.WORK_MILLIS + FinalGcScenario.MAX_DURATION_MILLIS : 0);
        if (kernel.nowMillis() > maxMillis || kernel.events() > MAX_EVENTS_PER_STEP * steps) {
            throw new IllegalStateException(
                    "the clients made no progress within the simulation's time and event limits");
        }
        if (!healed && isWorkDone()) {
            heal();
        }
        return over;
    }

    private boolean isWorkDone() {
        return !isWorkLeft() && clients.stream().allMatch(SimulatedClient::isFinished);
    }

    private boolean isWorkLeft() {
        return counters.stepsLeft() > 0 || gcState.hasWork();
    }

    private void newClient() {
        var client = new SimulatedClient(this, ++lastClient, kernel.percent(60) ? 1 : 1 + kernel.below(3));
        clients.add(client);
        client.start();
    }

    /** Returns the clients that are alive, not suspended and not finished. */
    List<SimulatedClient> activeClients() {
        return clients.stream()
                .filter(client -> !client.isDead() && !client.machine().isSuspended() && !client.isFinished())
                .toList();
    }

    /** Kills a client and, if work remains, starts a replacement after a delay. */
    void kill(SimulatedClient client) {
        client.kill();
        if (isWorkLeft()) {
            kernel.inMillis(kernel.between(1, 500), this::newClient);
        }
    }

    private void heal() {
        healed = true;
        faults.stop();
        recorder.note("all faults are healed");
        kernel.inMillis(QUIET_LEASES * leaseMillis + 25_000, this::runFinalScenarios);
    }

    private void runFinalScenarios() {
        orphans.forEach(session ->
                recorder.broken(new BrokenSession(session, kernel.nowMillis(), "the client died or lost the session")));
        recorder.markQuiet();
        cluster.hosts().forEach(SimulatedHost::requireSameState);
        if (profile.shares()) {
            new MonitorEdgeCases(
                            this,
                            () -> new SimulatedClient(this, ++lastClient, 1),
                            leaseMillis,
                            this::takeRemainingEntries)
                    .start();
        } else if (gcState.hasCreatedNodes()) {
            new FinalGcScenario(this, () -> new SimulatedClient(this, ++lastClient, 0), this::takeRemainingEntries)
                    .start();
        } else {
            takeRemainingEntries();
        }
    }

    private void takeRemainingEntries() {
        recorder.note("a final client takes the remaining entries");
        var sweeper = new SimulatedClient(this, 0, 0);
        sweeper.start(() -> {
            for (int key = 0; key < profile.keys(); key++) {
                sweep(sweeper, new RecordedRequest.Match(true, false, List.of(key), 1, 0, 0));
            }
            if (profile.shares()) {
                new SharedObjectWorkload(new ClientWorkloadLoop(sweeper, this), sweeper, this).readAll();
            }
            if (profile.claims()) {
                SimulatedConsumer.workload(sweeper, this).finish();
                SimulatedConsumer.queues(sweeper, this).finish();
            }
            over = true;
        });
    }

    private static void sweep(SimulatedClient sweeper, RecordedRequest.Match take) {
        var face = new JavaSpaceApi(sweeper.space(), null);
        OperationResult result;
        do {
            result = sweeper.execute(take, () -> {
                List<Long> found = face.match(take);
                return found.isEmpty() ? new OperationResult.Nothing() : new OperationResult.Found(found);
            });
        } while (result instanceof OperationResult.Found);
        if (!(result instanceof OperationResult.Nothing)) {
            throw new IllegalStateException("a take failed although all simulated faults had ended: " + result);
        }
    }

    // Context for the clients

    @Override
    public SimulationKernel kernel() {
        return kernel;
    }

    @Override
    public HistoryRecorder recorder() {
        return recorder;
    }

    @Override
    public SimulationCounters counters() {
        return counters;
    }

    @Override
    public WorkloadProfile profile() {
        return profile;
    }

    @Override
    public GcWorkloadState gcState() {
        return gcState;
    }

    @Override
    public SimulatedMachine newMachine() {
        return new SimulatedMachine(kernel, cluster, times, consensus.hooks());
    }

    @Override
    public RemoteSpace spaceFor(SimulatedMachine machine) {
        return cluster.spaceFor(machine);
    }

    @Override
    public void orphaned(long session) {
        orphans.add(session);
    }

    @Override
    public void closedGracefully(long session) {
        if (!losesTail) { // With a log that can lose its end, even a graceful close may be undone.
            orphans.remove(session);
        }
    }

    @Override
    public long unsettledMillis() {
        return faults.outage().remainingMillis();
    }

    @Override
    public void answered(SimulatedClient client, long askedMillis, RecordedRequest question, OperationResult answer) {
        faults.outage().answered(client, askedMillis, question, answer);
    }
}
