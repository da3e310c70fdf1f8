package org.gridspace.viewer.sight;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.SandboxDemand;

/**
 * A worker as it says it is. Immutable.
 *
 * @param address its machine and process
 * @param slots how many tasks it runs at once
 * @param level the sandbox that it has
 * @param isOpen whether it runs anybody's tasks
 * @param owner whose tasks it runs otherwise; empty if it doesn't say
 * @param missing what keeps it from a stronger sandbox; maybe empty
 * @param javas on what it runs tasks, if it says so
 * @param attributes all that its registration says
 */
public record GridWorker(
        String address,
        int slots,
        SandboxDemand level,
        boolean isOpen,
        String owner,
        String missing,
        List<OfferedJava> javas,
        Map<String, String> attributes) {
    /** Copies the list. */
    public GridWorker {
        javas = List.copyOf(javas);
    }

    /** What its registration says. */
    public static GridWorker of(String address, Map<String, String> attributes) {
        String slots = attributes.getOrDefault("slots", "");
        Optional<SandboxDemand> level =
                SandboxDemand.of(attributes.getOrDefault("sandbox", "").toLowerCase(Locale.ROOT));
        return new GridWorker(
                address,
                slots.matches("\\d{1,6}") ? Integer.parseInt(slots) : 1,
                level.orElse(SandboxDemand.PROCESS),
                !attributes.getOrDefault("accepts", "all").equals("own"),
                attributes.getOrDefault("owner", ""),
                attributes.getOrDefault("missing", ""),
                OfferedJava.of(attributes),
                attributes);
    }

    /** What it is for tasks that need this Java, by its feature version; empty if it can't run them. */
    Optional<GridWorker> with(int java) {
        return java <= LaterTaskEntry.USUAL
                ? Optional.of(this)
                : javas.stream()
                        .filter(its -> its.feature() >= java) // later ones have later tasks
                        .findFirst()
                        .map(its -> new GridWorker(
                                address, slots, its.level(), its.isOpen(), owner, missing, javas, attributes));
    }

    /** Whether it runs tasks of that owner. */
    boolean accepts(String taskOwner) {
        return isOpen || owner.isEmpty() || owner.equals(taskOwner);
    }
}
