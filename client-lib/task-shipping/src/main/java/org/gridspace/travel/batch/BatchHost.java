package org.gridspace.travel.batch;

import java.io.IOException;
import org.gridspace.graph.GraphSizeEstimator;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.WriteHooks;
import org.jspecify.annotations.Nullable;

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

    /** Receives the failure of an element, to which it may add advice. */
    default void onFailure(Throwable failure) {}

    /** Called between two elements. */
    default void endElement() {}

    /** Gives the next element the full limit for output. Returns false if the batch has printed too much for that. */
    default boolean renewOutputLimit() {
        return true;
    }

    /**
     * Returns a copy of a result, like the one that the program would get. A constant is returned as it is.
     *
     * @throws IOException if the result cannot be sent
     */
    default @Nullable Object copy(Object result) throws IOException {
        return result;
    }

    /** Implements {@link #copy} for a process that writes and reads results with the given hooks. */
    static @Nullable Object copy(Object result, WriteHooks writing, ClassLoader loader, ReadHooks reading)
            throws IOException {
        if (GraphSnapshot.of(result, GraphSnapshot.Scope.ALL).reachesSharedObjects()) {
            return result; // writing it would publish it
        }
        try {
            return ObjectGraph.read(ObjectGraph.write(result, writing), loader, reading);
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }
}
