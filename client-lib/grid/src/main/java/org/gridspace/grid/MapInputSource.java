package org.gridspace.grid;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the input elements of a {@code map} call in slices. Slices that were handed out and then returned come
 * first, followed by new elements from the program's source. Confined to one thread.
 */
final class MapInputSource {
    /** The time after which the elements that a slow source has produced are sent, even if they are few. */
    private static final long MAX_READ_NANOS = 100_000_000;

    private static final int CLOCK_PERIOD = 64;

    private final Spliterator<?> source;
    private final boolean measures;
    private ElementSizeEstimator sizes = new ElementSizeEstimator();
    private Spliterator<?> unread = Spliterators.emptySpliterator();
    private long nextNumber;
    private final Queue<ElementSlice> returned = new PriorityQueue<>(Comparator.comparingLong(ElementSlice::index));
    private long returnedCount;
    private long total;
    private long read;
    private boolean isExhausted;

    /** @param measures whether the serialized size of the elements matters */
    MapInputSource(Spliterator<?> source, boolean measures) {
        this.source = source;
        this.measures = measures;
        this.total = source.getExactSizeIfKnown();
    }

    /** Returns the number of all elements, or -1 while it is unknown. */
    long total() {
        return total;
    }

    /** Returns the number of elements that have not been handed out, or -1 while it is unknown. */
    long remaining() {
        return total < 0 ? -1 : Math.max(0, total - read) + returnedCount;
    }

    /** Returns the index of the first element that was put back, or {@link Long#MAX_VALUE} if there is none. */
    long firstReturned() {
        ElementSlice first = returned.peek();
        return first == null ? Long.MAX_VALUE : first.index();
    }

    /** Returns the index of the first element of the next slice. */
    long nextIndex() {
        return Math.min(read, firstReturned());
    }

    /** Puts elements back, so that they are handed out again. */
    void putBack(ElementSlice slice) {
        if (slice.count() > 0) {
            returned.add(slice);
            returnedCount += slice.count();
        }
    }

    /** Takes back the slice that was read last, as if it had not been read, and gives the next slice the given number. */
    void unread(ElementSlice slice, long number) {
        unread = IntStream.range(0, slice.count()).mapToObj(slice.values()::get).spliterator();
        sizes = new ElementSizeEstimator();
        read = slice.index();
        nextNumber = number;
    }

    /**
     * Returns at most {@code count} elements, or null if none are left.
     *
     * @param maxBytes the estimated size at which the slice ends
     * @param mayHurry whether a slow source ends the slice early
     */
    @Nullable
    ElementSlice next(int count, long maxBytes, boolean mayHurry) {
        ElementSlice again = returned.poll();
        if (again == null) {
            return read(count, maxBytes, mayHurry);
        }
        returnedCount -= again.count();
        int taken = Math.min(again.count(), Math.min(count, again.maxBatch()));
        putBack(again.part(taken, again.count()));
        return again.part(0, taken);
    }

    private @Nullable ElementSlice read(int count, long maxBytes, boolean mayHurry) {
        var batch = new Collector();
        long startNanos = System.nanoTime();
        int size = 0;
        while (size < count && batch.bytes() < maxBytes) {
            if (!unread.tryAdvance(batch) && (isExhausted || !source.tryAdvance(batch))) {
                isExhausted = true;
                total = read + size;
                break;
            }
            size++;
            boolean isClockDue = size < CLOCK_PERIOD || size % CLOCK_PERIOD == 0;
            if (isClockDue && mayHurry && System.nanoTime() - startNanos > MAX_READ_NANOS) {
                break;
            }
        }
        long index = read;
        read += size;
        return size == 0
                ? null
                : new ElementSlice(index, batch.values.build(), 0, size, batch.bytes() / size, size, 0, nextNumber++);
    }

    private final class Collector implements Consumer<@Nullable Object> {
        private final PackedValues.Builder values = new PackedValues.Builder();
        private long bytes;

        @Override
        public void accept(@Nullable Object element) {
            values.add(element);
            bytes += values.isRange() || !measures ? Long.BYTES : sizes.bytesOf(element);
        }

        long bytes() {
            return values.isRange() ? 0 : bytes;
        }
    }
}
