package org.gridspace.server.host;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.StoredSpaces;

/**
 * Resolves a conflict between two running spaces with the same name. Such a conflict arises if no tracker was available
 * when they started, or if two networks are joined. Neither space is stopped, because both may contain entries.
 * Instead, one space gives up the name for as long as the other exists. The space that gave up the name is then
 * advertised as {@code NAME~} followed by the start of its ID, and keeps serving its existing clients. Confined to one
 * thread.
 */
final class NameConflictResolver {
    private static final Logger LOG = System.getLogger(NameConflictResolver.class.getName());
    /** The interval between checks. */
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
    /** The delay of the extra check after a registration. */
    static final Duration RECHECK_DELAY = Duration.ofSeconds(2);

    /**
     * The number of checks after which this space yields if the other space should yield but does not, because it
     * cannot see this one.
     */
    private static final int MAX_CONFLICT_CHECKS = 3;

    /**
     * Orders spaces by their claim to the name. A space on disk, which will use the name again after a restart,
     * precedes one in memory; otherwise the one that registered earlier comes first.
     */
    private static final Comparator<FoundMember> ORDER = Comparator.comparing(
                    (FoundMember space) -> !StoredSpaces.isStored(space.info()))
            .thenComparing(FoundMember::since)
            .thenComparing(space -> space.info().id());

    private final UUID id;
    private final String name;
    private final Predicate<FoundMember> alive;
    private boolean yielded;
    private int conflictChecks;

    /**
     * Creates a resolver for one space.
     *
     * @param alive tests whether another space is really running; a tracker may list a stopped space for another 30 s
     */
    NameConflictResolver(UUID id, String name, Predicate<FoundMember> alive) {
        this.id = id;
        this.name = name;
        this.alive = alive;
    }

    /** Returns the name under which the space should be advertised. */
    String name() {
        return yielded ? name + "~" + id.toString().substring(0, 8) : name;
    }

    /** Returns the queries that find this space and its rivals. */
    List<MemberQuery> queries() {
        return Stream.of(name, name()).distinct().map(MemberQuery.SPACES::named).toList();
    }

    /** Checks the registered members for a conflict, and returns whether {@link #name} has changed. */
    boolean check(List<FoundMember> members) {
        Optional<FoundMember> own =
                members.stream().filter(member -> member.info().id().equals(id)).findFirst();
        Optional<FoundMember> rival = members.stream()
                .filter(member -> member.info().kind().equals(MemberInfo.SPACE)
                        && member.info().name().equals(name)
                        && !member.info().id().equals(id)
                        && !StartupNameCheck.isStarting(member))
                .min(ORDER)
                .filter(alive);
        if (own.isEmpty()) {
            return false; // this space is not registered with these trackers
        }
        boolean before = yielded;
        conflictChecks = rival.isPresent() ? conflictChecks + 1 : 0;
        yielded = rival.isPresent()
                && (yielded || conflictChecks > MAX_CONFLICT_CHECKS || ORDER.compare(rival.get(), own.get()) < 0);
        if (yielded && !before) {
            MemberInfo other = rival.get().info();
            LOG.log(
                    Level.WARNING,
                    "Two spaces are named " + name + ". Space " + other.id() + " at " + other.address()
                            + " keeps the name; this space is advertised as " + name()
                            + " while the other one is running. Neither space loses data");
        } else if (before && !yielded) {
            LOG.log(Level.INFO, "The name conflict is over; this space is advertised as " + name + " again");
        }
        return yielded != before;
    }
}
