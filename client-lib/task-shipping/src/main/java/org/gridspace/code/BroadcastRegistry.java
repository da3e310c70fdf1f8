package org.gridspace.code;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.gridspace.travel.value.ProcessValue;

/**
 * Deletes a job's broadcast values once the program has released or dropped their suppliers, and the tasks that hold
 * them have finished. Thread-safe.
 */
public final class BroadcastRegistry implements AutoCloseable {
    /** The amount of new values from which a garbage collection is requested to find the dropped ones. */
    private static final long COLLECTION_BYTES = 20 << 20;

    /** A small value counts this much, because it has files on every worker. */
    private static final long MIN_VALUE_BYTES = 512 << 10;

    /** The requested collections take at most about a tenth of the time. */
    private static final int PAUSE_FACTOR = 9;

    private final Map<ProcessValue, Stored> values = new HashMap<>(); // guarded by this, as are the next fields
    private long bytes;
    private long leastBytesSinceCollection;
    private long nextCollectionNanos = System.nanoTime();
    private volatile boolean keepsDropped;

    private record Stored(CountedBlob blob, long bytes) {}

    /**
     * Takes charge of a value.
     *
     * @param supplier the result of {@link TaskPacker#broadcast}
     * @param parts the blobs of the value, and of what it holds
     * @param deletion deletes the value without blocking
     */
    public synchronized void add(Supplier<?> supplier, List<CountedBlob> parts, Runnable deletion) {
        long valueBytes = parts.stream().mapToLong(CountedBlob::bytes).sum();
        var published = (PublishedValue<?>) supplier;
        ProcessValue handle = published.handle();
        var stored =
                new Stored(new CountedBlob("", valueBytes, parts, deletion), Math.max(MIN_VALUE_BYTES, valueBytes));
        values.put(handle, stored);
        bytes += stored.bytes;
        published.setRetention(user -> user.keep(retain(handle)));
        published.register(() -> {
            if (!keepsDropped) {
                remove(handle);
            }
        });
    }

    private synchronized CountedBlob retain(ProcessValue handle) {
        Stored stored = values.get(handle);
        if (stored == null || !stored.blob.tryRetain()) {
            throw new IllegalArgumentException(
                    "the task holds a broadcast value that has been released; release a value only after submitting its last task, or broadcast it again");
        }
        return stored.blob;
    }

    /** Deletes a value of the given job when its tasks have finished. Does nothing if it has been released before. */
    public void release(Supplier<?> supplier, UUID job) {
        Object original = supplier instanceof ProcessValue copy ? copy.original() : supplier;
        if (!(original instanceof PublishedValue<?> published)
                || !job.equals(published.job())
                || published.handle().isFactory()) {
            throw new IllegalArgumentException(
                    "only a supplier that this executor's broadcast method has returned can be released");
        }
        remove(published.handle());
    }

    private void remove(ProcessValue handle) {
        Stored stored;
        synchronized (this) {
            stored = values.remove(handle);
            bytes -= stored == null ? 0 : stored.bytes;
            leastBytesSinceCollection = Math.min(leastBytesSinceCollection, bytes);
        }
        if (stored != null) {
            stored.blob.release();
        }
    }

    /** Stops deleting dropped values, because tasks may find their suppliers in shared objects or entries. */
    public void keepDropped() {
        keepsDropped = true;
    }

    /**
     * Requests a garbage collection if the values have doubled since the last one. The collector does not know about the
     * disks that a dropped supplier occupies, and may not run for a long time.
     */
    public void collectIfDue() {
        long startNanos = System.nanoTime();
        synchronized (this) {
            long growth = bytes - leastBytesSinceCollection;
            if (keepsDropped
                    || values.size() < 2
                    || growth < Math.max(COLLECTION_BYTES, leastBytesSinceCollection)
                    || startNanos - nextCollectionNanos < 0) {
                return;
            }
            leastBytesSinceCollection = bytes;
        }
        System.gc();
        synchronized (this) {
            long endNanos = System.nanoTime();
            nextCollectionNanos = endNanos + PAUSE_FACTOR * (endNanos - startNanos);
        }
    }

    /** Releases all values. */
    @Override
    public void close() {
        List<ProcessValue> all;
        synchronized (this) {
            all = List.copyOf(values.keySet());
        }
        all.forEach(this::remove);
    }
}
