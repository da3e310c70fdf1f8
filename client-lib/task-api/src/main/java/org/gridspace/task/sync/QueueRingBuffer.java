package org.gridspace.task.sync;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.task.heap.Cell;
import org.jspecify.annotations.Nullable;

/**
 * The ring buffer that stores the elements of a {@link GridQueue}. Each element has its own small shared object
 * ({@link Cell}). The cells are grouped into segments, which form a ring so that emptied segments are reused. The ring
 * grows when the last segment reaches the first.
 *
 * <p>The queue's own cell stores the first segment, the last segment and the capacity in its value field, and the
 * remaining state in its number field. Each instance serves one operation of a thread that holds the queue's monitor.
 */
final class QueueRingBuffer {
    private static final int LENGTH = 16;

    private final Cell cell;
    private final int capacity;
    private Cell first;
    private Cell last;
    private long state;

    /** An element and the cell that stores it. */
    record Slot(Cell cell, Object element) {}

    /** The bit fields of the cell's number, each defined by its lowest bit and its width. */
    private enum Part {
        /** The number of elements. */
        SIZE(0, 31),
        /** The approximate number of threads that are waiting for an element. */
        TAKERS(31, 12),
        /** The approximate number of threads that are waiting for free capacity. */
        PUTTERS(43, 12),
        /** The index of the first element in the first segment. */
        HEAD(55, 4),
        /** The index of the next free cell in the last segment. */
        TAIL(59, 4);

        private final int shift;
        private final long most;

        Part(int shift, int bits) {
            this.shift = shift;
            this.most = (1L << bits) - 1;
        }
    }

    QueueRingBuffer(Cell cell) {
        this.cell = cell;
        if (!(cell.value() instanceof List<?> list)
                || list.size() != 3
                || !(list.get(0) instanceof Cell head)
                || !(list.get(1) instanceof Cell tail)
                || !(list.get(2) instanceof Integer most)) {
            throw new IllegalStateException("the shared state stored for this queue is not that of a queue");
        }
        first = head;
        last = tail;
        capacity = most;
        state = cell.number();
    }

    static Cell make(int capacity) {
        Cell only = new Cell();
        only.value(segment(only));
        var cell = new Cell();
        cell.value(List.of(only, only, capacity));
        return cell;
    }

    /** Creates the contents of a segment: empty cells, followed by a link to the next segment. */
    private static List<Cell> segment(Cell next) {
        List<Cell> cells = new ArrayList<>();
        for (int i = 0; i < LENGTH; i++) {
            cells.add(new Cell());
        }
        cells.add(next);
        return List.copyOf(cells);
    }

    @SuppressWarnings("unchecked") // only malicious code stores other types, which fail on use
    private static List<Cell> cells(Cell segment) {
        return segment.value() instanceof List<?> list && list.size() == LENGTH + 1 ? (List<Cell>) list : List.of();
    }

    private int get(Part part) {
        return (int) (state >>> part.shift & part.most);
    }

    private void set(Part part, int value) {
        state = state & ~(part.most << part.shift) | Math.min(part.most, Math.max(0, value)) << part.shift;
    }

    private void save() {
        cell.number(state);
    }

    private void save(Cell head, Cell tail) {
        first = head;
        last = tail;
        cell.value(List.of(head, tail, capacity));
    }

    int size() {
        return get(Part.SIZE);
    }

    int capacity() {
        return capacity;
    }

    /** Appends an element. Returns false if the queue is full. */
    boolean add(Object element) {
        if (size() >= capacity) {
            return false;
        }
        List<Cell> cells = cells(last);
        int tail = get(Part.TAIL);
        CellValues.put(cell, cells.get(tail), element);
        if (tail + 1 < LENGTH) {
            set(Part.TAIL, tail + 1);
        } else {
            Cell next = cells.get(LENGTH);
            if (next == first) {
                next = new Cell();
                next.value(segment(first));
                List<Cell> longer = new ArrayList<>(cells);
                longer.set(LENGTH, next);
                last.value(List.copyOf(longer));
            }
            save(first, next);
            set(Part.TAIL, 0);
        }
        set(Part.SIZE, size() + 1);
        wake(Part.TAKERS);
        save();
        return true;
    }

    /** Returns the first element without removing it, or null if the queue is empty. */
    @Nullable
    Object first() {
        if (size() == 0) {
            return null;
        }
        while (true) {
            Object element = CellValues.of(cells(first).get(get(Part.HEAD)));
            if (element != null) {
                return element;
            }
            advance(); // the element was removed from the middle of the queue
        }
    }

    /** Returns the first element like {@link #first}, for a program that may modify it. */
    @Nullable
    Object peek() {
        Object element = first();
        CellValues.watch(cell, cells(first).get(get(Part.HEAD)), element);
        return element;
    }

    private void advance() {
        int head = get(Part.HEAD) + 1;
        if (head == LENGTH) {
            save(cells(first).get(LENGTH), last);
            head = 0;
        }
        set(Part.HEAD, head);
        save();
    }

    /** Removes the first element, if there is one. */
    void removeFirst() {
        if (first() != null) {
            remove(cells(first).get(get(Part.HEAD)));
        }
    }

    /** Removes the element that is stored in the given cell. */
    void remove(Cell slot) {
        CellValues.put(cell, slot, null);
        set(Part.SIZE, size() - 1);
        if (size() == 0) {
            save(last, last);
            set(Part.HEAD, get(Part.TAIL));
        } else if (cells(first).get(get(Part.HEAD)) == slot) {
            advance();
        }
        wake(Part.PUTTERS);
        save();
    }

    /** Returns all elements in queue order. */
    List<Slot> slots() {
        List<Slot> slots = new ArrayList<>();
        Cell segment = first;
        int at = get(Part.HEAD);
        while (slots.size() < size()) {
            Cell slot = cells(segment).get(at);
            Object element = CellValues.of(slot);
            if (element != null) {
                slots.add(new Slot(slot, element));
            }
            at++;
            if (at == LENGTH) {
                segment = cells(segment).get(LENGTH);
                at = 0;
            }
        }
        return slots;
    }

    /**
     * Wakes one producer or consumer. If both kinds are waiting, wakes all threads, because a single signal could reach
     * either kind.
     */
    private void wake(Part whom) {
        boolean both = get(Part.TAKERS) > 0 && get(Part.PUTTERS) > 0;
        if (both) {
            set(Part.TAKERS, 0);
            set(Part.PUTTERS, 0);
            cell.signal(true);
        } else if (get(whom) > 0) {
            set(whom, get(whom) - 1);
            cell.signal(false);
        }
    }

    /**
     * Waits until an element or free capacity may be available. This instance is outdated afterwards and must not be
     * reused.
     */
    void await(WaitDeadline waitLimit, boolean takes) throws InterruptedException {
        Part kind = takes ? Part.TAKERS : Part.PUTTERS;
        set(kind, get(kind) + 1);
        cell.countWaiters(state);
        try {
            waitLimit.await(cell);
        } catch (InterruptedException e) {
            var now = new QueueRingBuffer(cell);
            if (takes ? now.size() > 0 : now.size() < capacity) {
                now.wake(kind); // forward a signal that this thread may have consumed
                cell.countWaiters(now.state);
            }
            throw e;
        }
    }
}
