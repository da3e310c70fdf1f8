package org.gridspace.server.engine.heap;

import org.gridspace.vocabulary.heap.HeapCustody;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapRound;
import org.jspecify.annotations.Nullable;

/** Decides when the garbage of one heap is collected, and hears what its holders have. {@code docs/design/garbage.md} has the reasons. Confined to the engine's thread. */
public final class Collector {
    /** By how much a heap grows at least between two collections. */
    public static final long LEAST_GROWTH = 16L << 20;

    /** How long holders are waited for. */
    public static final long ANSWER_MILLIS = 2_000;

    /** The same if somebody waits for room. */
    public static final long THOROUGH_ANSWER_MILLIS = 10_000;

    /** Nodes and references that are looked at in one go, and the time until the next. */
    private static final int SLICE = 8_192;

    private static final long PAUSE_MILLIS = 2;

    /** Nodes and references that are looked at for each node that is changed meanwhile, so that it keeps up; a slice at most. */
    private static final int PER_CHANGE = 4;

    private static final long NEVER = Long.MAX_VALUE;

    private final HeapNodes nodes;
    private final Holders holders = new Holders();
    private boolean isOn;
    private long nextLoad = LEAST_GROWTH;
    private long dueMillis = NEVER;
    private long workedMillis;
    private boolean isThorough;
    private boolean isPressed;
    private long lastThorough;

    /**
     * What it knows beside its holders, for images.
     *
     * @param isOn whether all who have used the heap tell what they refer to
     * @param nextLoad at which {@linkplain #load load} the next collection begins
     * @param dueMillis when the present one goes on
     * @param workedMillis when it went on last
     * @param isThorough whether that is a thorough one
     * @param isPressed whether somebody waits for the next thorough one
     * @param lastThorough the last thorough one that is over
     * @param trace the present one; null for none
     */
    public record State(
            boolean isOn,
            long nextLoad,
            long dueMillis,
            long workedMillis,
            boolean isThorough,
            boolean isPressed,
            long lastThorough,
            Trace.@Nullable State trace) {}

    /** One that is off. */
    public Collector(HeapNodes nodes) {
        this.nodes = nodes;
    }

    /** How near a heap is to either of its limits, as a share of {@link HeapLimits#BYTES}. */
    static long load(long bytes, int count) {
        return Math.max(bytes, count * HeapLimits.BYTES / HeapLimits.NODES);
    }

    public State state() {
        Trace trace = nodes.trace();
        return new State(
                isOn,
                nextLoad,
                dueMillis,
                workedMillis,
                isThorough,
                isPressed,
                lastThorough,
                trace == null ? null : trace.state());
    }

    /** As it was when a picture was taken. */
    public void restore(State state) {
        isOn = state.isOn();
        nextLoad = state.nextLoad();
        dueMillis = state.dueMillis();
        workedMillis = state.workedMillis();
        isThorough = state.isThorough();
        isPressed = state.isPressed();
        lastThorough = state.lastThorough();
        nodes.trace(state.trace() == null ? null : new Trace(nodes, state.trace()));
    }

    public Holders holders() {
        return holders;
    }

    /** Whether garbage is collected. */
    public boolean isOn() {
        return isOn;
    }

    /** For a heap that nobody has used yet. */
    public void turnOn() {
        isOn = true;
    }

    /** When {@link #work} is to be called. */
    public long dueMillis() {
        return dueMillis;
    }

    /** Somebody does a step; 0 for who doesn't tell what he refers to, so that nobody can know any more what is garbage. */
    public void join(long holder, long epoch, long nowMillis) {
        Trace trace = nodes.trace();
        if (isOn && holder != 0) {
            holders.join(holder, epoch, trace == null ? 0 : trace.round(), nowMillis);
        } else if (isOn) {
            isOn = false;
            holders.clear();
            if (trace != null && trace.phase() != Trace.Phase.SWEEPING) {
                end();
            }
        }
    }

    /** A holder gets an answer in that session, with the heap as of that change. */
    public void heard(long holder, long session, long epoch, long nowMillis) {
        holders.heard(holder, session, epoch, nowMillis);
    }

    /** Whether somebody may be answered without anything being noted of that: there is no object that he can't have known before. */
    public boolean knowsEnoughOf(long number) {
        Holder holder = holders.get(number);
        return !isOn || holder != null && !holder.isMissed() && holder.told() >= nodes.lastObject();
    }

