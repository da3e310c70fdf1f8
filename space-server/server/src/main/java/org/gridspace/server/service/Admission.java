package org.gridspace.server.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.gridspace.server.engine.Occupancy;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.memory.HeapRoom;
import org.jspecify.annotations.Nullable;

/**
 * Refuses what the heap has no room for, before the log has it: replicas do the same whatever their heaps are. What gives room back, or is
 * needed for that, always goes on. Confined to the service's thread.
 */
final class Admission {
    private static final Logger LOG = System.getLogger(Admission.class.getName());
    /** What an entry takes when tables double, or in a new index. */
    private static final int GROWTH_BYTES = 48;
    /** On its way to the engine an entry is in the request, in the log's batch and in the log's cache. */
    private static final int COPIES = 3;

    private static final long MEBIBYTE = 1 << 20;

    private final HeapRoom room;
    private final Weights weights = new Weights();
    private final Weight weight = new Weight();
    private long underWay;
    private boolean warned;

    Admission(HeapRoom room) {
        this.room = room;
    }

    /** Why a request can't be done now; null if it can. */
    @Nullable
    String refusalOf(Command command, Occupancy space) {
        if (!(command instanceof Command.OfSession request)) {
            return null;
        }
        Weight more = weights.of(request, weight);
        long bytes = more.entries + more.others;
        if (bytes == 0) {
            return null;
        }
        if (hasRoom(space, bytes, more.entries == 0)
                || more.entries > 0 && follows(request, more, space) && hasRoom(space, bytes, true)
                || more.entries == 0 && (space.finds(request.request()) || space.isDoneInPlace(request))
                || space.isKnown(request.origin())) {
            return null;
        }
        return full("full");
    }

    /** Why a request of so many bytes, which may belong to a take, can't even be received now; null if it can. */
    @Nullable
    String refusalOf(Command.Origin request, int bytes, Occupancy space) {
        return hasRoom(space, (long) bytes * COPIES, true) || space.isKnown(request)
                ? null
                : full("too full for a request of " + mebibytes(bytes) + " MB");
    }

    /** This replica has done what the leader accepted, whose heap may be larger. */
    void followed(Occupancy space) {
        if (!warned && !hasRoom(space, 0, true)) {
            warned = true;
            LOG.log(
                    Level.WARNING,
                    "the heap of this host, " + mebibytes(Runtime.getRuntime().maxMemory())
                            + " MB, is nearly full of what it has to keep. If it's smaller than those of the space's other hosts, start this one again with a larger -Xmx");
        }
    }

    private boolean hasRoom(Occupancy space, long more, boolean follows) {
        long entries = space.entries();
        long kept = space.fieldBytes() + entries * Weights.ENTRY_BYTES + COPIES * underWay;
        return room.has(kept, entries * GROWTH_BYTES, space::indexBytes, more, follows);
    }

    private String full(String how) {
        return "the space is " + how + ": its host's heap keeps " + mebibytes(room.liveBytes()) + " MB, and more than "
                + mebibytes(room.boundBytes())
                + " MB would leave it too little to work with. Nothing happened, and trying again is"
                + " safe: there is room when entries have been taken, or when the host runs with a larger -Xmx";
    }

    private static long mebibytes(long bytes) {
        return (bytes + MEBIBYTE / 2) / MEBIBYTE;
    }

    /** A request is on its way to the engine; answers how many bytes of entries it brings. */
    long submitted(Command command) {
        long bytes = weights.of(command, weight).entries;
        underWay += bytes;
        return bytes;
    }

    /** So many bytes of entries have arrived there. */
    void applied(long bytes) {
        underWay -= bytes;
    }

    /** Nothing is on its way any more. */
    void forget() {
        underWay = 0;
    }

    /** Whether the request belongs to a take, which has given room back or will: a worker can write its result into a full space. */
    private static boolean follows(Command command, Weight more, Occupancy space) {
        return space.hasTaken(command.session(), more.transaction);
    }
}
