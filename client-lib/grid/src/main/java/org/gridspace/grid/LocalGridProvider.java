package org.gridspace.grid;

import java.util.ServiceLoader;
import org.gridspace.failure.GridUnavailable;

/** Starts embedded grids; found by {@link java.util.ServiceLoader}. Implemented by gridspace-local. */
@FunctionalInterface
public interface LocalGridProvider {
    /** See {@link Grid#local}. */
    Grid start(int workers);

    /** See {@link Grid#local(LocalOptions)}. */
    default Grid start(LocalOptions options) {
        throw new GridUnavailable("this gridspace-local has no LocalOptions: it is older than gridspace-client");
    }

    /** See {@link Grid#inProcess}. */
    default Grid inProcess() {
        throw new GridUnavailable("this gridspace-local has no Grid.inProcess: it is older than gridspace-client");
    }

    /** The one on the class path, for the method of that name. */
    static LocalGridProvider find(String method) {
        return ServiceLoader.load(LocalGridProvider.class, LocalGridProvider.class.getClassLoader())
                .findFirst()
                // the agent's library may be before the program's own, and know nothing of what the program has
                .or(() -> ServiceLoader.load(LocalGridProvider.class).findFirst())
                .orElseThrow(() -> new GridUnavailable(
                        method + " needs gridspace-local (org.gridspace:gridspace-local) on the class path"));
    }
}
