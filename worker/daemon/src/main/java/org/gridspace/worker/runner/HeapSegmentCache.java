package org.gridspace.worker.runner;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.wire.Reply;

/**
 * Caches segments of shared objects that this worker's tasks have read, so that each segment is requested from the
 * space only once, however many tasks need it. A segment never changes, so entries never become stale. The least used
 * entries are evicted when the cache is full. Thread-safe.
 */
public final class HeapSegmentCache {
    /** The cache uses at most 1/n of this process's maximum heap. */
    private static final int HEAP_DIVISOR = 10;

    private final AsyncCache<Key, Reply> all;

    private record Key(UUID space, HeapReading reading) {}

    public HeapSegmentCache(long mostBytes) {
        all = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(mostBytes)
                .weigher((Key wanted, Reply reply) -> (int) Math.min(Integer.MAX_VALUE, TaskRateLimiter.sizeOf(reply)))
                .buildAsync();
    }

    /** Creates a cache that is sized for this process's heap. */
    static HeapSegmentCache ofHeap() {
        return new HeapSegmentCache(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    /**
     * Returns the space's reply to a read, with an arbitrary sequence number. The reply is a {@link Reply.HeapRead}, or
     * a {@link Reply.Refused}, which is not cached. The future may complete on any thread.
     *
     * @param asking sends the read to the space; its future never fails
     */
    public CompletableFuture<Reply> read(
            UUID space, HeapReading reading, Function<HeapReading, CompletableFuture<Reply>> asking) {
        var wanted = new Key(space, reading);
        var promise = new CompletableFuture<Reply>();
        CompletableFuture<Reply> known = all.asMap().putIfAbsent(wanted, promise);
        if (known != null) {
            return known;
        }
        asking.apply(reading).thenAccept(reply -> {
            if (!(reply instanceof Reply.HeapRead)) {
                all.asMap().remove(wanted, promise);
            }
            promise.complete(reply);
        });
        return promise;
    }
}
