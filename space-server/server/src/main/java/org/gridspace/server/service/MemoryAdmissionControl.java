package org.gridspace.server.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.IndexMemory;
import org.gridspace.server.memory.JvmHeapBudget;
import org.gridspace.wire.ClaimRequest.Claim;
import org.gridspace.wire.ClaimRequest.Release;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests for which the heap has too little free memory. The check happens before a request is appended to the
 * log, so all replicas apply the same commands regardless of their heap sizes. Requests that free memory are always
 * admitted, and those that a client needs in order to free memory have an allowance. Confined to the service's thread.
 */
final class MemoryAdmissionControl {
    private static final Logger LOG = System.getLogger(MemoryAdmissionControl.class.getName());
    /** Additional bytes per entry that are needed when tables double or a new index is created. */
    private static final int GROWTH_BYTES = 48;
    /** Memory that the indexes of a space may always use, in addition to {@link #GROWTH_BYTES} for each entry. */
    private static final int MIN_INDEX_BYTES = 512 << 10;
    /** Number of copies of an entry in flight: in the request, in the log's batch and in the log's cache. */
    private static final int COPIES = 3;

    /** However full the heap is, transactions and their locks may use the limit for writes divided by this number. */
    private static final int LOCKS_DIVISOR = 32;

    /** Reasons stay complete while all reasons use less than the limit for writes divided by this number. */
    private static final int COMPLETE_REASONS_DIVISOR = 32;
    /** Like {@link #COMPLETE_REASONS_DIVISOR}, for reasons of up to {@link #SHORT_REASON_CHARS}. */
    private static final int SHORT_REASONS_DIVISOR = 16;

    private static final int SHORT_REASON_CHARS = 100;
    private static final String NO_REASON = "the space had too little memory to keep the reason";

    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long MEBIBYTE = 1 << 20;

    private final String name;
    private final JvmHeapBudget heapBudget;
    private final MemoryEstimator weights = new MemoryEstimator();
    private final MemoryEstimate weight = new MemoryEstimate();
    private long inFlightBytes;
    private long inFlightLocks;
    private long inFlightTransactions;
    private boolean warned;
    private long nextWarningNanos = System.nanoTime();

    /**
     * The amounts that a command may add once it is applied.
     *
     * @param bytes the size of its entries or its reason
     */
    record InFlight(long bytes, long locks, long transactions) {}

    MemoryAdmissionControl(String space, JvmHeapBudget heapBudget) {
        this.name = space;
        this.heapBudget = heapBudget;
    }

    /** Returns the reason for refusing a command, or null if it is admitted. */
    @Nullable
    String refusalOf(Command command, SpaceUsage space) {
        if (!(command instanceof Command.OfSession request)) {
            return null;
        }
        MemoryEstimate more = estimate(request, space);
        if (!hasRoomForLocks(more, space) && !space.isKnown(request.origin())) {
            warnOfRefusal();
            return "the space is too full to lock more entries or to start a transaction: transactions hold "
                    + space.lockedEntries() + " entries, and its host uses " + mebibytes(heapBudget.liveBytes())
                    + " MB of heap. The request had no effect and can safely be retried after transactions have ended"
                    + " or the host has been restarted with a larger -Xmx";
        }
        long bytes = more.entries + more.others + (long) more.lockedWrites * MemoryEstimator.LOCK_BYTES;
        if (bytes == 0) {
            return null;
        }
        if (hasCapacity(space, bytes, more.entries == 0)
                || more.entries > 0 && bytesOf(space.removedBy(request, 0)) >= bytes
                || more.entries > 0 && follows(request, more, space) && hasCapacity(space, bytes, true)
                || more.entries == 0 && (space.hasImmediateMatch(request.request()) || space.needsNoCapacity(request))
                || space.isKnown(request.origin())
                || isNeededByConsumer(request, more, space) && hasRoomForConsumers(space, bytes)) {
            return null;
        }
        warnOfRefusal();
        return full("full");
    }

    private MemoryEstimate estimate(Command command, SpaceUsage space) {
        MemoryEstimate more = weights.of(command, weight);
        if (command instanceof Command.OfSession asked
                && asked.request().asked() instanceof Request.ReadContents page
                && space.locksEntries(page)) {
            more.locks = page.count();
        }
        return more;
    }

