package org.gridspace.admin.space;

import java.util.List;
import java.util.Map;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.job.GridWorker;

/**
 * Locates the hosts and workers that the console shows. The default methods describe a grid without a tracker or
 * replicas. Thread-safe; methods may block.
 */
@FunctionalInterface
public interface MemberDirectory extends AutoCloseable {
    /** Returns the workers of the grid. */
    List<GridWorker> workers();

    /** Returns the problems of the trackers and of the console's credentials. Does not block. */
    default List<Finding> problems() {
        return List.of();
    }

    /** Returns false if nobody answered the last call of {@link #workers}, which then returned an earlier list. */
    default boolean isCurrent() {
        return true;
    }

    /** Returns the replicas of a space. */
    default SpaceReplicas replicas(String name) {
        return SpaceReplicas.NONE;
    }

    /**
     * Returns the command-line options that a command needs to find the same grid, such as
     * {@code --tracker 127.0.0.1:4160}. May be empty.
     */
    default String commandOptions() {
        return "";
    }

    /** Advertises the console's login address in the grid until this directory is closed. */
    default void announce(String member, String address, Map<String, String> attributes) {}

    @Override
    default void close() {}
}
