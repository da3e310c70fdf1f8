package org.gridspace.server.net;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.gridspace.server.piece.PieceDesk;
import org.jspecify.annotations.Nullable;

/** The spaces of one process, of which any may be asked for at any of its ports, and the pieces of what is too large for them. Thread-safe. */
final class Doors {
    private final PieceDesk pieces;
    private final @Nullable Membership keys;
    private final CallDoor calls;
    private final Map<UUID, SpaceLoop> loops = new ConcurrentHashMap<>();

    Doors(PieceDesk pieces, @Nullable Membership keys) {
        this.pieces = pieces;
        this.keys = keys;
        this.calls = new CallDoor(keys != null);
    }

    /** Who the host is; null without keys. */
    @Nullable
    Member member() {
        return keys == null ? null : keys.member();
    }

    PieceDesk pieces() {
        return pieces;
    }

    CallDoor calls() {
        return calls;
    }

    void open(SpaceLoop loop) {
        loops.put(loop.spaceId(), loop);
    }

    void close(SpaceLoop loop) {
        loops.remove(loop.spaceId(), loop);
    }

    /** The loop of that space, null if it isn't here. */
    @Nullable
    SpaceLoop find(UUID spaceId) {
        return loops.get(spaceId);
    }
}
