package org.gridspace.server.host;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.keys.Identity;

/**
 * Checks during startup that no other running space has the same name. {@link NameConflictResolver} handles conflicts that appear
 * later. Stateless.
 */
final class StartupNameCheck {
    /** The attribute of a space that has not passed this check yet, and to which no other space gives up its name. */
    static final String STARTING = "starting";

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration YIELD_TIMEOUT = Duration.ofSeconds(6);
    private static final long POLL_NANOS = Duration.ofMillis(50).toNanos();

    /** A running space comes before all that are starting, and these are in the order of their registration. */
    private static final Comparator<FoundMember> BY_CLAIM = Comparator.comparing(StartupNameCheck::isStarting)
            .thenComparing(FoundMember::since)
            .thenComparing(member -> member.info().id());

    private StartupNameCheck() {}

    static boolean isStarting(FoundMember space) {
        return space.info().attributes().containsKey(STARTING);
    }

    static void requireFree(GridDiscovery discovery, String name, UUID id) throws SpaceNameTakenException {
        for (FoundSpace space : discovery.spaces(MemberQuery.SPACES.named(name))) {
            if (!is(space, id) && space.isAlive(PROBE_TIMEOUT)) {
                throw new SpaceNameTakenException(space.address());
            }
        }
    }

    /**
     * Fails if another space has the name. When two starting spaces see each other, the one that registered later
     * yields. A space that checked before the other registered does not see the conflict and stays. The earlier space
     * therefore waits until the others have left, and yields if one of them has started or time runs out. Only a list that
     * shows this space can prove that it is alone, because a tracker that answers too late seems to list nothing.
     */
    static void requireFirst(GridDiscovery discovery, SpaceAddress own, Identity identity)
            throws SpaceNameTakenException {
        long deadline = System.nanoTime() + YIELD_TIMEOUT.toNanos();
        while (true) {
            boolean isLate = System.nanoTime() - deadline >= 0;
            List<FoundSpace> running = discovery.members(MemberQuery.SPACES.named(own.name())).stream()
                    .sorted(BY_CLAIM)
                    .flatMap(member -> FoundSpace.of(member.info(), identity).stream())
                    .filter(space -> is(space, own.spaceId()) || !hasPortOf(space, own) && space.isAlive(PROBE_TIMEOUT))
                    .toList();
            Optional<FoundSpace> rival =
                    running.stream().filter(space -> !is(space, own.spaceId())).findFirst();
            if (rival.isEmpty() && (isLate || !running.isEmpty())) {
                return;
            } else if (rival.isPresent() && (isLate || !is(running.getFirst(), own.spaceId()))) {
                throw new SpaceNameTakenException(rival.get().address());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Such a space is dead, but a probe cannot tell, because the port's new owner does not answer yet. */
    private static boolean hasPortOf(FoundSpace space, SpaceAddress own) {
        return space.address().port() == own.port() && space.address().host().equals(own.host());
    }

    private static boolean is(FoundSpace space, UUID id) {
        return space.address().spaceId().equals(id);
    }
}
