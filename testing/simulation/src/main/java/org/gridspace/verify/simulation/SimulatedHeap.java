package org.gridspace.verify.simulation;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.memory.HeapProbe;
import org.gridspace.server.memory.JvmHeapBudget;

/**
 * The Java heaps of simulated hosts. Each holds what its replica keeps in memory, and an amount of other data that is set from
 * outside. A space can therefore become full without holding much data, and then gains room as its entries are taken.
 */
final class SimulatedHeap {
    /** A capacity beside which small entries do not matter. */
    static final long AMPLE_BYTES = 256L << 20;

    private static final int ENTRY_BYTES = 112;
    private static final int LOCK_BYTES = 160;
    private static final int TRANSACTION_BYTES = 2_048;

    private final SimulationKernel kernel;
    private final long capacityBytes;
    /** The heap of the latest process of each host. */
    private final Map<Integer, Probe> probes = new TreeMap<>();

    private long otherBytes;

    SimulatedHeap(SimulationKernel kernel, long capacityBytes) {
        this.kernel = kernel;
        this.capacityBytes = capacityBytes;
    }

    JvmHeapBudget newBudget(int host, Supplier<SpaceUsage> replica) {
        var probe = new Probe(replica);
        probes.put(host, probe);
        return probe.budget;
    }

    /** Sets the share of the fullest heap that is in use. A budget trusts its last measurement until it sees a large request. */
    void fillTo(int percent) {
        long most =
                probes.values().stream().mapToLong(Probe::replicaBytes).max().orElse(0);
        otherBytes = Math.max(0, capacityBytes * percent / 100 - most);
        for (Probe probe : probes.values()) {
            probe.collect();
            probe.budget.hasCapacity(0, 0, () -> 0, capacityBytes, false);
        }
    }

    /** Checks that a host has not accepted more than its heap holds. */
    void requireRoom(int host) {
        Probe probe = probes.get(host);
        if (probe != null && probe.used() > capacityBytes) {
            throw new IllegalStateException(
                    "replica " + host + " needs " + probe.used() + " bytes, but its heap has " + capacityBytes);
        }
    }

    private final class Probe implements HeapProbe {
        private final Supplier<SpaceUsage> replica;
        private final JvmHeapBudget budget;
        private long liveBytes = otherBytes;
        private long collections;

        Probe(Supplier<SpaceUsage> replica) {
            this.replica = replica;
            this.budget = new JvmHeapBudget(this);
        }

        long replicaBytes() {
            SpaceUsage space = replica.get();
            return space.fieldBytes()
                    - space.bytesOnDisk()
                    + space.indexBytes()
                    + space.attemptBytes()
                    + space.turnBytes()
                    + (long) space.entries() * ENTRY_BYTES
                    + (long) space.lockedEntries() * LOCK_BYTES
                    + (long) space.transactions() * TRANSACTION_BYTES;
        }

        @Override
        public long capacity() {
            return capacityBytes;
        }

        @Override
        public long used() {
            return otherBytes + replicaBytes();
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
            liveBytes = used();
            collections++;
        }

        @Override
        public long nanoTime() {
            return kernel.nowNanos();
        }
    }
}
