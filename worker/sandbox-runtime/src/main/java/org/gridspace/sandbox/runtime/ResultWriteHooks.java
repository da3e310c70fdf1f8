package org.gridspace.sandbox.runtime;

import org.gridspace.graph.WriteHooks;

/** Customizes the serialization of the objects that a task sends to its master or to other tasks. Immutable. */
final class ResultWriteHooks implements WriteHooks {
    static final ResultWriteHooks TASK = new ResultWriteHooks();

    private ResultWriteHooks() {}

    @Override
    public boolean isProgramLoader(ClassLoader loader) {
        return loader instanceof JobClassLoader;
    }

    /** Without the master's analysis, no class is known to be the program's. */
    @Override
    public boolean isLibrary(Class<?> type) {
        return true;
    }
}
