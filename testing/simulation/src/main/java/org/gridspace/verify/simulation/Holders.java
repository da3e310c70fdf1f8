package org.gridspace.verify.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapLimits;

/** What all holders of one history have in common, outside of the space. */
final class Holders {
    /** They work for so long at most, which is far less than a holder may be absent. */
    static final long WORK_MILLIS = 60_000;

    private static final List<Long> FIRST = List.of(HolderShape.WIDE_ROOT, HolderShape.ROOT, HolderShape.SHELF);

    private final World world;
    private final List<Long> nodes = new ArrayList<>(FIRST);
    private final Deque<Long> results = new ArrayDeque<>();
    private int stepsLeft;

    /** With so many steps for all of them. */
    Holders(World world, int steps) {
        this.world = world;
        stepsLeft = steps;
    }

    boolean haveWork() {
        return stepsLeft > 0 && world.nowMillis() < WORK_MILLIS;
    }

    /** Whether any of them has made something. */
    boolean haveBegun() {
        return nodes.size() > FIRST.size();
    }

    /** Uses up a step; false if there is none left. */
    boolean takeStep() {
        boolean haveWork = haveWork();
        stepsLeft -= haveWork ? 1 : 0;
        return haveWork;
    }

    long nextObject() {
        return next(1);
    }

    long nextArray() {
        return next(-1);
    }

    private long next(long sign) {
        long number = sign * (HeapLimits.ROOTS + nodes.size());
        nodes.add(number);
        return number;
    }

    /** All nodes that may ever have been made. */
    List<Long> nodes() {
        return List.copyOf(nodes);
    }

    /** Objects that were pinned until they are read, as those in a task's result are; each is for one reader. */
    Deque<Long> results() {
        return results;
    }
}
