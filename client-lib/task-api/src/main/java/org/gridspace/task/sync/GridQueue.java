package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.AbstractQueue;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Spliterator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.UnreadableSharedValue;
import org.jspecify.annotations.Nullable;

/**
 * A distributed FIFO queue that threads in all processes can use like a
 * {@link java.util.concurrent.LinkedBlockingQueue}. Each process has its own copies of the elements. An element that a
 * process has taken is not restored if that process exits. Thread-safe.
 *
 * <p>A method that would return an element that this program cannot read, for example because its class has changed,
 * throws {@code IllegalArgumentException} and leaves the element in the queue.
 *
 * @param <E> the type of the elements
 */
@PublicApi
public final class GridQueue<E> extends AbstractQueue<E> implements BlockingQueue<E>, Serializable {
    private static final long serialVersionUID = 1L;
    /** Maximum number of elements that are removed in one step when the queue is drained or cleared. */
    private static final int AT_ONCE = 1_000;

    private final Cell cell;

    /** Creates an unbounded queue without a name. */
    public GridQueue() {
        this(Integer.MAX_VALUE);
    }

    /**
     * Creates a queue without a name.
     *
     * @throws IllegalArgumentException if the capacity is less than 1
     */
    public GridQueue(int capacity) {
        this(make(capacity));
    }

    /** Creates an unbounded queue without a name, which contains the given elements in their order. */
    public GridQueue(Collection<? extends E> elements) {
        this();
        addAll(elements);
    }

    /** Creates a queue whose state is stored in the given cell. */
    @Internal
    public GridQueue(Cell cell) {
        this.cell = cell;
    }

    /**
     * Creates the cell that stores the state of a new queue.
     *
     * @param capacity the maximum number of elements
     * @throws IllegalArgumentException if the capacity is less than 1
     */
    @Internal
    public static Cell make(int capacity) {
        if (capacity <= 0) {
            throw new IllegalArgumentException("the queue capacity must be at least 1, but is " + capacity);
        }
        return QueueRingBuffer.make(capacity);
    }

    @Override
    public boolean offer(E element) {
        Objects.requireNonNull(element);
        cell.enter();
        try {
            return new QueueRingBuffer(cell).add(element);
        } finally {
            cell.exit();
        }
    }

    @Override
    public void put(E element) throws InterruptedException {
        offer(element, WaitDeadline.interruptible());
    }

    @Override
    public boolean offer(E element, long timeout, TimeUnit unit) throws InterruptedException {
        Objects.requireNonNull(element);
        return offer(element, WaitDeadline.of(unit.toNanos(timeout)));
    }

    private boolean offer(E element, WaitDeadline waitLimit) throws InterruptedException {
        Objects.requireNonNull(element);
        cell.enter();
        try {
            while (!new QueueRingBuffer(cell).add(element)) {
                if (waitLimit.hasExpired()) {
                    return false;
                }
                new QueueRingBuffer(cell).await(waitLimit, false);
            }
            return true;
        } finally {
            exit();
        }
    }

    private void exit() {
        if (cell.isMine()) {
            cell.exit();
        }
    }

    @Override
    public @Nullable E poll() {
        cell.enter();
        try {
            return next();
        } finally {
            cell.exit();
        }
    }

    private @Nullable E next() {
        var ring = new QueueRingBuffer(cell);
        E element = readable(ring.first());
        if (element != null) {
            ring.removeFirst();
        }
        return element;
    }

    @SuppressWarnings("unchecked") // an element of the wrong type fails when the caller uses it
    private @Nullable E readable(@Nullable Object element) {
        return (E) UnreadableSharedValue.require(
                element,
                "The element stays in the queue. Take it with the classes that wrote it, or discard it with"
                        + " ((GridQueue<?>) queue).removeUnreadableHead()");
    }

    /**
     * Discards the first element if this program cannot read it.
     *
     * @return whether an element was discarded
     */
    public boolean removeUnreadableHead() {
        cell.enter();
        try {
            var ring = new QueueRingBuffer(cell);
            boolean isUnreadable = ring.first() instanceof UnreadableSharedValue;
            if (isUnreadable) {
                ring.removeFirst();
            }
            return isUnreadable;
        } finally {
            cell.exit();
        }
    }

    @Override
    public E take() throws InterruptedException {
        E taken = poll(WaitDeadline.interruptible());
        if (taken == null) {
            throw new IllegalStateException("a wait without a timeout timed out");
        }
        return taken;
    }

