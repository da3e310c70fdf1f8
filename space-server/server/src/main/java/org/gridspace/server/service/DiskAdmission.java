package org.gridspace.server.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.gridspace.insight.Answer;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.log.DiskRoom;
import org.gridspace.wire.HeapRequest;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link MemoryAdmissionControl} that refuses new data while the disk of a voter is low. Requests that store
 * no data always pass. Confined to the service's thread.
 */
final class DiskAdmission {
    private static final Logger LOG = System.getLogger(DiskAdmission.class.getName());
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** A request of up to this size passes on any disk if draining depends on it. */
    private static final long SMALL_BYTES = 64 << 10;
    /** The part of the margin that the log of a small disk needs while a snapshot is being written. */
    private static final long LOG_BYTES = 5 << 20;

    private final String name;
    private final SpaceMemory memory;
    private final Supplier<DiskRoom> fullest;
    private final RecentRefusals refused;
    private String refusedState = "";
    private long nextWarningNanos = System.nanoTime();

    DiskAdmission(String space, SpaceMemory memory, Supplier<DiskRoom> fullest, RecentRefusals refused) {
        this.refused = refused;
        this.name = space;
        this.memory = memory;
        this.fullest = fullest;
    }

    /** Returns the reason for refusing a request that adds {@code more}, or null if it is admitted. */
    @Nullable
    String refusalOf(Command.OfSession request, MemoryEstimate more) {
        boolean isShared = request.request().asked() instanceof HeapRequest.Sync;
        long bytes = isShared ? more.others : more.entries;
        if (bytes == 0) {
            return null;
        }
        DiskRoom room = fullest.get().afterLogging(memory.inFlightBytes() + bytes);
        if (!room.isLow()) {
            return null;
        }
        SpaceUsage space = memory.usage();
        boolean isResult = isShared || space.hasTaken(request.session(), more.transaction);
        boolean drains = isShared
                ? space.needsNoCapacity(request)
                : space.isNeededByConsumer(request) || bytesOf(space.removedBy(request, 0)) >= bytes;
        long missing = -room.spare();
        long forDraining = Math.max(room.margin() / 2, Math.min(room.margin() * 3 / 4, room.margin() - LOG_BYTES));
        if (isResult && missing <= room.margin() / 2
                || drains && (missing <= forDraining || bytes <= SMALL_BYTES)
                || space.isKnown(request.origin())) {
            return null;
        }
        String state = stateOf(room);
        if (fullest.get().spare() < room.margin()) { // otherwise only this request is too large
            refused.add(bytes, isResult);
            refusedState = state;
        }
        if (System.nanoTime() - nextWarningNanos >= 0) {
            nextWarningNanos = System.nanoTime() + WARNING_NANOS;
            LOG.log(
                    Level.WARNING,
                    "the space " + name + " is full, and refuses writes: " + state
                            + ". Take or remove entries, or make room on that disk");
        }
        return "the space is full: " + state + ". The request had no effect and can safely be retried after entries"
                + " have been taken or room has been made on that disk";
    }

    /**
     * Returns what the space has just refused for lack of disk space, or would refuse now. A recent refusal counts whatever room
     * there is now, because each snapshot frees the log for a moment.
     */
    Answer.Shortage shortage() {
        if (refused.hasRecent(false)) {
            return new Answer.Shortage(true, refused.hasRecent(true), true, refusedState);
        }
        DiskRoom room = fullest.get().afterLogging(1);
        return room.isLow()
                ? new Answer.Shortage(true, -room.spare() > room.margin() / 2, true, stateOf(room))
                : Answer.Shortage.NONE;
    }

    private static String stateOf(DiskRoom room) {
        return room.disk() + " has " + MemoryAdmissionControl.mebibytes(room.free()) + " MB free, and writing needs "
                + (MemoryAdmissionControl.mebibytes(room.reserve()) + 1) + " MB, including the reserve for snapshots";
    }

    /** Returns the size of some entries, wherever their values lie. */
    static long bytesOf(SpaceUsage.Amount amount) {
        return amount.fieldBytes() + amount.entries() * MemoryEstimator.ENTRY_BYTES;
    }
}
