package org.gridspace.sandbox.runtime.grid;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.gridspace.child.protocol.UntrustedDataException;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.JobLock;
import org.gridspace.task.Shared;
import org.gridspace.task.SharedEntry;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.travel.TaskDataKey;
import org.jspecify.annotations.Nullable;

/**
 * A value that the tasks of a job share, stored in an entry that the first update creates. An update takes the entry
 * and writes a new one in a single transaction, and other tasks wait for that transaction to end. A lock is used only
 * while the entry is created, so that the entry is never created twice. Thread-safe.
 */
final class PipeSharedValue<T> implements Shared<T> {
    private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

    private final PipeSpace space;
    private final String name;
    private final JobLock creationLock;
    private final T initial;
    private final boolean isSealed;

    /**
     * Creates the handle of a value.
     *
     * @param creationLock a lock that is used only for this value
     * @param isSealed whether the value is a library object. It is then stored as sealed bytes, because reading it from an entry would run the library's code on data from any worker.
     */
    PipeSharedValue(PipeSpace space, String name, JobLock creationLock, T initial, boolean isSealed) {
        this.isSealed = isSealed;
        this.space = space;
        this.name = name;
        this.creationLock = creationLock;
        this.initial = initial;
    }

    @Override
    public T get() {
        return value(space.readIfExists(template(), FOREVER));
    }

    @Override
    public void set(T value) {
        update(before -> value);
    }

    @Override
    public T update(UnaryOperator<T> change) {
        T changed = change(change, false);
        if (changed != null) {
            return changed;
        }
        creationLock.lock();
        try {
            T made = change(change, true);
            if (made == null) {
                throw new IllegalStateException(
                        "the shared value was updated, but can no longer be found in the space");
            }
            return made;
        } finally {
            creationLock.unlock();
        }
    }

    /**
     * Updates the value and returns the new one. Returns null if the entry does not exist and {@code mayCreate} is false.
     */
    private @Nullable T change(UnaryOperator<T> change, boolean mayCreate) {
        try (PipeTransaction transaction = space.beginReplacing()) {
            Optional<SharedEntry> before = transaction.takeIfExists(template(), FOREVER);
            if (before.isEmpty() && !mayCreate) {
                return null;
            }
            T after = change.apply(value(before));
            if (after == null) {
                throw new NullPointerException("a shared value must not be null");
            }
            SharedEntry next = template();
            next.value = stored(after);
            MemoryOrder.release();
            space.guard().beforeChange();
            transaction.commit(List.of(space.newEntry(next, Long.MAX_VALUE)));
            return after;
        }
    }

    private SharedEntry template() {
        return SharedEntry.template(space.jobId(), name);
    }

    @SuppressWarnings("unchecked") // The job's tasks agree on the type of the value.
    private T value(Optional<SharedEntry> found) {
        Object value = found.isEmpty() ? null : found.get().value;
        if (value == null || !isSealed) {
            return value == null ? initial : (T) value;
        }
        try {
            Object opened = space.open(value instanceof byte[] bytes ? bytes : new byte[0], purpose(), 0);
            return opened == null ? initial : (T) opened;
        } catch (UntrustedDataException e) {
            throw PipeSpace.unreadable(purpose(), e);
        }
    }

    private Object stored(Object value) {
        if (!isSealed) {
            return value;
        }
        byte[] serialized;
        try {
            serialized = port().write(value);
        } catch (Exception e) { // Serialization runs the job's code, which may throw anything.
            throw new IllegalArgumentException("cannot serialize the " + purpose() + ": " + e.getMessage(), e);
        }
        return space.seal(serialized, value, purpose(), 0);
    }

    private String purpose() {
        return TaskDataKey.SHARED_VALUE_PREFIX + name;
    }

    private TaskRequestChannel port() {
        return space.link().requester().port();
    }
}
