package org.gridspace.grid.dispatch;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.ThreadLocalRandom;
import org.gridspace.common.Backoff;
import org.gridspace.grid.resident.ResidentState;
import org.jspecify.annotations.Nullable;

/**
 * The master's view of a process in which a worker keeps residents. A worker has one for each slot, and each runs one
 * task at a time. Confined to the thread of its dispatch.
 */
final class ResidentProcess {
    private static final System.Logger LOG = System.getLogger(ResidentProcess.class.getName());
    /** The share of a heap that values may fill. The rest is for calls and for the garbage collector. */
    private static final double USABLE_HEAP = 0.75;

    private static final int FIRST_BATCH = 16;
    private static final Backoff PAUSE_TICKS = new Backoff(1, 600);
    private static final int WARNING_TICKS = 32;

    final CandidateWorker worker;
    final int number;

    /** The residents of this process, in the order of their next turns. */
    final SequencedSet<Tenant> tenants = new LinkedHashSet<>();

    /** The IDs of the copies that the process may have, and that are no longer needed. */
    final Deque<Long> garbage = new ArrayDeque<>();

    @Nullable
    ResidentExchange exchange;

    /** The name of the worker's machine, which its first result tells. */
    String machine = "";

    long heapBytes = Long.MAX_VALUE;
    int unavailableTicks;
    /** The time until this process gets its next step. */
    long pausedTicks;

    /** The number of times that the worker has ended this process. */
    long losses;

    /** Whether the building of a value has run out of memory since a resident has last left. */
    boolean isFull;

    /** A resident, with the master's knowledge of its place and size. */
    static final class Tenant {
        final ResidentState<ResidentCall> state;

        @Nullable
        ResidentProcess process;

        /** The serialized size of the value, or -1 if it is unknown. */
        long bytes = -1;

        int batchLimit = FIRST_BATCH;
        /** The pause after the next copy that vanishes, which grows until a call finishes. */
        long pauseTicks;

        /** The {@link #losses} of its process when its last step finished. */
        long lossesSeen;

        Tenant(ResidentState<ResidentCall> state) {
            this.state = state;
        }
    }

    ResidentProcess(CandidateWorker worker, int number) {
        this.worker = worker;
        this.number = number;
    }

    /**
     * Returns the process with the fewest residents among those that have room for another, or else the one with the most
     * room. Returns null if the choice must wait, because that process has a value whose size is still unknown.
     *
     * @param bytes the size of the value to place, or -1 to assume the average
     */
    static @Nullable ResidentProcess choose(Collection<ResidentProcess> all, long bytes) {
        double average = all.stream()
                .flatMap(process -> process.tenants.stream())
                .filter(tenant -> tenant.bytes >= 0)
                .mapToDouble(tenant -> tenant.bytes)
                .average()
                .orElse(0);
        double needed = bytes < 0 ? average : bytes;
        List<ResidentProcess> roomy = all.stream()
                .filter(process -> process.freeBytes(average) >= needed)
                .toList();
        Comparator<ResidentProcess> order = roomy.isEmpty()
                ? Comparator.comparingDouble(process -> -process.freeBytes(average))
                : Comparator.<ResidentProcess>comparingInt(process -> process.tenants.size())
                        .thenComparing(ResidentProcess::isFilling)
                        .thenComparingInt(process -> process.number);
        return (roomy.isEmpty() ? all : roomy)
                .stream().min(order).filter(process -> !process.isFilling()).orElse(null);
    }

    /** Leaves the worker to its other tasks for a while, because rebuilding a copy would only evict their process in turn. */
    void pauseFor(Tenant vanished) {
        if (vanished.lossesSeen < losses) {
            return; // another resident has already noticed this loss
        }
        losses++;
        pausedTicks = Backoff.jittered(vanished.pauseTicks, 2, ThreadLocalRandom.current());
        vanished.pauseTicks = PAUSE_TICKS.after(vanished.pauseTicks);
        if (vanished.pauseTicks == WARNING_TICKS) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The calls of " + vanished.state.name() + " wait, because " + worker
                            + " keeps ending its process; if other tasks need the memory, raise the worker's --memory");
        }
    }

    void remove(Tenant tenant) {
        tenants.remove(tenant);
        tenant.process = null;
        isFull = false;
    }

    private double freeBytes(double unknown) {
        return USABLE_HEAP * heapBytes
                - tenants.stream()
                        .mapToDouble(tenant -> tenant.bytes < 0 ? unknown : tenant.bytes)
                        .sum();
    }

    private boolean isFilling() {
        return tenants.stream().anyMatch(tenant -> tenant.bytes < 0);
    }
}
