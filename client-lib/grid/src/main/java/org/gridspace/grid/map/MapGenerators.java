package org.gridspace.grid.map;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.gridspace.code.GeneratorUse;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.TaskRandomSeeder;
import org.gridspace.grid.state.FailureCauses;
import org.jspecify.annotations.Nullable;

/**
 * Assigns streams to the random number generators in the batches of a {@code map} call, and tells the mapping when its
 * results depend on its batches. Confined to one thread.
 */
public final class MapGenerators {
    private final GeneratorUse use = new GeneratorUse();
    private boolean areFound;
    private boolean mayBeShared;
    private boolean hasWarned;

    /** Ends the submission of the first batch with a generator, because timing has determined that batch's size. */
    public static final class NeedsFixedBatches extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NeedsFixedBatches() {
            super(null, null, false, false);
        }
    }

    /**
     * The generators that the elements of a part hold, but no other element of its original batch. They keep that batch's
     * stream. Any other generator may have been drawn from already.
     */
    private static final class OwnGenerators {
        private final ElementSlice slice;
        private @Nullable Set<Object> generators;

        OwnGenerators(ElementSlice slice) {
            this.slice = slice;
        }

        boolean contains(Object generator) {
            if (slice.number() >= 0 || !slice.all().hasObjects()) {
                return false;
            } else if (generators == null) {
                int end = slice.offset() + slice.count();
                generators = heldBy(slice.offset(), end);
                heldBy(0, slice.offset()).forEach(generators::remove);
                heldBy(end, slice.all().size()).forEach(generators::remove);
            }
            return generators.contains(generator);
        }

        private Set<Object> heldBy(int from, int to) {
            Set<Object> held = Collections.newSetFromMap(new IdentityHashMap<>());
            Object[] elements =
                    IntStream.range(from, to).mapToObj(slice.all()::get).toArray();
            var unused = GraphSnapshot.of(elements, new GraphSnapshot.Scope() {
                @Override
                public boolean includes(Object object) {
                    held.add(object);
                    return true;
                }
            });
            return held;
        }
    }

    /** @param isAdaptive whether the slice has just been read from the source, with a size that depends on timing */
    public ToLongFunction<Object> streamsOf(ElementSlice slice, boolean isAdaptive) {
        var own = new OwnGenerators(slice);
        return generator -> {
            boolean isReseeded = TaskRandomSeeder.mayReseed(generator.getClass());
            areFound |= isReseeded;
            if (isReseeded && isAdaptive) {
                throw new NeedsFixedBatches();
            }
            long stream = use.streamOfBatch(generator, own.contains(generator) ? slice.origin() : slice.number());
            mayBeShared |= isReseeded && stream != 0;
            return stream;
        };
    }

    /** Warns once if the division of a failed batch changes the numbers that its elements draw. */
    public void onSplit(Throwable failure) {
        if (mayBeShared && !hasWarned) {
            hasWarned = true;
            DifferenceWarnings.log(
                    "The random numbers of a mapping may differ between runs, because a batch that shares"
                            + " a generator kept failing and was divided: " + FailureCauses.describe(failure)
                            + ". Choose smaller batches with batch(n), or give each element its own seed"
                            + " (docs/guides/map.md#draw-random-numbers)");
        }
    }

    /** Returns whether a batch has had a generator that can be reseeded. */
    public boolean areFound() {
        return areFound;
    }

    /**
     * Returns whether the numbers of an element may depend on the earlier elements of its batch, so that only a
     * repetition of the whole batch draws them again.
     *
     * @param isOnlyBatch whether there is no other batch, which would have revealed a shared generator
     */
    public boolean mayBeShared(boolean isOnlyBatch) {
        return mayBeShared || areFound && isOnlyBatch;
    }
}
