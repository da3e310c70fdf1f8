package org.gridspace.viewer.model;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.client.SpaceClient;

/** Locates the spaces, hosts and workers that the console shows. Thread-safe; methods may block. */
public interface SpaceDirectory extends AutoCloseable {
    /** The attribute of a console's registration that names its space, if it shows only one. */
    String ONLY_SPACE = "space";
    /** Returns whether a name is that of a space which {@code gridspace run} serves inside a program, and which ends with it. */
    static boolean isTemporary(String space) {
        return space.matches("run-\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    }

    /** Returns the names of the currently known spaces. */
    List<String> names();

    /** Returns the names of the spaces that hold no jobs, and that are not polled unless somebody looks at them. */
    default Set<String> unwatched() {
        return Set.of();
    }

    /**
     * Opens a new session with a space.
     *
     * @throws IOException if there is no space with that name or it does not respond
     */
    SpaceClient connect(String name) throws IOException;

    /**
     * Returns the replica hosts of a space, leader first. The list is empty if there are none or they cannot be
     * queried.
     */
    List<SpaceOverview.Host> hosts(String name);

    /** Returns the workers that are registered with trackers. */
    List<GridWorker> workers();

    /** Returns false if no tracker answered the last call of {@link #workers}, which then returned an earlier list. */
    default boolean isCurrent() {
        return true;
    }

    /**
     * Returns the command-line options that a command needs to find the same spaces, such as
     * {@code --tracker 127.0.0.1:4160}. May be empty.
     */
    String commandOptions();

    /** Advertises the console's login address in the grid until this directory is closed. */
    default void announce(String member, String address, Map<String, String> attributes) {}

    @Override
    void close();
}
