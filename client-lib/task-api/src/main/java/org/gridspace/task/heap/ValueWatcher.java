package org.gridspace.task.heap;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.gridspace.common.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * Detects that this process has modified its copy of a value of a named map, queue or reference, and has not stored the
 * value again. A value counts as modified if its serialized form differs. Thread-safe.
 */
final class ValueWatcher {
    /** The size of the watched values from which on those that are no longer stored are dropped. */
    private static final long MIN_PURGE_BYTES = 8 << 20;

    private static final int WATCH_BYTES = 200;

    private final LocalHeap heap;
    private final Map<Object, Watch> watches = new ConcurrentHashMap<>();
    private final AtomicLong bytesUntilPurge = new AtomicLong(MIN_PURGE_BYTES);
    private final ThreadLocal<@Nullable Object> latestKey = new ThreadLocal<>();

    private final class Watch {
        final Object value;
        final BooleanSupplier isStored;
        final byte[] digest;
        final int bytes;

        Watch(Object value, BooleanSupplier isStored, byte[] serialized) {
            this.value = value;
            this.isStored = isStored;
            this.digest = Sha256.of(serialized);
            this.bytes = serialized.length + WATCH_BYTES;
        }

        boolean isChanged() {
            byte[] now = serialize(value);
            return now == null || !Arrays.equals(digest, Sha256.of(now));
        }
    }

    ValueWatcher(LocalHeap heap) {
        this.heap = heap;
    }

    /** See {@link Cell#watch}. An earlier copy that has been modified stays watched in place of the new one. */
    @SuppressWarnings("ReferenceEquality") // an equal value is another copy
    void watch(Object key, Object value, BooleanSupplier isStored) {
        latestKey.set(key);
        Watch earlier = watches.get(key);
        byte[] serialized =
                earlier != null && (earlier.value == value || earlier.isChanged()) ? null : serialize(value);
        if (serialized != null) {
            var watch = new Watch(value, isStored, serialized);
            watches.compute(key, (same, present) -> present == earlier ? watch : present);
            if (bytesUntilPurge.addAndGet(-watch.bytes) < 0) {
                purge();
            }
        }
    }

    void unwatch(Object key) {
        watches.remove(key);
    }

    /** Drops the unmodified values that other processes have replaced or removed. */
    private void purge() {
        bytesUntilPurge.set(MIN_PURGE_BYTES);
        watches.values().removeIf(watch -> !watch.isStored.getAsBoolean() && !watch.isChanged());
        bytesUntilPurge.addAndGet(
                watches.values().stream().mapToLong(watch -> watch.bytes).sum());
    }

    /** Returns a value's serialized form, or null if it has none now. */
    @SuppressWarnings("checkstyle:IllegalCatch") // runs the program's code, maybe while a thread modifies the value
    private byte @Nullable [] serialize(Object value) {
        try {
            return new ReferencedSharedObjects().writing(() -> heap.write(value, UnpublishedNodes.forComparison(heap)));
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** Checks only the value that the calling thread has got last. Other threads may be about to store theirs. */
    void checkLatest(Consumer<String> warnings) {
        Object key = latestKey.get();
        latestKey.remove();
        Watch watch = key == null ? null : watches.get(key);
        if (watch != null && watch.isChanged()) {
            report(watch, warnings);
        }
    }

    void checkAll(Consumer<String> warnings) {
        watches.values().stream().filter(Watch::isChanged).findAny().ifPresent(watch -> report(watch, warnings));
    }

    private void report(Watch watch, Consumer<String> warnings) {
        watches.clear();
        warnings.accept("changes a " + watch.value.getClass().getTypeName() + " that is stored in a map, queue or"
                + " reference of the grid, but each process has its own copy, so the others do not see the change."
                + " Store the value again, or change it inside compute, merge or updateAndGet (docs/guides/locks.md)");
    }
}
