package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.verify.history.HistoryRecorder;
import org.gridspace.verify.history.HistoryTime;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the consensus among replicas: a single sequence of committed commands, and at most one leader that can
 * append to it.
 */
final class SimulatedConsensus {
    private final SimulationKernel kernel;
    private final HistoryRecorder recorder;
    private final DefectInjectionHooks hooks;
    private final List<SimulatedLogEntry> slots = new ArrayList<>();
    /** When each slot was committed. */
    private final List<HistoryTime> moments = new ArrayList<>();

    /** Digest of the outcome of each slot on the first replica that applied it. */
    private final Map<SimulatedLogEntry, String> outcomes = new IdentityHashMap<>();

    /** A full snapshot of the state after a slot, from the first replica that was checked there. */
    private final Map<SimulatedLogEntry, byte[]> states = new IdentityHashMap<>();

    private final List<SimulatedLog> logs = new ArrayList<>();
    private @Nullable SimulatedLog leader;
    private Consumer<SimulatedLogEntry> observer = slot -> {};

    SimulatedConsensus(SimulationKernel kernel, HistoryRecorder recorder, DefectInjectionHooks hooks) {
        this.kernel = kernel;
        this.recorder = recorder;
        this.hooks = hooks;
    }

    DefectInjectionHooks hooks() {
        return hooks;
    }

    /** Sets the receiver of each command at the moment of its commit. */
    void onCommit(Consumer<SimulatedLogEntry> receiver) {
        observer = receiver;
    }

    int size() {
        return slots.size();
    }

    long millisSinceCommit(int index) {
        return kernel.nowMillis() - moments.get(index).millis();
    }

    void allowClockBehind(long millis) {
        recorder.allowClockBehind(millis);
    }

    SimulatedLogEntry slot(int index) {
        return slots.get(index);
    }

    /**
     * Checks that a replica's outcome for a slot equals that of the other replicas, and returns it.
     *
     * @throws IllegalStateException if the outcomes differ
     */
    CommandOutcome requireSameOutcome(int index, CommandOutcome outcome, ValueStore values) {
        String digest = OutcomeTextFormatter.of(outcome, values);
        String first = outcomes.putIfAbsent(slots.get(index), digest);
        if (first != null && !first.equals(digest) && hooks.comparesReplicas()) {
            throw new IllegalStateException("replicas diverged: command " + index + " of the log, "
                    + slots.get(index).command().getClass().getSimpleName() + ", has the outcome " + first
                    + " on one replica and " + digest + " on another");
        }
        return outcome;
    }

    /** Checks that a replica's full snapshot equals those that replicas have had after the same commands. */
    void requireSameState(SimulatedLog log, byte[] image) {
        byte[] first = states.putIfAbsent(slots.get(log.applied() - 1), image);
        if (first != null && !Arrays.equals(first, image)) {
            throw new IllegalStateException("replicas diverged: after " + log.applied() + " commands, replica "
                    + log.number() + " has another state than a replica had before");
        }
    }

    void started(SimulatedLog log) {
        logs.add(log);
        log.moreCommitted();
    }

    void left(SimulatedLog log) {
        logs.remove(log);
        if (leader == log) {
            depose();
        }
    }

    boolean isLedBy(SimulatedLog log) {
        return leader == log;
    }

    @Nullable
    SimulatedLog leader() {
        return leader;
    }

    void commit(SimulatedLogEntry slot) {
        slots.add(slot);
        moments.add(recorder.now());
        observer.accept(slot);
        logs.forEach(SimulatedLog::moreCommitted);
    }

    /**
     * Deposes the leader without notifying it. Each of its pending commands is either committed before any later
     * command, or dropped.
     */
    void depose() {
        SimulatedLog old = leader;
        if (old == null) {
            return;
        }
        leader = null;
        List<SimulatedLogEntry> open = old.takeUncommitted();
        boolean prefix = kernel.percent(60);
        int kept = kernel.below(open.size() + 1);
        List<SimulatedLogEntry> surviving = new ArrayList<>();
        for (int i = 0; i < open.size(); i++) {
            if (prefix ? i < kept : kernel.percent(50)) {
                surviving.add(open.get(i));
            }
        }
        recorder.note("replica " + old.number() + " is deposed; " + surviving.size() + " of its " + open.size()
                + " pending commands are committed");
        surviving.forEach(this::commit);
    }

    /** Makes the given replica the leader. */
    void elect(SimulatedLog log) {
        log.follow();
        leader = log;
        recorder.note("replica " + log.number() + " becomes the leader");
        if (hooks.forgetsCommitted() && slots.size() > 4) {
            int forgotten = 1 + kernel.below(4);
            for (int i = 0; i < forgotten; i++) {
                slots.remove(slots.size() - 1);
                moments.remove(moments.size() - 1);
            }
            log.restored(Math.min(log.applied(), slots.size()));
        }
        log.lead(slots.size());
    }

    /** Discards the given number of most recent commands on all replicas. No replica may be running. */
    void loseTail(int last) {
        int kept = Math.max(0, slots.size() - last);
        if (kept < slots.size()) {
            recorder.note("the last " + (slots.size() - kept) + " commands, committed since "
                    + moments.get(kept).millis() + " ms, are lost");
            recorder.crashed(moments.get(kept));
            slots.subList(kept, slots.size()).clear();
            moments.subList(kept, moments.size()).clear();
        }
    }
}
