package org.gridspace.vocabulary.heap;

import java.util.List;

/**
 * What a thread does in a heap, in one command, in this order: it gives up what it has changed, sends signals, gives monitors back, and enters one, waits at one,
 * or waits for news. Nothing of it is done unless all {@code held} tokens are held by this session. Every node has a monitor, whether the node is there or
 * not yet; it has a token for each hold, as locks have.
 *
 * @param heap which heap
 * @param leaseMillis how long the heap stays at least from now on; it is made if there is none and {@code epoch} is 0. 0: as long as others want it
 * @param epoch up to which change this process knows the heap: the last {@link HeapNews#epoch} whose news it has taken in; 0 for none
 * @param held the tokens of all monitors that the thread is in, those that it gives back included; those in other heaps only matter if it waits
 * @param changes what has become of nodes, at most one for each, and {@link HeapLimits#STEP_BYTES} together; all or nothing
 * @param signals who is to go on
 * @param releases monitors that are given back
 * @param then what follows
 * @param wanted nodes whose contents are to be in the answer, if they have changed
 * @param holder a positive random number, the same in all steps of a process, which says with it that it tells what it refers to ({@link HeapCustody}, {@link HeapReference}). 0 for one that doesn't: then no
 *     garbage of the heap is collected any more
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

    /** One without a holder. */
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

    /** The same for whoever has waited for so long already; {@link Long#MAX_VALUE} if it isn't to wait any more. */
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

    /** The same of that holder. For 0, which is all that a space below level 3 takes, it has no {@link HeapCustody}. */
    public HeapStep of(long its) {
        Wait rest = its == 0 && then instanceof HeapCustody ? new Nothing() : then;
        return new HeapStep(heap, leaseMillis, epoch, held, changes, signals, releases, rest, wanted, its);
    }

    /** Whether it does more than to wait, and to ask: if it were done twice, others would notice. */
    public boolean hasEffect() {
        return !changes.isEmpty() || !signals.isEmpty() || then instanceof HeapCustody.Pin;
    }

    /**
     * Checks that it has no more than {@link HeapLimits} say.
     *
     * @throws IllegalArgumentException if it has; the message says of what
     */
    public void check() {
        require(held.size(), HeapLimits.HELD, "monitors");
        require(changes.size(), HeapLimits.ITEMS, "changed objects");
        require(signals.size(), HeapLimits.ITEMS, "signals");
        require(releases.size(), HeapLimits.ITEMS, "monitors given back");
        require(wanted.size(), HeapLimits.ITEMS, "wanted objects");
        require(then instanceof Watch watch ? watch.known().size() : 0, HeapLimits.ITEMS, "known recalls");
        require(
                then instanceof HeapCustody custody ? custody.nodes().size() : 0,
                HeapLimits.ITEMS,
                "objects that are kept");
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
            throw new IllegalArgumentException(
                    what + " in one step: " + count + ", and at most " + most + " are possible");
        }
    }

    private static long left(long timeoutMillis, long waitedMillis) {
        boolean forever = timeoutMillis == Long.MAX_VALUE && waitedMillis != Long.MAX_VALUE;
        return forever ? timeoutMillis : Math.max(0, timeoutMillis - waitedMillis);
    }

    /**
     * Lets those go on who wait at a monitor, once they can have it: the one that has waited longest, or all.
     *
     * @param node whose monitor; its token is among those held
     */
    public record Signal(long node, boolean all) {}

    /**
     * A monitor that the session has.
     *
     * @param node whose monitor
     * @param token under which it is held
     */
    public record Monitor(long node, long token) {}

    /**
     * A node that is to be in the answer.
     *
     * @param node its number
     * @param version as of which change this process has it, 0 for not at all
     */
    public record Wanted(long node, long version) {}

    /** What follows, which in most cases is something to wait for. */
    public sealed interface Wait permits Nothing, End, Enter, Await, Watch, HeapCustody {}

    /** Nothing: the answer comes at once. */
    public record Nothing() implements Wait {}

    /** The end of the heap, as its job is over: the answer is its last. A heap that has a name stays. Not for tasks. */
    public record End() implements Wait {}

    /**
     * To have a monitor, first come first served. Refused, and nothing of the step is done, if that could never come: who has it waits for one of those held,
     * or for somebody who does.
     *
     * @param node whose monitor
     * @param timeoutMillis how long at most, 0 for not at all, {@link Long#MAX_VALUE} for ever
     */
    public record Enter(long node, long timeoutMillis) implements Wait {}

    /**
     * For a signal at a monitor that it has, which it gives back as long, and then to have it again.
     *
     * @param monitor which, and the token of the hold that ends
     * @param timeoutMillis how long it waits for the signal at most, more than 0
     */
    public record Await(Monitor monitor, long timeoutMillis) implements Wait {}

    /**
     * For news: that another session has changed something after {@code epoch}, that somebody wants a monitor which this session has, or that a collection {@linkplain HeapRound#asked asks}.
     *
     * @param changes whether it waits for changes, too
     * @param known tokens of monitors that it knows are wanted
     * @param timeoutMillis how long at most
     */
    public record Watch(boolean changes, List<Long> known, long timeoutMillis) implements Wait {
        /** Copies the list. */
        public Watch {
            known = List.copyOf(known);
        }
    }
}
