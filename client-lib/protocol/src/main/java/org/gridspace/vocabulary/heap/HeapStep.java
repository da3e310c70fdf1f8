package org.gridspace.vocabulary.heap;

import java.util.List;

/**
 * One atomic operation of a thread on a heap of shared objects. In this order, it publishes the thread's changes, sends
 * signals, releases monitors, and then enters a monitor, waits on one or watches for updates. Nothing is applied unless
 * this session still holds all tokens in {@code held}.
 *
 * <p>Every node ID has a monitor, even before the node exists. As with locks, each acquisition has its own fencing
 * token.
 *
 * @param heap the heap ID
 * @param leaseMillis the minimum time from now for which the heap is retained; the heap is created if it does not exist
 *     and {@code epoch} is 0. A value of 0 leaves the lease to other clients
 * @param epoch the last {@link HeapNews#epoch} that this process has applied; 0 for none
 * @param held the tokens of all monitors that the thread holds, including those that it releases; monitors of other
 *     heaps matter only if the step waits
 * @param changes at most one change per node and {@link HeapLimits#STEP_BYTES} in total; all or none are applied
 * @param signals the signals to send to waiting threads
 * @param releases the monitors to release
 * @param then the final action
 * @param wanted the nodes whose contents the reply should include if they have changed
 * @param holder a positive random ID that is the same in all steps of a process. By sending it, the process promises to
 *     report the nodes that it references ({@link HeapGcAction}, {@link HeapReference}). A value of 0 makes no such
 *     promise, and permanently disables garbage collection of the heap
 */
public record HeapStep(
        HeapId heap,
        long leaseMillis,
        long epoch,
        List<Long> held,
        List<HeapChange> changes,
        List<Signal> signals,
        List<Monitor> releases,
        Wait then,
        List<Wanted> wanted,
        long holder) {

    /** Creates a step without a holder. */
    public HeapStep(
            HeapId heap,
            long leaseMillis,
            long epoch,
            List<Long> held,
            List<HeapChange> changes,
            List<Signal> signals,
            List<Monitor> releases,
            Wait then,
            List<Wanted> wanted) {
        this(heap, leaseMillis, epoch, held, changes, signals, releases, then, wanted, 0);
    }

    /** Copies the lists. */
    public HeapStep {
        held = List.copyOf(held);
        changes = List.copyOf(changes);
        signals = List.copyOf(signals);
        releases = List.copyOf(releases);
        wanted = List.copyOf(wanted);
    }

    /**
     * Returns this step with its timeout reduced by the time already waited. Pass {@link Long#MAX_VALUE} to stop
     * waiting.
     */
    public HeapStep after(long waitedMillis) {
        Wait rest = then;
        if (then instanceof Enter enter) {
            rest = new Enter(enter.node(), left(enter.timeoutMillis(), waitedMillis));
        } else if (then instanceof Await await) {
            rest = new Await(await.monitor(), Math.max(1, left(await.timeoutMillis(), waitedMillis)));
        } else if (then instanceof Watch watch) {
            rest = new Watch(watch.changes(), watch.known(), left(watch.timeoutMillis(), waitedMillis));
        }
        return new HeapStep(heap, leaseMillis, epoch, held, changes, signals, releases, rest, wanted, holder);
    }

    /** Returns this step with the given holder. */
    public HeapStep of(long newHolder) {
        return new HeapStep(heap, leaseMillis, epoch, held, changes, signals, releases, then, wanted, newHolder);
    }

    /** Returns whether this step changes, signals or pins anything, so that repeating it would be visible to others. */
    public boolean hasEffect() {
        return !changes.isEmpty() || !signals.isEmpty() || then instanceof HeapGcAction.Pin;
    }

    /**
     * Checks this step against {@link HeapLimits}.
     *
     * @throws IllegalArgumentException if a limit is exceeded; the message names the limit
     */
    public void check() {
        require(held.size(), HeapLimits.HELD, "monitors");
        require(changes.size(), HeapLimits.ITEMS, "changed objects");
        require(signals.size(), HeapLimits.ITEMS, "signals");
        require(releases.size(), HeapLimits.ITEMS, "released monitors");
        require(wanted.size(), HeapLimits.ITEMS, "requested objects");
        require(then instanceof Watch watch ? watch.known().size() : 0, HeapLimits.ITEMS, "known monitor recalls");
        require(
                then instanceof HeapGcAction custody ? custody.nodes().size() : 0,
                HeapLimits.ITEMS,
                "retained objects");
        long bytes = 0;
        for (HeapChange change : changes) {
            for (HeapPart part : change.parts()) {
                bytes += HeapLimits.SLOT_BYTES + part.bytes().length;
            }
        }
        require(bytes, HeapLimits.STEP_BYTES, "bytes of changes");
    }

    private static void require(long count, long most, String what) {
        if (count > most) {
            throw new IllegalArgumentException("too many " + what + " in one request for shared objects: " + count
                    + " (the maximum is " + most + ")");
        }
    }

    private static long left(long timeoutMillis, long waitedMillis) {
        boolean forever = timeoutMillis == Long.MAX_VALUE && waitedMillis != Long.MAX_VALUE;
        return forever ? timeoutMillis : Math.max(0, timeoutMillis - waitedMillis);
    }

    /**
     * Wakes the longest-waiting thread or all threads that wait on a monitor. Each continues once it has reacquired the
     * monitor.
     *
     * @param node the node that owns the monitor; its token must be among the held tokens
     */
    public record Signal(long node, boolean all) {}

    /**
     * A monitor that the session holds.
     *
     * @param node the node that owns the monitor
     * @param token the fencing token with which the monitor is held
     */
    public record Monitor(long node, long token) {}

    /**
     * A node that the reply should include.
     *
     * @param node the node ID
     * @param version the version of this process's copy; 0 if it has none
     */
    public record Wanted(long node, long version) {}

    /** The final action of a step, which is usually a wait. */
    public sealed interface Wait permits Nothing, End, Enter, Await, Watch, HeapGcAction {}

    /** Does nothing, so that the reply is sent immediately. */
    public record Nothing() implements Wait {}

    /**
     * Deletes the heap because its job has finished; the reply is the last one for this heap. A named heap is not
     * deleted. Tasks may not use this action.
     */
    public record End() implements Wait {}

    /**
     * Acquires a monitor, in first-come, first-served order. The whole step is rejected if this would deadlock because
     * the owner waits, directly or indirectly, for one of the held monitors.
     *
     * @param node the node that owns the monitor
     * @param timeoutMillis the maximum wait; 0 for none, {@link Long#MAX_VALUE} for unlimited
     */
    public record Enter(long node, long timeoutMillis) implements Wait {}

    /**
     * Releases a held monitor, waits for a signal and then reacquires the monitor.
     *
     * @param monitor the monitor and the token of the ownership that is given up
     * @param timeoutMillis the maximum time to wait for the signal, greater than 0
     */
    public record Await(Monitor monitor, long timeoutMillis) implements Wait {}

    /**
     * Waits until another session changes the heap after {@code epoch}, another session wants a monitor that this
     * session holds, or a garbage collection {@linkplain HeapRound#asked requests a report}.
     *
     * @param changes whether changes to the heap also end the wait
     * @param known the tokens of monitors that the process already knows to be wanted
     * @param timeoutMillis the maximum wait
     */
    public record Watch(boolean changes, List<Long> known, long timeoutMillis) implements Wait {
        /** Copies the list. */
        public Watch {
            known = List.copyOf(known);
        }
    }
}
