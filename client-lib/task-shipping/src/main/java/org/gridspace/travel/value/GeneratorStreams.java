package org.gridspace.travel.value;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * Assigns a {@linkplain org.gridspace.graph.TaskRandomSeeder stream} to each random number generator of a task. It is
 * part of the task's object graph, so it refers to the task's own copies. Treated as immutable.
 */
public final class GeneratorStreams implements Serializable {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // an object graph does not need Serializable
    final @Nullable Object[] generators;

    final long[] streams;

    /** Assigns each stream to the generator with the same index. All other generators keep their own sequence. */
    public GeneratorStreams(@Nullable Object[] generators, long[] streams) {
        this.generators = generators;
        this.streams = streams;
    }
}