    /** Returns a claim or a batch take for as many of its entries as there is memory to lock, and any other command unchanged. */
    Command fitted(Command command, SpaceUsage space) {
        Command fitted = command;
        while (fitted instanceof Command.OfSession asked
                && (asked.request() instanceof Claim || asked.request() instanceof Request.TakeBatch)
                && weights.of(asked, weight).locks > 1
                && !hasRoomForLocks(weight, space)) {
            fitted = new Command.OfSession(asked.session(), limited(asked.request(), (int) weight.locks / 2));
        }
        return fitted;
    }

    private static Operation limited(Operation request, int entries) {
        if (request instanceof Request.TakeBatch take) {
            return new Request.TakeBatch(
                    take.sequence(), take.transaction(), take.templates(), take.timeoutMillis(), entries);
        }
        Claim claim = (Claim) request;
        int count = Math.min(claim.count(), entries);
        return new Claim(
                claim.sequence(),
                claim.template(),
                claim.timeoutMillis(),
                claim.retry(),
                count,
                entries - Math.max(0, count),
                claim.groupField());
    }

    /**
     * Counts the requests in flight too, but no more locks than the space has entries, although a request that waits may get
     * more.
     */
    private boolean hasRoomForLocks(MemoryEstimate more, SpaceUsage space) {
        if (more.locks <= 0 && more.transactions <= 0) {
            return true;
        }
        long most = Math.max(1, space.entries());
        long bytes = bytesOfLocks(
                Math.min(more.locks + inFlightLocks, most), Math.min(more.transactions + inFlightTransactions, most));
        return bytesOfLocks(space.lockedEntries(), space.transactions()) + bytes
                        <= heapBudget.boundBytes() / LOCKS_DIVISOR
                || hasWorkingMemory(space, bytes);
    }

    private static long bytesOfLocks(long entries, long transactions) {
        return entries * MemoryEstimator.LOCK_BYTES + transactions * MemoryEstimator.TRANSACTION_BYTES;
    }

    /** Consumers and their handlers need requests that wait or read, which store no data of the program. */
    private static boolean isNeededByConsumer(Command.OfSession request, MemoryEstimate more, SpaceUsage space) {
        return more.entries == 0
                ? !(request.request().asked() instanceof HeapRequest)
                : space.isNeededByConsumer(request);
    }

    private void warnOfRefusal() {
        if (System.nanoTime() - nextWarningNanos >= 0) {
            nextWarningNanos = System.nanoTime() + WARNING_NANOS;
            LOG.log(
                    Level.WARNING,
                    "the space " + name + " is full, and refuses writes: this host uses "
                            + mebibytes(heapBudget.liveBytes())
                            + " MB of heap. Take or remove entries, or restart the host with a larger -Xmx");
        }
    }

    /**
     * Returns the reason for refusing to receive a request of the given size, or null if it can be received. The
     * request is assumed to follow a take, because its content is not known yet. It may use the heap's reserves if it
     * could be a commit that frees as much as it adds, or the code or a task of a consumer's job.
     */
    @Nullable
    String refusalOf(Command.Origin request, int bytes, boolean hasStartedJob, SpaceUsage space) {
        long more = (long) bytes * COPIES;
        return hasCapacity(space, more, true)
                        || space.isKnown(request)
                        || (hasStartedJob || bytesOf(space.takenBy(request.session())) >= bytes)
                                && hasRoomForConsumers(space, more)
                ? null
                : full("too full for a request of " + mebibytes(bytes) + " MB");
    }

    /** Returns a release with as much of its reason as fits, or null if not even its attempt and due time fit. */
    @Nullable
    Release fitted(long session, Release release, SpaceUsage space) {
        long bytes = space.bytesOfRelease(session, release.transaction());
        return bytes == 0 || hasReserve(space, bytes) ? withFittingReason(release, space) : null;
    }

    private Release withFittingReason(Release release, SpaceUsage space) {
        String reason = release.reason();
        boolean isShared = release.kind() != Release.Kind.POSTPONED // its reason is appended to the last failure's
                && space.hasReason(reason);
        if (isShared || fits(reason, COMPLETE_REASONS_DIVISOR, space)) {
            return release;
        }
        String shortened = shortened(reason);
        return new Release(
                release.sequence(),
                release.transaction(),
                release.kind(),
                release.delayMillis(),
                fits(shortened, SHORT_REASONS_DIVISOR, space) ? shortened : NO_REASON);
    }

    private static String shortened(String reason) {
        return reason.codePointCount(0, reason.length()) <= SHORT_REASON_CHARS
                ? reason
                : reason.substring(0, reason.offsetByCodePoints(0, SHORT_REASON_CHARS - 3)) + "...";
    }

