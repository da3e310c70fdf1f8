package org.gridspace.server.engine;

import org.gridspace.vocabulary.heap.HeapId;

/** Gives tests in other packages access to an engine's shared heaps. */
public final class HeapContents {
    private HeapContents() {}

    /** Returns whether a heap exists. */
    public static boolean exists(SpaceEngine engine, HeapId heap) {
        return engine.state().heaps().get(heap) != null;
    }

    /** Returns the number of nodes in a heap. */
    public static int nodes(SpaceEngine engine, HeapId heap) {
        return engine.state().heaps().get(heap).nodes().size();
    }
}