    /** Whether a process that knows the heap up to that change was forgotten since, so that nodes may have gone that it has. */
    public boolean wasForgotten(long number, long epoch) {
        Holder holder = holders.get(number);
        return holder != null && epoch > 0 && epoch < holder.joined();
    }

    /** What a holder is to be told; null for nothing. */
    public @Nullable HeapRound roundFor(long number, boolean hasAsked) {
        Holder holder = holders.get(number);
        if (holder == null) {
            return null;
        }
        long asked = owed(holder);
        return asked != 0 || hasAsked || holder.isMissed() ? new HeapRound(asked, isThorough, lastThorough) : null;
    }

    /** Whether a collection waits for that one's answer. */
    public boolean asks(long number) {
        return owed(holders.get(number)) != 0;
    }

    /** The collection that waits for that one's answer; 0 for none. */
    private long owed(@Nullable Holder holder) {
        Trace trace = asking();
        return trace != null && holder != null && holder.answered() < trace.round() ? trace.round() : 0;
    }

    private @Nullable Trace asking() {
        Trace trace = nodes.trace();
        return trace != null && trace.phase() == Trace.Phase.ASKING ? trace : null;
    }

    /** Takes in what a holder says. */
    public void hear(long number, HeapCustody custody, long nowMillis) {
        Holder holder = holders.get(number);
        Trace trace = nodes.trace();
        if (holder == null) {
            return;
        } else if (custody instanceof HeapCustody.Has has
                && trace != null
                && has.round() == trace.round()
                && asks(number)) {
            has.nodes().forEach(trace::keep);
            if (has.isLast()) {
                holders.put(holder.answer(has.round()));
                goOnIfHeard(nowMillis);
            }
        } else if (custody instanceof HeapCustody.Pin pin) {

            for (long node : pin.nodes()) {
                nodes.pin(node, pin.how());
                if (trace != null) {
                    trace.keep(node);
                }
            }
        } else if (custody instanceof HeapCustody.Collect collect) {
            boolean isUnderWay = trace != null && isThorough && trace.round() > collect.after();
            isPressed |= !isUnderWay && lastThorough <= collect.after();
        }
    }

    /** A session is over, which its client has closed or not; answers whether that concerns a holder. */
    public boolean endOf(long session, boolean isClosed, long nowMillis) {
        boolean concerns = holders.endOf(session, isClosed, nowMillis);
        if (concerns) {
            goOnIfHeard(nowMillis);
        }
        return concerns;
    }

    private void goOnIfHeard(long nowMillis) {
        Trace trace = asking();
        if (trace != null && !holders.areAwaited(trace.round())) {
            dueMillis = Math.min(dueMillis, nowMillis + 1);
        }
    }

    /** Whether a collection is to begin. */
    public boolean isWanted() {
        return isOn && nodes.trace() == null && (isPressed || load(nodes.weight(), nodes.size()) >= nextLoad);
    }

    /** One begins with that change, which changes nothing else. */
    public void begin(long round, long nowMillis) {
        holders.expire(nowMillis);
        nodes.trace(new Trace(nodes, round));
        isThorough = isPressed;
        isPressed = false;
        dueMillis = nowMillis + (isThorough ? THOROUGH_ANSWER_MILLIS : ANSWER_MILLIS);
        goOnIfHeard(nowMillis);
    }

    /** When {@link #work} was called last. */
    public long workedMillis() {
        return workedMillis;
    }

    /** Its time has come, and it's its turn. */
    public void work(long nowMillis) {
        workedMillis = nowMillis;
        Trace trace = asking();
        if (trace != null) {
            trace.heardAll(holders.miss(trace.round()));
        } else {
            trace(SLICE);
        }
    }

    /** If one is under way, it goes on after a pause. */
    public void postpone(long nowMillis) {
        if (nodes.trace() != null) {
            dueMillis = nowMillis + PAUSE_MILLIS;
        }
    }

    /** So many nodes have been changed. */
    public void keepUp(int changes) {
        if (asking() == null) {
            trace(Math.min(SLICE, PER_CHANGE * changes));
        }
    }

    private void trace(int most) {
        Trace trace = nodes.trace();
        if (trace != null && trace.work(most)) {
            long kept = trace.keptLoad();
            nextLoad = kept + Math.max(LEAST_GROWTH, Math.min(kept, (HeapLimits.BYTES - kept) / 2));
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