    @Override
    public @Nullable E poll(long timeout, TimeUnit unit) throws InterruptedException {
        return poll(WaitDeadline.of(unit.toNanos(timeout)));
    }

    private @Nullable E poll(WaitDeadline waitLimit) throws InterruptedException {
        cell.enter();
        try {
            E taken = next();
            while (taken == null && !waitLimit.hasExpired()) {
                new QueueRingBuffer(cell).await(waitLimit, true);
                taken = next();
            }
            return taken;
        } finally {
            exit();
        }
    }

    @Override
    public @Nullable E peek() {
        cell.enter();
        try {
            return readable(new QueueRingBuffer(cell).peek());
        } finally {
            cell.exit();
        }
    }

    @Override
    public int size() {
        cell.enter();
        try {
            return new QueueRingBuffer(cell).size();
        } finally {
            cell.exit();
        }
    }

    @Override
    public int remainingCapacity() {
        cell.enter();
        try {
            var ring = new QueueRingBuffer(cell);
            return ring.capacity() - ring.size();
        } finally {
            cell.exit();
        }
    }

    @Override
    public int drainTo(Collection<? super E> target) {
        return drainTo(target, Integer.MAX_VALUE);
    }

    @Override
    public int drainTo(Collection<? super E> target, int most) {
        Objects.requireNonNull(target);
        if (target instanceof GridQueue<?> queue && queue.cell == cell) {
            throw new IllegalArgumentException("cannot drain a queue into itself");
        }
        return drain(element -> target.add(readable(element)), most);
    }

    @Override
    public void clear() {
        drain(element -> {}, Integer.MAX_VALUE);
    }

    /** Removes each element only after the receiver has accepted it, and returns their number. */
    private int drain(Consumer<Object> receiver, int most) {
        int count = 0;
        while (count < most) {
            cell.enter();
            try {
                do {
                    Object element = new QueueRingBuffer(cell).first();
                    if (element == null) {
                        return count;
                    }
                    receiver.accept(element);
                    new QueueRingBuffer(cell).removeFirst();
                    count++;
                } while (count < most && count % AT_ONCE != 0);
            } finally {
                cell.exit();
            }
        }
        return count;
    }

    @Override
    public boolean remove(Object element) {
        cell.enter();
        try {
            var ring = new QueueRingBuffer(cell);
            for (QueueRingBuffer.Slot slot : ring.slots()) {
                if (slot.element().equals(element)) {
                    ring.remove(slot.cell());
                    return true;
                }
            }
            return false;
        } finally {
            cell.exit();
        }
    }

    /**
     * Returns a weakly consistent iterator over the current elements. It skips elements that this process knows to have
     * been removed by the time they are reached.
     */
    @Override
    public Iterator<E> iterator() {
        List<QueueRingBuffer.Slot> slots;
        cell.enter();
        try {
            slots = new QueueRingBuffer(cell).slots();
        } finally {
            cell.exit();
        }
        return new Elements(slots);
    }

    @Override
    public Spliterator<E> spliterator() {
        return new LateBindingSpliterator<>(Spliterator.ORDERED, this::iterator);
    }

    private final class Elements implements Iterator<E> {
        private final List<QueueRingBuffer.Slot> slots;
        private int at;
        /** Whether the element at the current position is returned next, even if it is removed in the meantime. */
        private boolean isNext;

        private boolean canRemove;

        Elements(List<QueueRingBuffer.Slot> slots) {
            this.slots = slots;
            this.isNext = !slots.isEmpty();
        }

        @Override
        public boolean hasNext() {
            while (!isNext && at < slots.size()) {
                isNext = slots.get(at).cell().known() != null;
                at += isNext ? 0 : 1;
            }
            return isNext;
        }

        @Override
        public E next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            canRemove = true;
            isNext = false;
            QueueRingBuffer.Slot slot = slots.get(at++);
            CellValues.watch(cell, slot.cell(), slot.element());
            return Objects.requireNonNull(readable(slot.element()));
        }

        @Override
        public void remove() {
            if (!canRemove) {
                throw new IllegalStateException();
            }
            canRemove = false;
            QueueRingBuffer.Slot last = slots.get(at - 1);
            cell.enter();
            try {
                if (last.element().equals(CellValues.of(last.cell()))) {
                    new QueueRingBuffer(cell).remove(last.cell());
                }
            } finally {
                cell.exit();
            }
        }
    }
}
