package org.gridspace.child.grid;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.gridspace.task.JobLock;
import org.gridspace.task.Shared;
import org.gridspace.task.SharedEntry;
import org.jspecify.annotations.Nullable;

/**
 * A value in an entry, which is made by its first change. Whoever changes it takes the entry and writes another one in one transaction:
 * others wait meanwhile, as for any entry that is there and taken. Only whoever finds none needs the lock, so that there is never a second
 * one. Thread-safe.
 */
final class PipeShared<T> implements Shared<T> {
    private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

    private final PipeSpace space;
    private final String name;
    private final JobLock making;
    private final T initial;

    /** @param making a lock for this value alone */
    PipeShared(PipeSpace space, String name, JobLock making, T initial) {
        this.space = space;
        this.name = name;
        this.making = making;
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
        making.lock();
        try {
            T made = change(change, true);
            if (made == null) {
                throw new IllegalStateException("a value that was changed, and isn't there");
            }
            return made;
        } finally {
            making.unlock();
        }
    }

    /** Changes the value that is there; null if there is none and none may be made. */
    private @Nullable T change(UnaryOperator<T> change, boolean mayMake) {
        try (PipeTransaction both = space.beginReplacing()) {
            Optional<SharedEntry> before = both.takeIfExists(template(), FOREVER);
            if (before.isEmpty() && !mayMake) {
                return null;
            }
            T after = change.apply(value(before));
            if (after == null) {
                throw new NullPointerException("a shared value can't be null");
            }
            SharedEntry next = template();
            next.value = after;
            both.commit(List.of(space.newEntry(next, Long.MAX_VALUE)));
            return after;
        }
    }

    private SharedEntry template() {
        return SharedEntry.template(space.jobId(), name);
    }

    @SuppressWarnings("unchecked") // the job's tasks agree on what they share
    private T value(Optional<SharedEntry> found) {
        Object value = found.isEmpty() ? null : found.get().value;
        return value == null ? initial : (T) value;
    }
}
