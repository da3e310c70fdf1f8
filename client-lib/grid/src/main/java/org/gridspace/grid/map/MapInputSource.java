package org.gridspace.grid.map;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the input elements of a {@code map} call in slices. Slices that were handed out and then returned come
 * first, followed by new elements from the program's source. Confined to one thread.
 */
public final class MapInputSource {
    private final SourceReader reader;
    private final Queue<ElementSlice> returned = new PriorityQueue<>(Comparator.comparingLong(ElementSlice::index));
    private long returnedCount;
    private long read;
    private long nextNumber;
    private @Nullable ElementSlice lastRead;

    public MapInputSource(SourceReader reader) {
        this.reader = reader;
    }

    /** Returns the number of all elements, or -1 while it is unknown. */
    public long total() {
        return reader.total();
    }

    /** Returns the number of elements that have not been handed out, or -1 while it is unknown. */
    public long remaining() {
        long total = total();
        return total < 0 ? -1 : Math.max(0, total - read) + returnedCount;
    }

    /** Returns the number of elements that have been read. */
    public long readCount() {
        return read;
    }

    /** Returns the index of the first element that was put back, or {@link Long#MAX_VALUE} if there is none. */
    public long firstReturned() {
        ElementSlice first = returned.peek();
        return first == null ? Long.MAX_VALUE : first.index();
    }

    /** Returns the index of the first element of the next slice. */
    public long nextIndex() {
        return Math.min(read, firstReturned());
    }

    /** Puts elements back, so that they are handed out again. */
    public void putBack(ElementSlice slice) {
        if (slice.count() > 0) {
            returned.add(slice);
            returnedCount += slice.count();
        }
    }

    /** Returns whether nothing has been asked of the program's source since it yielded this very slice. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isLastRead(ElementSlice slice) {
        return slice == lastRead;
    }

    /** Takes back the slice that was read last, or its end, as if it had not been read, and gives the next slice the given number. */
    public void unread(ElementSlice slice, long number) {
        lastRead = null;
        reader.unread(slice.values());
        read = slice.index();
        nextNumber = number;
    }

    /** Returns the next slice, or null if no elements are left or the source has not yet met the demand. */
    public @Nullable ElementSlice next(ElementBuffer.Demand demand) {
        ElementSlice again = returned.poll();
        if (again == null) {
            return read(demand);
        }
        returnedCount -= again.count();
        int taken = Math.min(again.count(), Math.min(demand.count(), again.maxBatch()));
        putBack(again.part(taken, again.count()));
        return again.part(0, taken);
    }

    private @Nullable ElementSlice read(ElementBuffer.Demand demand) {
        lastRead = null;
        ElementBuffer.Elements elements = reader.poll(demand);
        if (elements == null) {
            return null;
        }
        int size = elements.values().size();
        read += size;
        lastRead = new ElementSlice(
                read - size, elements.values(), 0, size, elements.bytesEach(), size, 0, "", nextNumber++);
        return lastRead;
    }
}
