package org.gridspace.server.host;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.MemberQuery;

/**
 * Checks during startup that no other running space has the same name. {@link NameConflictResolver} handles conflicts that appear
 * later. Stateless.
 */
final class StartupNameCheck {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration YIELD_TIMEOUT = Duration.ofSeconds(6);
    private static final long POLL_NANOS = Duration.ofMillis(50).toNanos();

    private StartupNameCheck() {}

    static void requireFree(GridDiscovery discovery, String name, UUID id) throws SpaceNameTakenException {
        for (FoundSpace space : rivals(discovery, name, id)) {
            throw new SpaceNameTakenException(space.address());
        }
    }

    /**
     * Fails if another space registered the name first. When two spaces see each other, the one that registered later
     * yields. A space that checked before the other registered does not see the conflict and stays. The earlier space
     * therefore waits a while for the others to leave, and yields itself if they do not.
     */
    static void requireFirst(GridDiscovery discovery, SpaceAddress own) throws SpaceNameTakenException {
        long deadline = System.nanoTime() + YIELD_TIMEOUT.toNanos();
        for (List<FoundSpace> rivals = rivals(discovery, own.name(), own.spaceId());
                !rivals.isEmpty();
                rivals = rivals(discovery, own.name(), own.spaceId())) {
            Optional<FoundSpace> earlier = earlier(discovery, rivals, own);
            if (earlier.isPresent()) {
                throw new SpaceNameTakenException(earlier.get().address());
            } else if (System.nanoTime() - deadline >= 0) {
                throw new SpaceNameTakenException(rivals.get(0).address());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static Optional<FoundSpace> earlier(GridDiscovery discovery, List<FoundSpace> rivals, SpaceAddress own) {
        Map<UUID, Instant> since = new HashMap<>();
        for (FoundMember found : discovery.members(MemberQuery.SPACES.named(own.name()))) {
            since.put(found.info().id(), found.since());
        }
        Comparator<UUID> order = Comparator.comparing((UUID id) -> since.getOrDefault(id, Instant.MAX))
                .thenComparing(Comparator.naturalOrder());
        return rivals.stream()
                .filter(rival -> order.compare(rival.address().spaceId(), own.spaceId()) < 0)
                .findFirst();
    }

    private static List<FoundSpace> rivals(GridDiscovery discovery, String name, UUID id) {
        return discovery.spaces(MemberQuery.SPACES.named(name)).stream()
                .filter(space -> !space.address().spaceId().equals(id))
                .filter(space -> space.isAlive(PROBE_TIMEOUT))
                .toList();
    }
}
