package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.verify.history.ConsumerEvent;
import org.gridspace.verify.history.ConsumerPlan;
import org.gridspace.verify.history.ConsumerPlan.Job;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.HistoryRecorder;
import org.jspecify.annotations.Nullable;

/**
 * Runs one deterministic simulation of programs with real consumers and schedules. An operator writes entries while faults are
 * injected. Then the faults end, and the programs get the time that the plan allows to finish the entries.
 */
public final class ConsumerSimulation {
    private static final long CONNECT_MILLIS = 400;
    private static final long ACKNOWLEDGE_MILLIS = 20;
    /** Limit on events per entry; many times the typical number. */
    private static final long MAX_EVENTS_PER_STEP = 20_000;
    /** Holds all but the large values. With thrice their size added, only other data can keep the space full. */
    private static final long BASE_HEAP_BYTES = 2 << 20;

    private final SimulationSettings settings;
    private final SimulationKernel kernel;
    private final HistoryRecorder recorder;
    private final SimulatedConsensus consensus;
    private final SimulatedCluster cluster;
    private final ConsumerPlan plan;
    private final SimulatedHeap heap;
    private final ConsumerFaults faults;
    private final int programCount;
    private final int brokenPercent;
    private final List<ConsumerEvent.Timed> events = new ArrayList<>();
    private final List<ConsumerProgram> programs = new ArrayList<>();
    private final Set<ConsumerProgram> servingAll = new HashSet<>();
    private final Map<Long, Job> claimed = new HashMap<>();
    private final List<Job> unfinished;
    private final Set<Job> postponed = new HashSet<>();
    private Phase phase = Phase.FAULTS;
    private long deadlineMillis;
    private int scheduledTimes;
    private int runs;

    private enum Phase {
        FAULTS,
        DRAINING,
        /** The entries are finished, and only the schedule is watched. */
        SCHEDULING,
        READING,
        OVER
    }

    /**
     * The result of simulating a seed.
     *
     * @param history the events and the faults as notes, for people
     * @param failure the exception that ended the simulation, or {@code null}
     */
    public record Outcome(
            ConsumerPlan plan,
            List<ConsumerEvent.Timed> events,
            History history,
            @Nullable RuntimeException failure) {}

    private ConsumerSimulation(long seed, SimulationSettings settings, DefectInjectionHooks hooks) {
        this.settings = settings;
        kernel = new SimulationKernel(seed);
        recorder = new HistoryRecorder(kernel::nowMillis);
        consensus = new SimulatedConsensus(kernel, recorder, hooks);
        cluster = new SimulatedCluster(kernel, recorder, consensus, EngineLimits.DEFAULT, settings.replicas());
        boolean hasLargeValues = seed % 3 == 2;
        plan = ConsumerPlanner.draw(kernel, settings.steps(), hasLargeValues);
        if (hasLargeValues && kernel.percent(60)) {
            cluster.hosts().forEach(SimulatedHost::keepValuesOnDisk);
        }
        heap = new SimulatedHeap(
                kernel, hasLargeValues ? BASE_HEAP_BYTES + 3 * plan.bytes() : SimulatedHeap.AMPLE_BYTES);
        unfinished = new ArrayList<>(plan.jobs());
        boolean isCalm = kernel.percent(20); // the rules for broken consumers apply only between other faults
        brokenPercent = kernel.randomShare(isCalm ? 100 : 25, 30);
        faults = new ConsumerFaults(this, heap);
        if (isCalm) {
            faults.stop();
        }
        programCount = 1 + kernel.below(settings.clients());
    }

    /** Simulates one seed. If an exception occurs, the outcome contains it together with the events up to that point. */
    public static Outcome run(long seed, SimulationSettings settings, DefectInjectionHooks hooks) {
        var simulation = new ConsumerSimulation(seed, settings, hooks);
        RuntimeException failure = Simulation.failureOf(simulation::simulate);
        var events = List.copyOf(simulation.events);
        History history = simulation.recorder.history();
        RuntimeException atEnd = Simulation.failureOf(simulation.cluster::end);
        return new Outcome(simulation.plan, events, history, failure == null ? atEnd : failure);
    }

    private void simulate() {
        note(plan.jobs().size() + " entries in " + plan.queues() + ", sessions of " + plan.leaseMillis() + " ms");
        var observer = new ClaimObserver(plan, this::programOf, this::record);
        consensus.onCommit(slot -> {
            observer.apply(slot);
            cluster.hosts().stream()
                    .filter(host -> host.isUp()
                            && consensus.isLedBy(host.log())
                            && host.service().isOpen())
                    .forEach(leader -> heap.requireRoom(leader.number()));
        });
        cluster.start();
        cluster.hosts().get(0).log().replica().raiseLevel(FeatureLevel.NEWEST);
        kernel.inMillis(100, new ConsumerOperator(this)::start);
        kernel.runUntil(() -> {
            if (kernel.events() > MAX_EVENTS_PER_STEP * (settings.steps() + 100L)) {
                throw new IllegalStateException("the programs did not finish within the simulation's limit of events");
            }
            return phase == Phase.OVER;
        });
    }

