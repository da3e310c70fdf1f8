package org.gridspace.server.net;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.chunk.ChunkService;
import org.jspecify.annotations.Nullable;

/**
 * Registers the spaces served by one process, along with the two components that they share: the service for chunks of
 * large values, and the {@link JeriGateway}. A client can ask for any of the spaces at any port of the process.
 * Thread-safe.
 */
final class SpaceRegistry {
    private final ChunkService chunkService;
    private final Identity identity;
    private final JeriGateway jeriGateway;
    private final Map<UUID, SpaceEventLoop> loops = new ConcurrentHashMap<>();

    SpaceRegistry(ChunkService chunkService, Identity identity) {
        this.chunkService = chunkService;
        this.identity = identity;
        this.jeriGateway = new JeriGateway(identity);
    }

    /** Returns the member that this host runs as, or null in a grid without credentials. */
    @Nullable
    Member member() {
        MemberCredentials keys = identity.credentials();
        return keys == null ? null : keys.member();
    }

    /** Returns whether a client must know the ID of a space, which is then a secret, to get any answer. */
    boolean isPrivate() {
        return identity.isPrivate();
    }

    ChunkService chunkService() {
        return chunkService;
    }

    JeriGateway jeriGateway() {
        return jeriGateway;
    }

    void open(SpaceEventLoop loop) {
        loops.put(loop.spaceId(), loop);
    }

    void close(SpaceEventLoop loop) {
        loops.remove(loop.spaceId(), loop);
    }

    List<LocalReplica> replicas() {
        return List.copyOf(loops.values());
    }

    /** Returns the event loop of the given space, or null if this process does not serve it. */
    @Nullable
    SpaceEventLoop find(UUID spaceId) {
        return loops.get(spaceId);
    }
}
