package org.gridspace.sandbox.runtime;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.graph.GraphSnapshot;

/**
 * Determines which of a job's classes belong to libraries rather than to the program, for use by a
 * {@link GraphSnapshot}. Thread-safe.
 */
final class LibraryClasses implements GraphSnapshot.Scope {
    private final JobClassLoader loader;
    private final Map<Class<?>, Boolean> known = new ConcurrentHashMap<>();

    LibraryClasses(JobClassLoader loader) {
        this.loader = loader;
    }

    @Override
    public boolean isLibrary(Class<?> type) {
        Boolean isLibrary = known.get(type);
        if (isLibrary == null) {
            isLibrary = loader.guard().isLibrary(type.isHidden() ? type.getNestHost() : type);
            known.put(type, isLibrary);
        }
        return isLibrary;
    }

    /** Discards the answers so far, because another jar may have named more of the program's packages. */
    void forget() {
        known.clear();
    }
}
