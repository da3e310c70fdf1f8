package org.gridspace.grid.map;

import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.gridspace.grid.state.TaskWindow;

/**
 * Chooses how many batches of a {@code map} call may be in flight at once, without knowing the grid's size. This limit
 * grows while batches start immediately, and shrinks while they wait a long time for a worker. It settles at 1.5 to 3
 * times the number of tasks that the workers can run at once. Confined to one thread.
 */
public final class MapWindow {
    static final int MIN = 8;

    /** The maximum size, unless the grid is {@linkplain #fitTo large}. */
    static final int MAX = 4_096;

    private static final int BATCHES_PER_SLOT = 4;

    /** The limit of widening by batches that do not report their running time. */
    private static final int MAX_UNTIMED = 256;

    /** The batches beyond the slots, which a worker runs while others wait for them. */
    private static final int MAX_BLOCKED = 64;

    private static final long NOISE_NANOS = 5_000_000;
    private static final long MAX_LATENCY_NANOS = 100_000_000;

    /** Silence widens a small window quickly, and a large one slowly because the workers may only be starting. */
    private static final int SMALL = 64;

    private static final long SHORT_SILENCE_NANOS = 250_000_000;
    private static final long LONG_SILENCE_NANOS = 1_000_000_000;

    /** The size that a stream assumes for results before it has seen one: the limit of a worker's default policy. */
    private static final long UNKNOWN_RESULT_BYTES = 16 << 20;

    private double size = MIN;
    private int min = MIN;
    private int max = MAX;
    private long maxBySilence = Long.MAX_VALUE;
    private long latencyNanos = MAX_LATENCY_NANOS;
    private long lastRanNanos;
    private long silentNanos;

    /** Returns a window whose results fit into the given memory while their size is still unknown. */
    public static MapWindow ofStream(long maxBytes) {
        var window = new MapWindow();
        window.maxBySilence = Math.max(MIN, maxBytes / UNKNOWN_RESULT_BYTES);
        return window;
    }

    /** Returns a window that is never smaller than the given size. */
    public static MapWindow atLeast(int size) {
        var window = new MapWindow();
        window.min = Math.max(MIN, Math.min(MAX, size));
        window.size = window.min;
        return window;
    }

    public int size() {
        return (int) size;
    }

    /** Raises the maximum, once it has been reached, according to the size of the job's {@link TaskWindow}. */
    public void fitTo(IntSupplier taskWindow) {
        if (size >= max) {
            max = Math.max(max, taskWindow.getAsInt() / TaskWindow.TASKS_PER_SLOT * BATCHES_PER_SLOT);
        }
    }

    /**
     * Learns from a finished batch.
     *
     * @param ranNanos its running time, or 0 if it is unknown
     * @param wasAwaited whether the program had to wait for results meanwhile; if not, more batches would not help
     */
    public void onFinished(long ranNanos, long roundTripNanos, boolean wasAwaited) {
        silentNanos = 0;
        maxBySilence = Long.MAX_VALUE; // the mapping now reserves memory for the results of each batch
        if (ranNanos == 0) {
            size += wasAwaited && size < MAX_UNTIMED ? 1 : 0;
            return;
        }
        lastRanNanos = ranNanos;
        latencyNanos = Math.min(latencyNanos, roundTripNanos - ranNanos);
        long queuedNanos = roundTripNanos - ranNanos - latencyNanos;
        long scaleNanos = Math.max(NOISE_NANOS, Math.max(ranNanos, latencyNanos));
        if (queuedNanos > 2 * scaleNanos) {
            size = Math.max(min, size - 0.5);
        } else if (wasAwaited && queuedNanos < scaleNanos / 2) {
            size = Math.min(max, size + 1);
        }
    }

    /**
     * Records a wait with a full window in which no batch finished. Long elements thus fill a large grid too. The cause
     * may also be an outage or a slow start, so the window grows only slowly beyond what the grid's slots can use.
     */
    public void onSilence(long nanos, LongSupplier slots) {
        silentNanos += nanos;
        if (silentNanos >= Math.max(2 * lastRanNanos, size < SMALL ? SHORT_SILENCE_NANOS : LONG_SILENCE_NANOS)) {
            silentNanos = 0;
            double useful = Math.max(2 * MIN, 2.0 * slots.getAsLong());
            double wider = size < useful ? Math.min(useful, 2 * size) : Math.min(useful + MAX_BLOCKED, size + 1);
            size = Math.max(size, Math.min(Math.min(max, maxBySilence), wider));
        }
    }
}
