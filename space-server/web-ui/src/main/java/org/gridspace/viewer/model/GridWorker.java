package org.gridspace.viewer.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.SandboxDemand;

/**
 * A worker as described by its tracker registration. Immutable.
 *
 * @param address the machine and process of the worker
 * @param slots how many tasks it runs concurrently
 * @param level its sandbox level
 * @param isOpen whether it runs tasks of any owner
 * @param owner the owner whose tasks it runs if {@code isOpen} is false, or empty if not reported
 * @param missing what the worker lacks for a stronger sandbox; may be empty
 * @param javas the Java runtimes that it offers, if reported
 * @param attributes all attributes of its registration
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

    /** Parses the attributes of a worker's registration. */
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

    /**
     * Returns this worker with the settings that apply to tasks for the given Java feature version, or empty if it
     * cannot run them.
     */
    Optional<GridWorker> with(int java) {
        return java <= QueuedTaskEntry.OLDEST_JAVA
                ? Optional.of(this)
                : javas.stream()
                        .filter(its -> its.feature() >= java) // newer runtimes also run older tasks
                        .findFirst()
                        .map(its -> new GridWorker(
                                address, slots, its.level(), its.isOpen(), owner, missing, javas, attributes));
    }

    /** Returns whether the worker runs tasks of the given owner. */
    boolean accepts(String taskOwner) {
        return isOpen || owner.isEmpty() || owner.equals(taskOwner);
    }
}
