package org.gridspace.server.host;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;

/**
 * Sees to it that a name stands for one space, when two of them meet that have both been at work for a while: no tracker was there when they started, or two
 * networks were joined. Neither is ended, as both may hold entries. One steps aside: it is found as {@code NAME~} and the beginning of its identity as long as the
 * other one is there, and goes on serving those who have found it. Confined to one thread.
 */
final class NameWatch {
    private static final Logger LOG = System.getLogger(NameWatch.class.getName());
    /** How often to look. */
    static final Duration PAUSE = Duration.ofSeconds(30);
    /** When to look again after a registration. */
    static final Duration SOON = Duration.ofSeconds(2);

    /** So many looks show another space that ought to step aside and doesn't, as the first release doesn't: then this one does. */
    private static final int PATIENCE = 3;

    /** Whoever comes first keeps the name: a space on disk, which will be back under it, before one in memory; then the one that joined earlier. */
    private static final Comparator<FoundMember> ORDER = Comparator.comparing(
                    (FoundMember space) -> isInMemory(space.info()))
            .thenComparing(FoundMember::since)
            .thenComparing(space -> space.info().id());

    private final UUID id;
    private final String name;
    private final Predicate<FoundMember> alive;
    private boolean aside;
    private int looks;

    /**
     * For one space.
     *
     * @param alive whether another one is there, which a tracker may say for half a minute too long
     */
    NameWatch(UUID id, String name, Predicate<FoundMember> alive) {
        this.id = id;
        this.name = name;
        this.alive = alive;
    }

    static boolean isInMemory(MemberInfo space) {
        return "memory".equals(space.attributes().getOrDefault("durability", "memory"));
    }

    /** The name that it is to be found by. */
    String name() {
        return aside ? name + "~" + id.toString().substring(0, 8) : name;
    }

    /** Looks at what the trackers know; returns whether {@link #name} has changed. */
    boolean look(List<FoundMember> members) {
        Optional<FoundMember> own =
                members.stream().filter(member -> member.info().id().equals(id)).findFirst();
        Optional<FoundMember> rival = members.stream()
                .filter(member -> member.info().kind().equals(MemberInfo.SPACE)
                        && member.info().name().equals(name)
                        && !member.info().id().equals(id))
                .min(ORDER)
                .filter(alive);
        if (own.isEmpty()) {
            return false; // not registered where the others are
        }
        boolean before = aside;
        looks = rival.isPresent() ? looks + 1 : 0;
        aside = rival.isPresent() && (aside || looks > PATIENCE || ORDER.compare(rival.get(), own.get()) < 0);
        if (aside && !before) {
            MemberInfo other = rival.get().info();
            LOG.log(
                    Level.WARNING,
                    "There are two spaces named " + name + ": the name goes to " + other.id() + " at " + other.address()
                            + ", and this one is found as " + name()
                            + " as long as that one is there. Both keep all they have");
        } else if (before && !aside) {
            LOG.log(Level.INFO, "The space is found as " + name + " again");
        }
        return aside != before;
    }
}
