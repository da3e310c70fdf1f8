package org.gridspace.server.engine.heap;

import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapRound;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the garbage collection of one heap of shared objects. The processes that use the heap (the holders) report
 * to this class which nodes they still reference. See {@code docs/internals/garbage-collection.md} for the design.
 * Confined to the engine's thread.
 */
public final class HeapGarbageCollector {
    /** Minimum growth of a heap between two collections, in bytes. */
    public static final long MIN_GROWTH_BYTES = 16L << 20;

    /** Time for which a collection waits for the holders' reports. */
    public static final long REPORT_TIMEOUT_MILLIS = 2_000;

    /**
     * Time for which a thorough collection waits for the holders' reports. A collection is thorough if a request waits
     * for it to free memory.
     */
    public static final long THOROUGH_REPORT_TIMEOUT_MILLIS = 10_000;

    /** Number of nodes and references examined in one slice of work. Slices are {@code PAUSE_MILLIS} apart. */
    private static final int WORK_PER_SLICE = 8_192;

    private static final long PAUSE_MILLIS = 2;

    /**
     * Number of additional nodes and references examined for each node that is changed during a collection, so that the
     * collection keeps up. Limited to one slice per call.
     */
    private static final int WORK_PER_CHANGE = 4;

    private static final long NEVER = Long.MAX_VALUE;

    private final HeapNodeTable nodes;
    private final ReferenceHolderTable holders = new ReferenceHolderTable();
    private boolean isOn;
    private long nextLoad = MIN_GROWTH_BYTES;
    private long dueMillis = NEVER;
    private long workedMillis;
    private boolean isThorough;
    private boolean isThoroughRequested;
    private long lastThorough;

    /**
     * The collector's state for snapshots, excluding the holders.
     *
     * @param isOn whether collection is enabled, which requires that all users of the heap report their references
     * @param nextLoad the {@linkplain #load load} at which the next collection starts
     * @param dueMillis the time at which the current collection continues
     * @param workedMillis the time at which a collection last did work
     * @param isThorough whether the current collection is thorough
     * @param isThoroughRequested whether a request waits for the next thorough collection
     * @param lastThorough the round of the last completed thorough collection
     * @param trace the current collection, or null if there is none
     */
    public record State(
            boolean isOn,
            long nextLoad,
            long dueMillis,
            long workedMillis,
            boolean isThorough,
            boolean isThoroughRequested,
            long lastThorough,
            MarkSweepCycle.@Nullable State trace) {}

    /** Creates a collector that is disabled. */
    public HeapGarbageCollector(HeapNodeTable nodes) {
        this.nodes = nodes;
    }

    /**
     * Returns the load of a heap: its size or its node count, whichever is closer to its limit, scaled so that the
     * limit is {@link HeapLimits#BYTES}.
     */
    static long load(long bytes, int count) {
        return Math.max(bytes, count * HeapLimits.BYTES / HeapLimits.NODES);
    }

    public State state() {
        MarkSweepCycle trace = nodes.trace();
        return new State(
                isOn,
                nextLoad,
                dueMillis,
                workedMillis,
                isThorough,
                isThoroughRequested,
                lastThorough,
                trace == null ? null : trace.state());
    }

    /** Restores the state from a snapshot. */
    public void restore(State state) {
        isOn = state.isOn();
        nextLoad = state.nextLoad();
        dueMillis = state.dueMillis();
        workedMillis = state.workedMillis();
        isThorough = state.isThorough();
        isThoroughRequested = state.isThoroughRequested();
        lastThorough = state.lastThorough();
        nodes.trace(state.trace() == null ? null : new MarkSweepCycle(nodes, state.trace()));
    }

    public ReferenceHolderTable holders() {
        return holders;
    }

    /** Returns whether garbage collection is enabled. */
    public boolean isOn() {
        return isOn;
    }

    /** Enables garbage collection. Allowed only for a heap that has not been used yet. */
    public void turnOn() {
        isOn = true;
    }

    /** Returns the time at which {@link #work} must be called next. */
    public long dueMillis() {
        return dueMillis;
    }

    /**
     * Registers a holder that performs a step. Holder 0 is a process that does not report its references; it disables
     * collection permanently, because garbage can no longer be identified.
     */
    public void join(long holder, long epoch, long nowMillis) {
        MarkSweepCycle trace = nodes.trace();
        if (isOn && holder != 0) {
            holders.join(holder, epoch, trace == null ? 0 : trace.round(), nowMillis);
        } else if (isOn) {
            isOn = false;
            holders.clear();
            if (trace != null && trace.phase() != MarkSweepCycle.Phase.SWEEPING) {
                end();
            }
        }
    }

    /** Records that a holder receives a reply in the given session, showing the heap at version {@code epoch}. */
    public void recordReply(long holder, long session, long epoch, long nowMillis) {
        holders.recordReply(holder, session, epoch, nowMillis);
    }

    /**
     * Returns whether a reply to the holder need not be recorded, because the holder may already know every object in
     * the heap.
     */
    public boolean canReplyWithoutLogging(long number) {
        ReferenceHolder holder = holders.get(number);
        return !isOn || holder != null && !holder.isMissed() && holder.knownVersion() >= nodes.lastObject();
    }

