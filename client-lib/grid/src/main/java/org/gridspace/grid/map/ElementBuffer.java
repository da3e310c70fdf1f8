package org.gridspace.grid.map;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Spliterator;
import java.util.stream.IntStream;
import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;

/** Collects the elements for the next batch of a {@code map} call. Not thread-safe. */
public final class ElementBuffer {
    /** The time after which the elements that a slow source has produced are sent, even if they are few. */
    public static final long MAX_READ_NANOS = 100_000_000;

    private static final int CLOCK_PERIOD = 64;

    private final boolean measures;
    private final Deque<Spliterator<?>> unread = new ArrayDeque<>();
    private ElementSizeEstimator sizes = new ElementSizeEstimator();
    private PackedValues.Builder values = new PackedValues.Builder();
    private Demand demand = Demand.NONE;
    private int count;
    private long bytes;
    private long firstAtNanos;
    private boolean isLate;

    /**
     * Describes the batch that the mapping wants.
     *
     * @param maxBytes the estimated size at which the batch ends
     * @param patienceNanos the time after its first element at which the batch ends
     */
    public record Demand(int count, long maxBytes, long patienceNanos) {
        static final Demand NONE = new Demand(0, 0, 0);
    }

    /** @param bytesEach the estimated serialized size of one value */
    record Elements(PackedValues values, long bytesEach) {}

    /** @param measures whether the serialized size of the elements matters */
    public ElementBuffer(boolean measures) {
        this.measures = measures;
    }

    /** Sets the demand until the next {@link #take}, and meets it with unread elements as far as possible. */
    void demand(Demand wanted) {
        demand = wanted;
        checkClock();
        while (wantsMore() && !unread.isEmpty()) {
            if (!unread.getFirst().tryAdvance(this::add)) {
                unread.removeFirst();
            }
        }
    }

    boolean wantsMore() {
        return count < demand.count && bytes() < demand.maxBytes && !isLate;
    }

    int count() {
        return count;
    }

    private long bytes() {
        return values.isRange() ? 0 : bytes;
    }

    void add(@Nullable Object element) {
        values.add(element);
        bytes += values.isRange() || !measures ? Long.BYTES : sizes.bytesOf(element);
        if (++count == 1) {
            firstAtNanos = System.nanoTime();
        } else if (count < CLOCK_PERIOD || count % CLOCK_PERIOD == 0) {
            checkClock();
        }
    }

    private void checkClock() {
        isLate = count > 0 && System.nanoTime() - firstAtNanos > demand.patienceNanos;
    }

    /** Removes and returns the elements, or returns null if there are none. */
    @Nullable
    Elements take() {
        Elements taken = count == 0 ? null : new Elements(values.build(), bytes() / count);
        values = new PackedValues.Builder();
        demand = Demand.NONE;
        count = 0;
        bytes = 0;
        return taken;
    }

    /** Takes back the elements that were taken last. */
    void unread(PackedValues taken) {
        unread.addFirst(IntStream.range(0, taken.size()).mapToObj(taken::get).spliterator());
        sizes = new ElementSizeEstimator();
    }
}