    private int programOf(long secret) {
        return programs.stream()
                .filter(program -> program.machine().hasDrawn(secret))
                .mapToInt(ConsumerProgram::number)
                .findFirst()
                .orElse(0);
    }

    // The course of the simulation, which the operator drives

    /** Starts the programs and the faults, and returns for about how long the operator is to write. */
    long startPrograms() {
        for (int i = 0; i < programCount; i++) {
            startProgram(i == 0);
        }
        faults.start();
        return kernel.between(2_000, 60_000);
    }

    boolean hasFaults() {
        return phase == Phase.FAULTS;
    }

    /** Moves on to the next phase if its time has come, and returns whether the results can be read. */
    boolean isDone() {
        boolean isLate = kernel.nowMillis() > deadlineMillis;
        if (phase == Phase.FAULTS && faults.areOver()) {
            enter(Phase.DRAINING, plan.allowedMillis(unfinished));
            runningPrograms().stream().filter(ConsumerProgram::isBroken).forEach(this::deploy);
            record(new ConsumerEvent.Healed());
        } else if (phase == Phase.DRAINING && (unfinished.isEmpty() || isLate)) {
            enter(Phase.SCHEDULING, plan.allowedMillis(List.of()));
            scheduledTimes = 0;
            record(new ConsumerEvent.Drained());
        } else if (phase == Phase.SCHEDULING && (plan.scheduleMillis() == 0 || scheduledTimes >= 2 || isLate)) {
            enter(Phase.READING, 0);
            runningPrograms().forEach(this::exit);
            return false; // their last commands may be on their way
        }
        return phase == Phase.READING;
    }

    private void enter(Phase next, long millis) {
        phase = next;
        deadlineMillis = kernel.nowMillis() + millis;
    }

    void finish() {
        phase = Phase.OVER;
    }

    // Programs

    private void startProgram(boolean servesAll) {
        if (phase != Phase.READING) {
            boolean isBroken =
                    hasFaults() && brokenPercent > 0 && (programs.size() == 1 || kernel.percent(brokenPercent));
            var program = new ConsumerProgram(this, programs.size() + 1, servesAll, isBroken);
            note("program " + program.number() + " starts" + (program.isBroken() ? ", and is broken" : ""));
            programs.add(program);
            if (servesAll) {
                servingAll.add(program);
            }
            program.start();
        }
    }

    List<ConsumerProgram> runningPrograms() {
        return programs.stream().filter(program -> !program.machine().isDead()).toList();
    }

    /** Makes a program stop in order. It is then replaced. */
    void deploy(ConsumerProgram program) {
        note("program " + program.number() + " is told to stop");
        program.stop();
    }

    /** Ends a program's process at once, and starts another in its place after a delay. */
    void exit(ConsumerProgram program) {
        if (!program.machine().isDead()) {
            record(new ConsumerEvent.Exited(program.number()));
            program.machine().kill();
            kernel.inMillis(
                    kernel.between(1, ConsumerPlan.RESTART_MILLIS), () -> startProgram(servingAll.contains(program)));
        }
    }

    SimulatedMachine newMachine(String name) {
        var config = new ClientConfig(plan.leaseMillis(), plan.leaseMillis() / 3, CONNECT_MILLIS, ACKNOWLEDGE_MILLIS);
        var machine = new SimulatedMachine(kernel, cluster, config, consensus.hooks());
        machine.onWarning(text -> note(name + ": " + text.lines().findFirst().orElse("")));
        return machine;
    }

    /** Ends the simulation if an entry has not arrived as it was written. An exception in a handler would only fail its attempt. */
    void requireIntact(Job job, Object arrived, Object written) {
        if (!arrived.equals(written)) {
            kernel.inMillis(0, () -> {
                throw new IllegalStateException(job + " or its result has arrived with other fields than it had");
            });
        }
    }

    int nextRun() {
        return ++runs;
    }

    boolean isFirstPostponement(Job job) {
        return postponed.add(job);
    }

    void record(ConsumerEvent event) {
        events.add(new ConsumerEvent.Timed(kernel.nowMillis(), event));
        note(event.toString());
        if (event instanceof ConsumerEvent.Claimed claim) {
            claimed.put(claim.claim(), claim.job());
        } else if (event instanceof ConsumerEvent.Ended end && end.ending() == ConsumerEvent.Ending.COMMITTED) {
            unfinished.remove(Objects.requireNonNull(claimed.get(end.claim())));
        } else if (event instanceof ConsumerEvent.Buried buried) {
            unfinished.remove(buried.job());
        } else if (event instanceof ConsumerEvent.Scheduled) {
            scheduledTimes++;
        }
    }

    void note(String text) {
        recorder.note(text);
    }

    SimulationKernel kernel() {
        return kernel;
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    ConsumerFaults faults() {
        return faults;
    }

    ConsumerPlan plan() {
        return plan;
    }
}
