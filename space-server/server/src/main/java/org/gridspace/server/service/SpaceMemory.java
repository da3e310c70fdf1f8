package org.gridspace.server.service;

import java.util.function.Supplier;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.memory.JvmHeapBudget;
import org.gridspace.wire.ClaimRequest.Release;

/**
 * Adds up the memory of a space and of its commands in flight, and compares the sum with the limits of a
 * {@link JvmHeapBudget}. Confined to the service's thread.
 */
final class SpaceMemory {
    /** Additional bytes per entry for tables that double, or for a consumer's index of groups and one of unique values. */
    private static final int GROWTH_BYTES = 80;
    /** Memory that the indexes of a space may always use, in addition to {@link #GROWTH_BYTES} for each entry. */
    static final int MIN_INDEX_BYTES = 512 << 10;
    /** Number of copies of an entry in flight: in the request, in the log's batch and in the log's cache. */
    static final int COPIES = 3;

    /** However full the heap is, transactions and their locks may use the limit for writes divided by this number. */
    private static final int LOCKS_DIVISOR = 32;

    private final JvmHeapBudget heapBudget;
    private final Supplier<SpaceUsage> usage;
    private final MemoryEstimator weights;
    private final MemoryEstimate weight = new MemoryEstimate();
    private long inFlightBytes;
    private long inFlightLocks;
    private long inFlightTransactions;

    /**
     * The amounts that a command may add once it is applied.
     *
     * @param bytes the size of its entries or its reason
     */
    record InFlight(long bytes, long locks, long transactions) {}

    SpaceMemory(JvmHeapBudget heapBudget, Supplier<SpaceUsage> usage) {
        this.heapBudget = heapBudget;
        this.usage = usage;
        this.weights = new MemoryEstimator(usage);
    }

    /** Returns a view of the current engine, which a snapshot may replace. */
    SpaceUsage usage() {
        return usage.get();
    }

    /** Returns the size of the entries and reasons that have been submitted, but not applied yet. */
    long inFlightBytes() {
        return inFlightBytes;
    }

    /** Returns whether all reasons and a new one stay within the limit for writes divided by the given number. */
    boolean hasRoomForReason(long bytes, int divisor) {
        return usage().reasonBytes() + inFlightBytes + bytes <= heapBudget.boundBytes() / divisor;
    }

    /**
     * Counts the requests in flight too, but no more locks than the space has entries, although a request that waits may get
     * more.
     */
    boolean hasRoomForLocks(MemoryEstimate more) {
        if (more.locks <= 0 && more.transactions <= 0) {
            return true;
        }
        SpaceUsage space = usage();
        long most = Math.max(1, space.entries());
        long bytes = bytesOfLocks(
                Math.min(more.locks + inFlightLocks, most), Math.min(more.transactions + inFlightTransactions, most));
        return bytesOfLocks(space.lockedEntries(), space.transactions()) + bytes
                        <= heapBudget.boundBytes() / LOCKS_DIVISOR
                || hasWorkingMemory(bytes);
    }

    private static long bytesOfLocks(long entries, long transactions) {
        return entries * MemoryEstimator.LOCK_BYTES + transactions * MemoryEstimator.TRANSACTION_BYTES;
    }

    /** Returns by how much the indexes would exceed their reserve if they grew by {@code more} bytes. */
    long excessIndexBytes(long more) {
        return Math.max(0, usage().indexBytes() + more - growthBytes() - MIN_INDEX_BYTES);
    }

    boolean hasCapacity(long more, boolean follows) {
        return heapBudget.hasCapacity(keptBytes(), growthBytes(), usage()::indexBytes, more, follows);
    }

    boolean hasReserve(long more) {
        return heapBudget.hasReserve(keptBytes(), growthBytes(), usage()::indexBytes, more);
    }

    boolean hasWorkingMemory(long more) {
        return heapBudget.hasWorkingMemory(keptBytes(), growthBytes(), usage()::indexBytes, more);
    }

    boolean hasRoomForConsumers(long more) {
        return heapBudget.hasRoomForConsumers(keptBytes(), growthBytes(), usage()::indexBytes, more);
    }

    /** Returns the live bytes in the heap, for display. */
    long liveBytes() {
        return heapBudget.estimateLiveBytes(keptBytes(), growthBytes(), usage()::indexBytes);
    }

    /** Returns the live bytes above which writes are refused. */
    long limitBytes() {
        return heapBudget.currentBoundBytes();
    }

    /** Returns the estimated size of the space's data in the heap. */
    long keptBytes() {
        SpaceUsage space = usage();
        return space.fieldBytes()
                - space.bytesOnDisk()
                + space.attemptBytes()
                + space.turnBytes()
                + excessIndexBytes(0)
                + bytesOfLocks(space.lockedEntries(), space.transactions())
                + (long) space.entries() * MemoryEstimator.ENTRY_BYTES
                + COPIES * inFlightBytes;
    }

    private long growthBytes() {
        return (long) usage().entries() * GROWTH_BYTES;
    }

    /** Records that a command is in flight to the engine. */
    InFlight submitted(Command command) {
        MemoryEstimate more = weights.of(command, weight);
        long bytes = command instanceof Command.OfSession asked && asked.request() instanceof Release release
                ? SpaceUsage.bytesOfReason(release.reason())
                : more.entries;
        var added = new InFlight(bytes, Math.max(0, more.locks), Math.max(0, more.transactions));
        inFlightBytes += added.bytes();
        inFlightLocks += added.locks();
        inFlightTransactions += added.transactions();
        return added;
    }

    /** Records that a command has reached the engine. */
    void applied(InFlight added) {
        inFlightBytes -= added.bytes();
        inFlightLocks -= added.locks();
        inFlightTransactions -= added.transactions();
    }

    /** Forgets the commands in flight. */
    void reset() {
        inFlightBytes = 0;
        inFlightLocks = 0;
        inFlightTransactions = 0;
    }
}
