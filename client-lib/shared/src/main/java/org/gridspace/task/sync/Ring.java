package org.gridspace.task.sync;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.task.heap.Cell;
import org.jspecify.annotations.Nullable;

/**
 * How a queue is kept: each element in a cell of its own, the cells in stretches, and the stretches in a ring, so that those that were left are used again. It gets longer when the last
 * stretch meets the first. The queue's cell has the first stretch, the last and the capacity; its number has the rest. For one step of a thread that is in the queue's monitor.
 */
final class Ring {
    private static final int LENGTH = 16;

    private final Cell cell;
    private final int capacity;
    private Cell first;
    private Cell last;
    private long state;

    /** An element, and where it is. */
    record Slot(Cell cell, Object element) {}

    /** What is in the number, by its lowest bit and how many it has. */
    private enum Part {
        /** Elements. */
        SIZE(0, 31),
        /** Threads that wait for elements, at least. */
        TAKERS(31, 12),
        /** Threads that wait for room, at least. */
        PUTTERS(43, 12),
        /** Where in the first stretch the elements begin. */
        HEAD(55, 4),
        /** Where in the last stretch the next one goes. */
        TAIL(59, 4);

        private final int shift;
        private final long most;

        Part(int shift, int bits) {
            this.shift = shift;
            this.most = (1L << bits) - 1;
        }
    }

    Ring(Cell cell) {
        this.cell = cell;
        if (!(cell.value() instanceof List<?> list)
                || list.size() != 3
                || !(list.get(0) instanceof Cell head)
                || !(list.get(1) instanceof Cell tail)
                || !(list.get(2) instanceof Integer most)) {
            throw new IllegalStateException("not a queue");
        }
        first = head;
        last = tail;
        capacity = most;
        state = cell.number();
    }

    static Cell make(int capacity) {
        Cell only = new Cell();
        only.value(stretch(only));
        var cell = new Cell();
        cell.value(List.of(only, only, capacity));
        return cell;
    }

    /** Empty cells, and what comes after them. */
    private static List<Cell> stretch(Cell next) {
        List<Cell> cells = new ArrayList<>();
        for (int i = 0; i < LENGTH; i++) {
            cells.add(new Cell());
        }
        cells.add(next);
        return List.copyOf(cells);
    }

    @SuppressWarnings(
            "unchecked") // what else is in there was put there by somebody who means harm, and fails where it's used
    private static List<Cell> cells(Cell stretch) {
        return stretch.value() instanceof List<?> list && list.size() == LENGTH + 1 ? (List<Cell>) list : List.of();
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

    /** False if it's full. */
    boolean add(Object element) {
        if (size() >= capacity) {
            return false;
        }
        List<Cell> cells = cells(last);
        int tail = get(Part.TAIL);
        Values.put(cells.get(tail), element);
        if (tail + 1 < LENGTH) {
            set(Part.TAIL, tail + 1);
        } else {
            Cell next = cells.get(LENGTH);
            if (next == first) {
                next = new Cell();
                next.value(stretch(first));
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

    /** The first element, which stays; null for none. */
    @Nullable
    Object first() {
        if (size() == 0) {
            return null;
        }
        while (true) {
            Object element = Values.of(cells(first).get(get(Part.HEAD)));
            if (element != null) {
                return element;
            }
            advance(); // it was taken out of turn
        }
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

    /** Takes the first element; null for none. */
    @Nullable
    Object remove() {
        Object element = first();
        if (element != null) {
            remove(cells(first).get(get(Part.HEAD)));
        }
        return element;
    }

    /** Takes the element that is in that cell. */
    void remove(Cell slot) {
        slot.value(null);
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

    /** All elements, in their order. */
    List<Slot> slots() {
        List<Slot> slots = new ArrayList<>();
        Cell stretch = first;
        int at = get(Part.HEAD);
        while (slots.size() < size()) {
            Cell slot = cells(stretch).get(at);
            Object element = Values.of(slot);
            if (element != null) {
                slots.add(new Slot(slot, element));
            }
            at++;
            if (at == LENGTH) {
                stretch = cells(stretch).get(LENGTH);
                at = 0;
            }
        }
        return slots;
    }

    /** One more can go on. If there are some of both kinds, nobody knows which of them a signal reaches. */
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

    /** Waits until there may be an element, or room for one. What was known of the queue before isn't so any more. */
    void await(Patience patience, boolean takes) throws InterruptedException {
        Part kind = takes ? Part.TAKERS : Part.PUTTERS;
        set(kind, get(kind) + 1);
        save();
        try {
            patience.await(cell);
        } catch (InterruptedException e) {
            var now = new Ring(cell);
            if (takes ? now.size() > 0 : now.size() < capacity) {
                now.wake(kind); // the signal may have been for this thread
                now.save();
            }
            throw e;
        }
    }
}
