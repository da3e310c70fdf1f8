package org.gridspace.travel.batch;

import org.gridspace.graph.GraphSizeEstimator;

/** Connects a {@link MapBatch} with the process that runs it. The defaults suit a batch that runs on a plain thread. */
public interface BatchHost {
    /** Returns whether the batch's result is no longer wanted. */
    default boolean isCancelled() {
        return false;
    }

    /** Calls {@link GraphSizeEstimator#add}, with the permissions that it needs. */
    default long measure(Object result, GraphSizeEstimator sizes) {
        return sizes.add(result);
    }

    /** Gives the next element the full limit for output. Returns false if the batch has printed too much for that. */
    default boolean renewOutputLimit() {
        return true;
    }
}
