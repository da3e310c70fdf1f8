package org.gridspace.admin.space;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.gridspace.client.SpaceClient;

/** Locates the spaces, hosts and workers that the console shows. Thread-safe; methods may block. */
public interface SpaceDirectory extends MemberDirectory {
    /** The attribute of a console's registration that names its space, if it shows only one. */
    String ONLY_SPACE = "space";

    /** Returns the names of the currently known spaces. */
    List<String> names();

    /**
     * The facts about a space that decide whether the console misses it when it disappears.
     *
     * @param isDeliberate whether somebody has started or replicated this very space; every node has a space anyway
     */
    record Registration(String name, UUID id, boolean isDurable, boolean isDeliberate) {}

    /** Returns the registrations of the spaces. Without one, a space is shown only while {@link #names} has it. */
    default List<Registration> registrations() {
        return List.of();
    }

    /** Returns the names of the spaces that hold no jobs, and that are not polled unless somebody looks at them. */
    default Set<String> unwatched() {
        return Set.of();
    }

    /** Returns the names of the spaces of nodes that say they hold no jobs. */
    default Set<String> idle() {
        return Set.of();
    }

    /**
     * Opens a new session with a space.
     *
     * @throws IOException if there is no space with that name or it does not respond
     */
    SpaceClient connect(String name) throws IOException;
}
