package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Tells somebody who looks through many entries, a few at a time, which ones have come meanwhile, or have come back. Costs nothing as long as nobody does; one at a time can.
 */
public final class Arrivals {
    private static final int MOST = 1 << 15;

    private @Nullable Heard heard;

    /** What has come since somebody began to listen. */
    public static final class Heard {
        private final LongArrayList numbers = new LongArrayList();
        private boolean complete = true;

        /** Whether nothing was missed: nobody else has begun to listen, and it was asked often enough. */
        public boolean isComplete() {
            return complete;
        }

        /** The numbers of those that have come since this was last asked. */
        public long[] next() {
            long[] next = numbers.toLongArray();
            numbers.clear();
            return next;
        }
    }

    /** Listens from here on, instead of whoever did so before. */
    public Heard listen() {
        if (heard != null) {
            heard.complete = false;
        }
        heard = new Heard();
        return heard;
    }

    /** That one has heard enough. */
    public void leave(Heard listener) {
        if (heard == listener) {
            heard = null;
        }
    }

    /** An entry was put on a shelf. */
    void came(long id) {
        if (heard != null) {
            note(heard, id);
        }
    }

    private void note(Heard listener, long id) {
        if (listener.numbers.size() < MOST) {
            listener.numbers.add(id);
        } else {
            listener.complete = false; // and is forgotten, with all that it has
            heard = null;
        }
    }
}
