package org.gridspace.worker;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.wire.Reply;

/**
 * Stretches of shared objects that this worker's tasks have read: each is asked for once, however many of them want it, at the same time or one after the other. What a reading
 * names never changes, so nothing in here gets old; what is wanted least goes when there is no more room. Thread-safe.
 */
final class StretchCache {
    /** Such a part of this process's heap. */
    private static final int PART_OF_HEAP = 10;

    private final AsyncCache<Wanted, Reply> all;

    private record Wanted(UUID space, HeapReading reading) {}

    StretchCache(long mostBytes) {
        all = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(mostBytes)
                .weigher((Wanted wanted, Reply reply) -> (int) Math.min(Integer.MAX_VALUE, Pace.sizeOf(reply)))
                .buildAsync();
    }

    /** One for this process. */
    static StretchCache ofHeap() {
        return new StretchCache(Runtime.getRuntime().maxMemory() / PART_OF_HEAP);
    }

    /**
     * What a space says to a reading, under whatever number: {@link Reply.HeapRead} or {@link Reply.Refused}, which isn't kept. Completed on any thread.
     *
     * @param asking asks the space; never fails
     */
    CompletableFuture<Reply> read(
            UUID space, HeapReading reading, Function<HeapReading, CompletableFuture<Reply>> asking) {
        var wanted = new Wanted(space, reading);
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
