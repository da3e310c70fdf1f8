package org.gridspace.verify.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.log.CommandLog;

/** One replica's view of the simulated command log, for the lifetime of its host process. */
final class SimulatedLog implements CommandLog {
    private static final int COMMIT_MICROS = 400;
    private static final int APPLY_MICROS = 300;
    private static final int READ_MICROS = 2_000;

    private final SimulationKernel kernel;
    private final SimulatedConsensus consensus;
    private final Replica replica;
    private final SimulatedHost host;
    /** Commands that are submitted but not committed, in submission order. */
    private final Deque<SimulatedLogEntry> uncommitted = new ArrayDeque<>();

    private final Map<SimulatedLogEntry, Receiver> receivers = new IdentityHashMap<>();
    private final List<PendingConfirmation> confirmations = new ArrayList<>();
    private long nextCommitNanos;
    private int applied;
    private boolean applying;
    private boolean leads;
    private boolean closed;
    private boolean isolated;
    private boolean hasLed;

    /** The time from the commit of the latest command until this replica has applied it as a follower. */
    private long lagMillis;

    /** A task to run once the given number of commands has been applied. */
    private record PendingConfirmation(int applied, Runnable task) {}

    SimulatedLog(SimulationKernel kernel, SimulatedConsensus consensus, SimulatedHost host, Replica replica) {
        this.kernel = kernel;
        this.consensus = consensus;
        this.host = host;
        this.replica = replica;
    }

    @Override
    public void start() {
        consensus.started(this);
    }

    @Override
    public void submit(Command command, long nowMillis, Receiver receiver) {
        if (closed || !leads) {
            return;
        }
        var slot = new SimulatedLogEntry(command, nowMillis);
        receivers.put(slot, receiver);
        uncommitted.add(slot);
        nextCommitNanos = Math.max(nextCommitNanos, kernel.nowNanos() + kernel.around(COMMIT_MICROS) * 1000);
        kernel.atNanos(nextCommitNanos, () -> host.whenRunning(() -> commit(slot)));
    }

    /** Commits a command, provided that this replica is still the leader. */
    private void commit(SimulatedLogEntry slot) {
        if (closed || !uncommitted.contains(slot)) {
            return;
        }
        if (consensus.isLedBy(this)) {
            uncommitted.remove(slot);
            consensus.commit(slot);
        } else if (leads && consensus.hooks().letsDeposedApply()) {
            uncommitted.remove(slot);
            applyAlone(slot);
        }
    }

    @Override
    public void confirmLeadership(Runnable task) {
        int seen = consensus.size();
        kernel.inMicros(
                kernel.around(COMMIT_MICROS),
                () -> host.whenRunning(() -> {
                    if (!closed && leads && consensus.isLedBy(this)) {
                        confirmations.add(new PendingConfirmation(seen, task));
                        runConfirmations();
                    }
                }));
    }

    private void runConfirmations() {
        List<PendingConfirmation> ready =
                confirmations.stream().filter(one -> one.applied <= applied).toList();
        confirmations.removeAll(ready);
        ready.forEach(one -> one.task.run());
    }

    @Override
    public void readValues(Supplier<Runnable> reading) {
        later(READ_MICROS, () -> later(APPLY_MICROS, reading.get()));
    }

    /** Runs a task after a random delay with the given mean, unless the process has been killed by then. */
    void later(long micros, Runnable task) {
        kernel.inMicros(
                kernel.around(micros),
                () -> host.whenRunning(() -> {
                    if (!closed) {
                        task.run();
                    }
                }));
    }

    @Override
    public boolean isDurable() {
        return true;
    }

    @Override
    public OptionalLong storedClockOffset() {
        return host.clockOffset();
    }

    @Override
    public void storeClockOffset(long millis) {
        host.storeClockOffset(millis);
    }

    @Override
    public void close() {
        closed = true;
    }

    // Called by the simulated consensus

    int number() {
        return host.number();
    }

    int applied() {
        return applied;
    }

    boolean isClosed() {
        return closed;
    }

    Replica replica() {
        return replica;
    }

    /** Schedules the application of newly committed commands. */
    void moreCommitted() {
        if (!applying && !closed && !isolated) {
            applying = true;
            kernel.inMicros(
                    kernel.around(leads ? APPLY_MICROS : 4 * APPLY_MICROS), () -> host.whenRunning(this::applySome));
        }
    }

    private void applySome() {
        applying = false;
        if (closed || isolated) {
            return;
        }
        int until = applied + 1 + kernel.below(8);
        while (applied < until && applied < consensus.size()) {
            applyNext();
        }
        runConfirmations();
        if (applied < consensus.size()) {
            moreCommitted();
        }
    }

    private void applyNext() {
        int index = applied++;
        lagMillis = leads ? 0 : consensus.millisSinceCommit(index);
        SimulatedLogEntry slot = consensus.slot(index);
        CommandOutcome outcome = replica.apply(slot.command(), slot.stampMillis());
        answer(slot, consensus.requireSameOutcome(index, outcome, host.values()));
    }

    /** Applies a command without committing it, which a correct deposed leader never does. */
    private void applyAlone(SimulatedLogEntry slot) {
        answer(slot, replica.apply(slot.command(), slot.stampMillis()));
    }

    private void answer(SimulatedLogEntry slot, CommandOutcome outcome) {
        Receiver receiver = receivers.remove(slot);
        if (receiver != null) {
            receiver.applied(outcome, slot.stampMillis());
        }
    }

    /** Applies the committed commands up to {@code upTo} and then makes this replica the leader. */
    void lead(int upTo) {
        while (applied < upTo) {
            applyNext();
        }
        // A replica that has seen a leader continues from the last command, and cannot know how late that has arrived.
        consensus.allowClockBehind(hasLed ? lagMillis : 0);
        lagMillis = 0;
        hasLed = true;
        leads = true;
        replica.leads();
        if (kernel.below(2)
                == 0) { // Otherwise, simulate replicas that do not all support the newest feature level until a later
            // term.
            replica.raiseLevel(FeatureLevel.NEWEST);
        }
    }

    /** Notifies this replica that it is no longer the leader. */
    void follow() {
        isolated = false;
        moreCommitted();
        if (leads) {
            leads = false;
            uncommitted.clear();
            receivers.clear();
            confirmations.clear();
            replica.follows();
        }
    }

    boolean believesItLeads() {
        return leads;
    }

    /** Removes and returns the uncommitted commands. The simulated consensus decides which of them are committed. */
    List<SimulatedLogEntry> takeUncommitted() {
        List<SimulatedLogEntry> all = List.copyOf(uncommitted);
        uncommitted.clear();
        all.forEach(receivers::remove);
        isolated = true; // receives no commits until it learns that it was deposed
        return all;
    }

    /** Records that the replica's state now reflects the given number of commands. */
    void restored(int upTo) {
        applied = upTo;
    }
}
