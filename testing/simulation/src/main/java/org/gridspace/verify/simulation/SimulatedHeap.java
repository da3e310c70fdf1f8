package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.memory.HeapProbe;
import org.gridspace.server.memory.JvmHeapBudget;

/** The Java heap of simulated hosts. Its use is set from outside, so that a space can be full without holding much data. */
final class SimulatedHeap implements HeapProbe {
    private static final long CAPACITY_BYTES = 256L << 20;

    private final SimulationKernel kernel;
    private final List<JvmHeapBudget> budgets = new ArrayList<>();
    private long liveBytes;
    private long collections;

    SimulatedHeap(SimulationKernel kernel) {
        this.kernel = kernel;
    }

    JvmHeapBudget newBudget() {
        var budget = new JvmHeapBudget(this);
        budgets.add(budget);
        return budget;
    }

    /** Sets the share of the heap that is in use. A budget trusts its last measurement until it sees a large request. */
    void fillTo(int percent) {
        liveBytes = CAPACITY_BYTES * percent / 100;
        collect();
        budgets.forEach(budget -> budget.hasCapacity(0, 0, () -> 0, CAPACITY_BYTES, false));
    }

    @Override
    public long capacity() {
        return CAPACITY_BYTES;
    }

    @Override
    public long used() {
        return liveBytes;
    }

    @Override
    public long live() {
        return liveBytes;
    }

    @Override
    public long collections() {
        return collections;
    }

    @Override
    public void collect() {
        collections++;
    }

    @Override
    public long nanoTime() {
        return kernel.nowNanos();
    }
}
