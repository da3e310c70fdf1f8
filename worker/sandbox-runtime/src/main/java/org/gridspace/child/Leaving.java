package org.gridspace.child;

import org.gridspace.graph.Departure;

/** What a task's objects take along to its master and to other tasks. Immutable. */
final class Leaving implements Departure {
    static final Leaving TASK = new Leaving();

    private Leaving() {}

    @Override
    public boolean isProgramLoader(ClassLoader loader) {
        return loader instanceof JobLoader;
    }
}
