package org.gridspace.grid;

import java.util.function.ToLongFunction;
import org.gridspace.code.GeneratorUse;
import org.gridspace.graph.TaskRandomSeeder;

/**
 * Assigns streams to the random number generators in the batches of a {@code map} call, and tells the mapping when its
 * results depend on its batches. Confined to one thread.
 */
final class MapGenerators {
    private final GeneratorUse use = new GeneratorUse();
    private boolean areFound;
    private boolean mayBeShared;

    /** Ends the submission of the first batch with a generator, because timing has determined that batch's size. */
    static final class NeedsFixedBatches extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NeedsFixedBatches() {
            super(null, null, false, false);
        }
    }

    /** @param isAdaptive whether the slice has just been read from the source, with a size that depends on timing */
    ToLongFunction<Object> streamsOf(ElementSlice slice, boolean isAdaptive) {
        return generator -> {
            boolean isReseeded = TaskRandomSeeder.mayReseed(generator.getClass());
            areFound |= isReseeded;
            if (isReseeded && isAdaptive) {
                throw new NeedsFixedBatches();
            }
            long stream = use.streamOfBatch(generator, slice.number(), slice.index(), slice.end());
            mayBeShared |= isReseeded && stream != 0;
            return stream;
        };
    }

    /** Returns whether a batch has had a generator that can be reseeded. */
    boolean areFound() {
        return areFound;
    }

    /**
     * Returns whether the numbers of an element may depend on the earlier elements of its batch, so that only a
     * repetition of the whole batch draws them again.
     *
     * @param isOnlyBatch whether there is no other batch, which would have revealed a shared generator
     */
    boolean mayBeShared(boolean isOnlyBatch) {
        return mayBeShared || areFound && isOnlyBatch;
    }
}
