package org.gridspace.code;

import org.jspecify.annotations.Nullable;

/**
 * Chooses the {@linkplain org.gridspace.graph.TaskRandomSeeder streams} of the random number generators in one
 * submission or one mapping. A stream depends only on the earlier uses of the same generator, and on the number of the
 * batch. Asking again for the same task gives the same answer. Confined to one thread.
 */
public final class GeneratorUse {
    /** The distance between the streams of two uses. It is odd, so that no two uses start at the same stream. */
    private static final long USE_STRIDE = (1L << 40) + 1;

    /** Static, because a program may pass one generator to several executors and grids. Guarded by itself. */
    private static final WeakIdentityMap<History> HISTORIES = new WeakIdentityMap<>();

    private @Nullable WeakIdentityMap<Claim> claims;

    private static final class History {
        private long uses;
        private boolean wasMapped;
    }

    /** The first of the streams that this use has reserved for one generator, and the batch that has it. */
    private record Claim(long firstStream, long firstBatch) {}

    /** Returns the stream of a generator in a submitted task. */
    public long streamOfTask(Object generator) {
        return claim(generator, false, 0).firstStream;
    }

    /**
     * Returns the stream of a generator in a batch of a mapping. The first batch with the generator gets the first stream,
     * so an element's own generator is never reseeded.
     *
     * @param batch a number that no other batch of the mapping has
     */
    public long streamOfBatch(Object generator, long batch) {
        Claim claim = claim(generator, true, batch);
        return claim.firstStream + (batch == claim.firstBatch ? 0 : batch);
    }

    private Claim claim(Object generator, boolean isMapping, long batch) {
        if (claims == null) {
            claims = new WeakIdentityMap<>();
        }
        return claims.computeIfAbsent(generator, () -> new Claim(reserve(generator, isMapping), batch));
    }

    /** The streams 0, 1, 2 and so on go to a generator's first submissions, or else to the batches of its first mapping. */
    private static long reserve(Object generator, boolean isMapping) {
        synchronized (HISTORIES) {
            History history = HISTORIES.computeIfAbsent(generator, History::new);
            history.wasMapped |= isMapping;
            return history.uses++ * (history.wasMapped ? USE_STRIDE : 1);
        }
    }
}