    /** A short reason is worth as much as a result, so it may use the allowance of a write that follows a take. */
    private boolean fits(String reason, int divisor, SpaceUsage space) {
        long bytes = SpaceUsage.bytesOfReason(reason);
        return space.reasonBytes() + inFlightBytes + bytes <= heapBudget.boundBytes() / divisor
                && hasCapacity(space, bytes, divisor == SHORT_REASONS_DIVISOR);
    }

    /**
     * Warns once if this follower's heap is nearly full. A follower must apply everything that the leader has admitted,
     * and the leader's heap may be larger.
     */
    void warnIfFollowerIsFull(SpaceUsage space) {
        if (!warned && !hasCapacity(space, 0, true)) {
            warned = true;
            LOG.log(
                    Level.WARNING,
                    "the heap of this host (" + mebibytes(Runtime.getRuntime().maxMemory())
                            + " MB) is nearly full of replicated data. If it is smaller than the heaps of the"
                            + " space's other hosts, restart this host with a larger -Xmx");
        }
    }

    /**
     * Returns the limit for the indexes of a space. They may always use the memory that is reserved for them. Beyond that, a
     * new index is admitted like a write, and existing ones stay until other data needs their memory.
     */
    IndexMemory indexMemory(SpaceUsage space) {
        return new IndexMemory() {
            @Override
            public boolean mayBuild(long moreBytes) {
                long excess = excessIndexBytes(space, moreBytes + MIN_INDEX_BYTES / 2); // estimates may be a little low
                return excess == 0 || hasCapacity(space, excess - excessIndexBytes(space, 0), false);
            }

            @Override
            public boolean mayKeep(long moreBytes) {
                long excess = excessIndexBytes(space, moreBytes);
                return excess == 0 || hasWorkingMemory(space, excess - excessIndexBytes(space, 0));
            }
        };
    }

    /** Returns by how much the indexes would exceed their reserve if they grew by {@code more} bytes. */
    private static long excessIndexBytes(SpaceUsage space, long more) {
        return Math.max(0, space.indexBytes() + more - growthBytes(space) - MIN_INDEX_BYTES);
    }

    private boolean hasCapacity(SpaceUsage space, long more, boolean follows) {
        return heapBudget.hasCapacity(keptBytes(space), growthBytes(space), space::indexBytes, more, follows);
    }

    private boolean hasReserve(SpaceUsage space, long more) {
        return heapBudget.hasReserve(keptBytes(space), growthBytes(space), space::indexBytes, more);
    }

    private boolean hasWorkingMemory(SpaceUsage space, long more) {
        return heapBudget.hasWorkingMemory(keptBytes(space), growthBytes(space), space::indexBytes, more);
    }

    private boolean hasRoomForConsumers(SpaceUsage space, long more) {
        return heapBudget.hasRoomForConsumers(keptBytes(space), growthBytes(space), space::indexBytes, more);
    }

    private long keptBytes(SpaceUsage space) {
        return space.fieldBytes()
                + space.attemptBytes()
                + excessIndexBytes(space, 0)
                + bytesOfLocks(space.lockedEntries(), space.transactions())
                + (long) space.entries() * MemoryEstimator.ENTRY_BYTES
                + COPIES * inFlightBytes;
    }

    private static long growthBytes(SpaceUsage space) {
        return (long) space.entries() * GROWTH_BYTES;
    }

    private static long bytesOf(SpaceUsage.Amount amount) {
        return amount.fieldBytes() + amount.entries() * MemoryEstimator.ENTRY_BYTES;
    }

    private String full(String how) {
        return "the space is " + how + ": its host uses " + mebibytes(heapBudget.liveBytes())
                + " MB of heap, and the limit for writes is " + mebibytes(heapBudget.currentBoundBytes())
                + " MB. The request had no effect and can safely be retried after entries have"
                + " been taken or the host has been restarted with a larger -Xmx";
    }

    private static long mebibytes(long bytes) {
        return (bytes + MEBIBYTE / 2) / MEBIBYTE;
    }

    /** Records that a command is in flight to the engine. */
    InFlight submitted(Command command, SpaceUsage space) {
        MemoryEstimate more = estimate(command, space);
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

    /**
     * Returns whether the request follows a take, which has freed memory or will do so. This lets a worker write its
     * result into a full space.
     */
    private static boolean follows(Command command, MemoryEstimate more, SpaceUsage space) {
        return space.hasTaken(command.session(), more.transaction);
    }
}
