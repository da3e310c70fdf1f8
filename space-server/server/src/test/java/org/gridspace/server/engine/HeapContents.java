package org.gridspace.server.engine;

import org.gridspace.vocabulary.heap.HeapId;

/** A look into an engine's heaps, for tests of other packages. */
public final class HeapContents {
    private HeapContents() {}

    /** How many nodes a heap has. */
    public static int nodes(SpaceEngine engine, HeapId heap) {
        return engine.state().heaps().get(heap).nodes().size();
    }
}