    /**
     * Returns whether a process that knows the heap up to version {@code epoch} has been forgotten since, so that nodes
     * that it references may have been collected.
     */
    public boolean wasForgotten(long number, long epoch) {
        ReferenceHolder holder = holders.get(number);
        return holder != null && epoch > 0 && epoch < holder.joinedVersion();
    }

    /** Returns the collection status to send to a holder, or null if there is nothing to send. */
    public @Nullable HeapRound roundFor(long number, boolean hasAsked) {
        ReferenceHolder holder = holders.get(number);
        if (holder == null) {
            return null;
        }
        long asked = pendingRound(holder);
        return asked != 0 || hasAsked || holder.isMissed() ? new HeapRound(asked, isThorough, lastThorough) : null;
    }

    /** Returns whether a collection waits for the given holder's report. */
    public boolean awaitsReportFrom(long number) {
        return pendingRound(holders.get(number)) != 0;
    }

    /** Returns the round of the collection that waits for the holder's report, or 0 if there is none. */
    private long pendingRound(@Nullable ReferenceHolder holder) {
        MarkSweepCycle trace = cycleAwaitingReports();
        return trace != null && holder != null && holder.reportedRound() < trace.round() ? trace.round() : 0;
    }

    private @Nullable MarkSweepCycle cycleAwaitingReports() {
        MarkSweepCycle trace = nodes.trace();
        return trace != null && trace.phase() == MarkSweepCycle.Phase.ASKING ? trace : null;
    }

    /** Processes a holder's root report, pin request or collection request. */
    public void onHolderAction(long number, HeapGcAction custody, long nowMillis) {
        ReferenceHolder holder = holders.get(number);
        MarkSweepCycle trace = nodes.trace();
        if (holder == null) {
            return;
        } else if (custody instanceof HeapGcAction.Has has
                && trace != null
                && has.round() == trace.round()
                && awaitsReportFrom(number)) {
            has.nodes().forEach(trace::keep);
            if (has.isLast()) {
                holders.put(holder.withReport(has.round()));
                resumeIfAllReported(nowMillis);
            }
        } else if (custody instanceof HeapGcAction.Pin pin) {

            for (long node : pin.nodes()) {
                nodes.pin(node, pin.how());
                if (trace != null) {
                    trace.keep(node);
                }
            }
        } else if (custody instanceof HeapGcAction.Collect collect) {
            boolean isUnderWay = trace != null && isThorough && trace.round() > collect.after();
            isThoroughRequested |= !isUnderWay && lastThorough <= collect.after();
        }
    }

    /**
     * Handles the end of a session, which its client closed or which expired. Returns whether a holder was affected.
     */
    public boolean onSessionEnd(long session, boolean isClosed, long nowMillis) {
        boolean concerns = holders.onSessionEnd(session, isClosed, nowMillis);
        if (concerns) {
            resumeIfAllReported(nowMillis);
        }
        return concerns;
    }

    private void resumeIfAllReported(long nowMillis) {
        MarkSweepCycle trace = cycleAwaitingReports();
        if (trace != null && !holders.hasPendingReports(trace.round())) {
            dueMillis = Math.min(dueMillis, nowMillis + 1);
        }
    }

    /** Returns whether a collection should start. */
    public boolean shouldStart() {
        return isOn && nodes.trace() == null && (isThoroughRequested || load(nodes.weight(), nodes.size()) >= nextLoad);
    }

    /** Starts a collection. {@code round} is a new heap version that changes nothing else. */
    public void begin(long round, long nowMillis) {
        holders.expire(nowMillis);
        nodes.trace(new MarkSweepCycle(nodes, round));
        isThorough = isThoroughRequested;
        isThoroughRequested = false;
        dueMillis = nowMillis + (isThorough ? THOROUGH_REPORT_TIMEOUT_MILLIS : REPORT_TIMEOUT_MILLIS);
        resumeIfAllReported(nowMillis);
    }

    /** Returns the time at which {@link #work} was last called. */
    public long workedMillis() {
        return workedMillis;
    }

    /**
     * Performs the next slice of the current collection. Called when the collection is due and this heap is selected.
     */
    public void work(long nowMillis) {
        workedMillis = nowMillis;
        MarkSweepCycle trace = cycleAwaitingReports();
        if (trace != null) {
            trace.endReporting(holders.markUnreportedAsMissed(trace.round()));
        } else {
            trace(WORK_PER_SLICE);
        }
    }

    /** Schedules the current collection, if there is one, to continue after a pause. */
    public void postpone(long nowMillis) {
        if (nodes.trace() != null) {
            dueMillis = nowMillis + PAUSE_MILLIS;
        }
    }

    /** Performs collection work in proportion to the given number of changed nodes. */
    public void keepUp(int changes) {
        if (cycleAwaitingReports() == null) {
            trace(Math.min(WORK_PER_SLICE, WORK_PER_CHANGE * changes));
        }
    }

    private void trace(int maxWork) {
        MarkSweepCycle trace = nodes.trace();
        if (trace != null && trace.work(maxWork)) {
            long kept = trace.keptLoad();
            nextLoad = kept + Math.max(MIN_GROWTH_BYTES, Math.min(kept, (HeapLimits.BYTES - kept) / 2));
            lastThorough = isThorough ? trace.round() : lastThorough;
            end();
        }
    }

    private void end() {
        nodes.trace(null);
        dueMillis = NEVER;
        isThorough = false;
    }
}
