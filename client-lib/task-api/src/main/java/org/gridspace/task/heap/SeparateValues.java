package org.gridspace.task.heap;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.gridspace.vocabulary.heap.HeapReference;
import org.jspecify.annotations.Nullable;

/**
 * A list in a {@link Cell} whose elements are serialized separately. An element that this process cannot read appears as
 * an {@link UnreadableSharedValue}, and one that it has not replaced keeps its stored bytes. Must not be modified after
 * it has been put into a cell; thread-safe from then on.
 *
 * <p>The elements at odd indexes are the values of a map. When a large one is published, it moves to a cell of its own,
 * which takes its place in the list, and which a process loads only to {@linkplain #resolve read the value}.
 *
 * <p>The stored form is a marker, followed by the length and the {@linkplain SlotCodec slot} of each element.
 */
public final class SeparateValues extends AbstractList<Object> {
    /** Differs from the first byte of every serialized value. */
    private static final byte MARKER = 'L';

    /** Bounds what a hostile slot can cost, because each unreadable element keeps an exception. */
    private static final int MAX_ELEMENTS = 256;

    private static final int MAX_INLINE_BYTES = 1_024;

    private final List<Element> elements = new ArrayList<>();

    private static final class Element {
        volatile Object value;
        /** The stored form of the value, or of the one that it has replaced. */
        volatile byte[] slot;
        /** The heap in which the slot is known to stand for the value, or null. */
        volatile @Nullable LocalHeap heap;

        Element(Object value, byte[] slot, @Nullable LocalHeap heap) {
            this.value = value;
            this.slot = slot;
            this.heap = heap;
        }

        byte[] write(LocalHeap target, UnpublishedNodes unpublished) {
            boolean isKnown = heap == target;
            byte[] known = slot;
            Object now = value; // read last, because another thread may be moving it
            if (now instanceof Cell) {
                return target.slotCodec().write(now, SlotCodec.NULL, unpublished);
            } else if (isKnown) {
                return known;
            }
            byte[] written = target.slotCodec().writeCopy(now, known, unpublished);
            if (unpublished.areSent()) {
                slot = written;
                heap = HeapReference.hasReferences(written) ? null : target; // new nodes may yet be rolled back
            }
            return written;
        }

        /** Like {@link #write}, but first moves a large value to a cell of its own. */
        byte[] writeOrMove(LocalHeap target, UnpublishedNodes unpublished) {
            byte[] written = write(target, unpublished);
            if (written.length <= MAX_INLINE_BYTES || !unpublished.areSent()) {
                return written;
            }
            moveToOwnCell();
            return write(target, unpublished);
        }

        private synchronized void moveToOwnCell() {
            if (!(value instanceof Cell)) {
                var alone = new SeparateValues(List.of());
                alone.elements.add(new Element(value, slot, heap));
                var cell = new Cell();
                cell.value(alone);
                value = cell;
                heap = null;
                slot = SlotCodec.NULL;
            }
        }
    }

    /** Creates a list with the elements of another. */
    public SeparateValues(List<Object> others) {
        if (others instanceof SeparateValues separate) {
            elements.addAll(separate.elements);
        } else {
            addAll(others);
        }
    }

    /**
     * Decodes the slot of a cell, which may hold such a list or any other value.
     *
     * @param before the cell's previous value, whose unchanged elements are not deserialized again
     */
    static @Nullable Object read(LocalHeap heap, byte[] slot, @Nullable Object before) {
        if (slot.length < 2 || slot[0] != HeapReference.VALUE || slot[1] != MARKER) {
            return UnreadableSharedValue.read(heap, slot);
        }
        List<Element> known = before instanceof SeparateValues separate ? separate.elements : List.of();
        var list = new SeparateValues(List.of());
        ByteBuffer in = ByteBuffer.wrap(HeapReference.serialized(slot)).position(1);
        while (in.hasRemaining()) {
            Objects.checkIndex(list.size(), MAX_ELEMENTS);
            int length = in.getInt();
            Objects.checkFromIndexSize(in.position(), length, in.limit());
            var bytes = new byte[length];
            in.get(bytes);
            int at = list.size();
            Element same = at < known.size() ? known.get(at) : null;
            list.elements.add(
                    same != null && same.heap == heap && Arrays.equals(same.slot, bytes)
                            ? same
                            : new Element(
                                    Objects.requireNonNull(UnreadableSharedValue.read(heap, bytes)), bytes, heap));
        }
        return list;
    }

    /** Returns the value for which an element stands, or null if its own cell was emptied after the list had been read. */
    public static @Nullable Object resolve(@Nullable Object element) {
        if (!(element instanceof Cell cell)) {
            return element;
        }
        Object stored = cell.stored();
        cell.completeRead();
        return stored instanceof List<?> alone && !alone.isEmpty() ? alone.get(0) : stored;
    }

    /** Returns whether an element is the given copy of a value, or has it in its own cell. Loads nothing. */
    @SuppressWarnings("ReferenceEquality") // an equal value is another copy
    public static boolean standsFor(@Nullable Object element, @Nullable Object value) {
        return element instanceof Cell cell
                ? cell.known() instanceof List<?> alone && !alone.isEmpty() && alone.get(0) == value
                : element == value;
    }

    /**
     * Replaces the value for which an element stands, and returns the element for the new list. An own cell is used
     * again, so that the space frees the old value at once.
     *
     * @param value null if the element is removed
     */
    public static @Nullable Object replace(Object element, @Nullable Object value) {
        if (!(element instanceof Cell cell)) {
            return value;
        }
        cell.overwrite(value == null ? null : new SeparateValues(List.of(value)));
        return cell;
    }

    /** Returns whether to store the list as one value, because all elements are small and plain, or there are too many. */
    boolean isStoredWhole() {
        return size() > MAX_ELEMENTS
                || elements.stream()
                        .allMatch(element -> element.value instanceof String text
                                ? text.length() < MAX_INLINE_BYTES
                                : SlotCodec.isPlain(element.value));
    }

    /** @throws IllegalArgumentException if an element is unreadable */
    List<Object> whole() {
        forEach(each -> UnreadableSharedValue.require(each, "Discard that value first"));
        return List.copyOf(this);
    }

    byte[] write(LocalHeap heap, UnpublishedNodes unpublished) {
        List<byte[]> slots = new ArrayList<>();
        for (Element each : elements) {
            slots.add(slots.size() % 2 == 0 ? each.write(heap, unpublished) : each.writeOrMove(heap, unpublished));
        }
        int length =
                slots.stream().mapToInt(slot -> Integer.BYTES + slot.length).sum();
        ByteBuffer out = ByteBuffer.allocate(1 + length).put(MARKER);
        LongStream.Builder references = LongStream.builder();
        for (byte[] slot : slots) {
            out.putInt(slot.length).put(slot);
            HeapReference.allReferencesMatch(slot, node -> {
                references.add(node);
                return true;
            });
        }
        return HeapReference.value(out.array(), references.build().toArray());
    }

    @Override
    public Object get(int index) {
        return Objects.requireNonNull(UnreadableSharedValue.retry(elements.get(index).value));
    }

    @Override
    public Object set(int index, Object value) {
        return elements.set(index, new Element(value, elements.get(index).slot, null)).value;
    }

    @Override
    public void add(int index, Object value) {
        elements.add(index, new Element(value, SlotCodec.NULL, null));
    }

    @Override
    public Object remove(int index) {
        return elements.remove(index).value;
    }

    @Override
    public int size() {
        return elements.size();
    }
}
