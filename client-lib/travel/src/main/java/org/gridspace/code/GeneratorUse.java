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

    /** The streams that this use has reserved for one generator. */
    private static final class Claim {
        private final long firstStream;

        /** The elements whose batch has the first stream. */
        private long from;

        private long to = Long.MAX_VALUE;
        private boolean isShared;

        Claim(long firstStream) {
            this.firstStream = firstStream;
        }
    }

    /** Returns the stream of a generator in a submitted task. */
    public long streamOfTask(Object generator) {
        return claim(generator, false).firstStream;
    }

    /**
     * Returns the stream of a generator in a batch of a mapping. The first batch with the generator gets the first stream.
     * If that batch is divided, the first part with the generator inherits the stream, so an element's own generator is
     * never reseeded.
     *
     * @param batch a number that no other batch of the mapping has
     * @param from the index of the batch's first element
     * @param to the index after its last element
     */
    public long streamOfBatch(Object generator, long batch, long from, long to) {
        Claim claim = claim(generator, true);
        if (claim.isShared ? from == claim.from : from >= claim.from && to <= claim.to) {
            claim.from = from;
            claim.to = to;
            return claim.firstStream;
        }
        claim.isShared = true;
        return claim.firstStream + batch;
    }

    private Claim claim(Object generator, boolean isMapping) {
        if (claims == null) {
            claims = new WeakIdentityMap<>();
        }
        return claims.computeIfAbsent(generator, () -> new Claim(reserve(generator, isMapping)));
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
