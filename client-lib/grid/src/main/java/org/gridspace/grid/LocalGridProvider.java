package org.gridspace.grid;

import java.util.List;
import java.util.ServiceLoader;
import org.gridspace.annotation.Internal;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.state.TestControl;
import org.jspecify.annotations.Nullable;

/**
 * A service provider that starts embedded grids. It is loaded with {@link java.util.ServiceLoader} and implemented by
 * gridspace-local.
 */
@Internal
@FunctionalInterface
public interface LocalGridProvider {
    /** Implements {@link Grid#local(int)}. */
    Grid start(int workers);

    /** Implements {@link Grid#local(LocalOptions)}. */
    default Grid start(LocalOptions options) {
        throw new GridUnavailable("this version of gridspace-local does not support LocalOptions;"
                + " upgrade it to the version of gridspace-client");
    }

    /** Implements {@link Grid#launch}. */
    default Grid launch(List<Workers> workers) {
        throw new GridUnavailable(
                "this version of gridspace-local does not support Grid.launch; upgrade it to the version of gridspace-client");
    }

    /** Implements {@link Grid#inProcess}. */
    default Grid inProcess() {
        throw new GridUnavailable("this version of gridspace-local does not support Grid.inProcess;"
                + " upgrade it to the version of gridspace-client");
    }

    /**
     * Starts the grid for one run of a {@code GridTest}. The grid also implements {@link TestControl}.
     *
     * @param faultSeed decides which claims and tasks are lost; null for a run without faults
     */
    default Grid startForTest(@Nullable Long faultSeed) {
        throw new GridUnavailable("this version of gridspace-local does not support @GridTest;"
                + " upgrade it to the version of gridspace-client");
    }

    /** Implements {@link TestLender#join}. */
    default TestLender addLender(Grid grid, String owner) {
        throw new GridUnavailable("this version of gridspace-local does not support TestLender;"
                + " upgrade it to the version of gridspace-client");
    }

    /**
     * Returns the provider on the class path.
     *
     * @param method the name of the calling API method, for the error message
     * @return the first provider found
     * @throws GridUnavailable if there is no provider
     */
    static LocalGridProvider find(String method) {
        return ServiceLoader.load(LocalGridProvider.class, LocalGridProvider.class.getClassLoader())
                .findFirst()
                // The Java agent's copy of this library may come from a class loader that cannot see the program's
                // dependencies.
                .or(() -> ServiceLoader.load(LocalGridProvider.class).findFirst())
                .orElseThrow(() -> new GridUnavailable(
                        method + " needs gridspace-local (org.gridspace:gridspace-local) on the class path"));
    }
}
