package org.gridspace.verify.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapLimits;

/**
 * The state that the simulated processes of the garbage collection test share outside the space: the number of
 * remaining steps, the node numbers, and the objects that one process is handing to another.
 */
final class GcWorkloadState {
    /**
     * Maximum duration of the holders' workload. It is far shorter than the time for which a holder may be out of
     * contact.
     */
    static final long WORK_MILLIS = 60_000;

    private static final List<Long> FIRST =
            List.of(GcHeapLayout.WIDE_ROOT, GcHeapLayout.ROOT, GcHeapLayout.DEEP_OBJECT);

    private final SimulationKernel kernel;
    private final List<Long> nodes = new ArrayList<>(FIRST);
    private final Deque<Long> results = new ArrayDeque<>();
    private int stepsLeft;

    /** Creates the state with a total budget of the given number of steps. */
    GcWorkloadState(SimulationKernel kernel, int steps) {
        this.kernel = kernel;
        stepsLeft = steps;
    }

    boolean hasWork() {
        return stepsLeft > 0 && kernel.nowMillis() < WORK_MILLIS;
    }

    /** Returns whether any holder has created a node. */
    boolean hasCreatedNodes() {
        return nodes.size() > FIRST.size();
    }

    /** Consumes one step of the budget, or returns {@code false} if none is left. */
    boolean takeStep() {
        boolean hasWork = hasWork();
        stepsLeft -= hasWork ? 1 : 0;
        return hasWork;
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

    /** Returns all nodes that may ever have been created. */
    List<Long> nodes() {
        return List.copyOf(nodes);
    }

    /**
     * Returns the queue of objects that are pinned until they are read, like the objects in a task's result. Each is
     * meant for one reader.
     */
    Deque<Long> results() {
        return results;
    }
}
