package org.gridspace.grid.map;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.gridspace.cache.ResultKeys;
import org.gridspace.cache.StoredResult;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.NotCacheableException;
import org.gridspace.grid.cache.JobCache;
import org.gridspace.grid.cache.SliceKeys;
import org.gridspace.grid.cache.TaskKey;
import org.gridspace.grid.result.MapBatchResult;
import org.gridspace.grid.result.MapBatchResult.Part;
import org.gridspace.grid.state.CacheMiss;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.TaskWindow;
import org.gridspace.task.GridFunction;
import org.gridspace.travel.batch.MapBatch;
import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;

/**
 * Finds the results of earlier runs for the elements of one mapping. Single results are found wherever their elements are. A
 * reduced value, or the results of a batch that draws random numbers, is found only for the same elements in the same order.
 * Confined to one thread.
 */
public final class MapCache {
    private static final int MAX_READ_AHEAD = 4_096;

    /** The size of the results that are restored before the mapping checks its room again. */
    private static final long MAX_BYTES_AT_ONCE = TaskWindow.MAX_MAPPING_BYTES / 8;

    private final JobCache cache;
    private final Object function;
    private final MapInputSource source;
    private final Function<MapBatch, TaskFuture<?>> futures;
    private final ObjLongConsumer<Part> receiver;
    private final long sequence;

    /** The batches of which elements are still unused, least recently used first. */
    private final Map<StoredResult, Batch> restored = new LinkedHashMap<>(16, 0.75f, true);

    private long restoredBytes;
    private int readAhead;

    /** The length of a stored batch that starts at {@link #wantedIndex}, and that was longer than the slice that had been read. */
    private int wantedCount;

    private long wantedIndex = -1;

    /** The results of a stored batch, by position; null if it cannot be used. */
    private static final class Batch {
        private final @Nullable PackedValues values;
        private final long bytes;
        private int unused;

        Batch(@Nullable PackedValues values, long bytes, int unused) {
            this.values = values;
            this.bytes = bytes;
            this.unused = unused;
        }
    }

    /**
     * The settings with which a slice would be sent.
     *
     * @param maxCount the most elements of a batch
     * @param isBare see {@link MapBatch#BARE}
     */
    public record Plan(
            @Nullable Object reducer,
            boolean isBare,
            int maxCount,
            MapGenerators generators,
            ToLongFunction<Object> streams) {
        @Nullable
        MapBatchResult parse(@Nullable Object value, long index, int count) {
            return MapBatchResult.parse(value, index, count, reducer != null, isBare);
        }
    }

    /**
     * @param futures creates the future of a batch without sending it
     * @param receiver gets the reused results, and their size
     */
    public MapCache(
            JobCache cache,
            Object function,
            MapInputSource source,
            Function<MapBatch, TaskFuture<?>> futures,
            ObjLongConsumer<Part> receiver) {
        this.cache = cache;
        this.function = function;
        this.source = source;
        this.futures = futures;
        this.receiver = receiver;
        this.sequence = cache.store().writer().nextNumber();
    }

    /**
     * Returns the demand for the next slice, which is larger than that for a batch while results are being found.
     *
     * @param isAdaptive whether a slice may have any size
     */
    public ElementBuffer.Demand widen(ElementBuffer.Demand usual, boolean isAdaptive) {
        if (source.nextIndex() == wantedIndex && source.firstReturned() == Long.MAX_VALUE) {
            return new ElementBuffer.Demand(wantedCount, Long.MAX_VALUE, Long.MAX_VALUE);
        }
        return isAdaptive && readAhead > usual.count()
                ? new ElementBuffer.Demand(readAhead, usual.maxBytes(), usual.patienceNanos())
                : usual;
    }

    /** Returns the miss with which to send a slice. Otherwise delivers what the cache has, puts back the rest and returns null. */
    public @Nullable CacheMiss tryReuse(ElementSlice slice, Plan plan) {
        PackedValues elements = slice.values();
        TaskFuture<?> future = futures.apply(new MapBatch((GridFunction<?, ?>) function, plan.reducer, elements, 0, 0));
        Object root = new @Nullable Object[] {function, plan.reducer, plan.isBare};
        SliceKeys keys;
        try {
            keys = cache.keys().with(future, pass -> SliceKeys.of(elements, root, future, pass));
        } catch (NotCacheableException e) {
            return isTooLong(slice, plan)
                    ? null
                    : cache.uncached(e, value -> successesIn(plan.parse(value, 0, slice.count())));
        }
        Digest streams = JobCache.streamsOf(keys.generators(), plan.streams);
        boolean isWhole = !keys.generators().isEmpty() && plan.generators.areFound();
        boolean isChained = isWhole || plan.reducer != null && !plan.isBare;
        keys = isWhole ? keys.with(streams) : keys;
        if (!cache.store().isEmpty()) {
            var search = new Search(slice, plan, keys, future);
            if (isChained ? search.findBatches(isWhole) : search.findElements()) {
                return null;
            }
        }
        if (isTooLong(slice, plan)) {
            return null;
        }
        cache.report().onMiss();
        return new Miss(slice.index(), slice.count(), plan, keys, isChained);
    }

    /** Puts a slice back if it is longer than a batch, because hits were expected. */
    private boolean isTooLong(ElementSlice slice, Plan plan) {
        boolean wasWidened = readAhead > 0 || slice.index() == wantedIndex;
        readAhead = 0;
        wantedIndex = slice.index() == wantedIndex ? -1 : wantedIndex;
        if (wasWidened && slice.count() > plan.maxCount) {
            source.putBack(slice.inBatchesOf(slice.maxBatch()));
            return true;
        }
        return false;
    }

    private static int successesIn(@Nullable MapBatchResult reply) {
        return reply == null
                ? 0
                : reply.parts().stream()
                        .filter(part -> part.failure() == null)
                        .mapToInt(Part::count)
                        .sum();
    }

    /** One pass over a slice. */
    private final class Search {
        private final ElementSlice slice;
        private final Plan plan;
        private final SliceKeys keys;
        private final TaskFuture<?> future;
        private int handled; // the number of elements that have been delivered or put back
        private int found;
        private long bytes;
        private boolean mayShift = true;

        Search(ElementSlice slice, Plan plan, SliceKeys keys, TaskFuture<?> future) {
            this.slice = slice;
            this.plan = plan;
            this.keys = keys;
            this.future = future;
        }

        private void deliver(Part part, long partBytes) {
            int from = (int) (part.index() - slice.index());
            source.putBack(slice.part(handled, from));
            handled = from + part.count();
            found += part.count();
            receiver.accept(part, partBytes);
        }

        /** Returns whether anything has been found. */
        private boolean end(int position) {
            if (found == 0 && position == slice.count()) {
                return false;
            }
            source.putBack(slice.part(handled, position));
            cache.onReused(found);
            readAhead = Math.min(MAX_READ_AHEAD, 2 * found);
            return true;
        }

        boolean findElements() {
            for (int i = 0; i < slice.count() && bytes < MAX_BYTES_AT_ONCE; i++) {
                var values = new PackedValues.Builder();
                int from = i;
                long before = bytes;
                while (i < slice.count() && bytes < MAX_BYTES_AT_ONCE && addResult(i, values)) {
                    i++;
                }
                if (i > from) {
                    deliver(new Part(slice.index() + from, i - from, values.build(), false, null), bytes - before);
                }
            }
            return end(slice.count());
        }

        private boolean addResult(int position, PackedValues.Builder to) {
            Digest key = keys.at(position);
            for (StoredResult.Element each = cache.store().take(key);
                    each != null;
                    each = cache.store().take(key)) {
                Batch batch = batchOf(each.result());
                if (--batch.unused == 0 && restored.remove(each.result()) != null) {
                    restoredBytes -= batch.bytes;
                }
                if (batch.values != null
                        && cache.rules().canReuse(slice.values().get(position), batch.values.get(each.position()))) {
                    to.add(cache.rules().reused(batch.values.get(each.position())));
                    bytes += batch.bytes / each.result().count();
                    return true;
                }
            }
            return false;
        }

        private Batch batchOf(StoredResult result) {
            Batch batch = restored.get(result);
            if (batch != null) {
                return batch;
            }
            for (Iterator<Batch> oldest = restored.values().iterator();
                    restoredBytes > TaskWindow.MAX_MAPPING_BYTES / 2;
                    oldest.remove()) {
                restoredBytes -= oldest.next().bytes;
            }
            JobCache.Restored value = cache.restore(result, future);
            MapBatchResult reply = value == null ? null : plan.parse(value.value(), 0, result.count());
            batch = new Batch(
                    reply == null || reply.count() != result.count() ? null : valuesOf(reply),
                    value == null ? 0 : value.bytes(),
                    result.count());
            restored.put(result, batch);
            restoredBytes += batch.bytes;
            return batch;
        }

        /** @param isWhole whether a batch can only start where the slice does */
        boolean findBatches(boolean isWhole) {
            for (int i = 0;
                    i < (isWhole ? 1 : slice.count()) && bytes < MAX_BYTES_AT_ONCE;
                    i = Math.max(i + 1, handled)) {
                Digest key = keys.at(i);
                List<StoredResult> placed = cache.store().peek(SliceKeys.placed(key, slice.index() + i));
                int longer = tryBatches(placed, i);
                if (handled <= i
                        && mayShift
                        && !isWhole
                        && !mayExtend(i, longer)) { // elements may have been added or removed before this one
                    List<StoredResult> shifted = new ArrayList<>(cache.store().peek(key));
                    shifted.removeAll(placed);
                    longer = Math.max(longer, tryBatches(shifted, i));
                    mayShift = shifted.isEmpty() || handled > i; // repeated elements would make the search quadratic
                }
                if (handled <= i && !isWhole && mayExtend(i, longer)) {
                    wantedIndex = slice.index() + i;
                    wantedCount = longer;
                    source.unread(slice.part(i, slice.count()), slice.origin() + 1);
                    return end(i);
                }
            }
            return end(slice.count());
        }

        /** Returns whether reading the given number of elements from a position on is possible, and has not been tried. */
        private boolean mayExtend(int position, int count) {
            return count > (slice.index() + position == wantedIndex ? wantedCount : 0) && source.isLastRead(slice);
        }

        /** Delivers the first batch that matches. Returns the length of the longest one that extends beyond the slice, or 0. */
        private int tryBatches(List<StoredResult> candidates, int from) {
            int longer = 0;
            for (StoredResult each : candidates) {
                if (each.count() > slice.count() - from) {
                    longer = Math.max(longer, each.count());
                } else if (keys.chain(from, each.count(), UnaryOperator.identity())
                                .equals(each.chain())
                        && cache.store().claim(each)) {
                    JobCache.Restored value = cache.restore(each, future);
                    MapBatchResult reply =
                            value == null ? null : plan.parse(value.value(), slice.index() + from, each.count());
                    if (value != null && reply != null && successesIn(reply) == each.count()) {
                        reply.parts()
                                .forEach(part -> deliver(
                                        part, value.bytes() / reply.parts().size()));
                        bytes += value.bytes();
                        return 0;
                    }
                }
            }
            return longer;
        }
    }

    /** Returns one value for each element, which is null for a failed one. */
    private static PackedValues valuesOf(MapBatchResult reply) {
        if (reply.parts().size() == 1 && reply.parts().get(0).failure() == null) {
            return reply.parts().get(0).values();
        }
        var all = new PackedValues.Builder();
        for (Part part : reply.parts()) {
            for (int i = 0; i < part.count(); i++) {
                all.add(part.failure() == null ? part.values().get(i) : null);
            }
        }
        return all.build();
    }

    /** Thread-safe. */
    private final class Miss implements CacheMiss {
        private final long index;
        private final int count;
        private final Plan plan;
        private final SliceKeys keys;
        private final boolean isChained;

        Miss(long index, int count, Plan plan, SliceKeys keys, boolean isChained) {
            this.index = index;
            this.count = count;
            this.plan = plan;
            this.keys = keys;
            this.isChained = isChained;
        }

        @Override
        public boolean isSlow() {
            return keys.havePaths();
        }

        @Override
        public @Nullable Digest checkpointKey(int taskNumber) {
            return count == 1 ? keys.at(0, cache.keys().settler()) : null;
        }

        @Override
        public int countIn(@Nullable Object value) {
            return successesIn(plan.parse(value, 0, count));
        }

        @Override
        public @Nullable ResultKeys keysOf(@Nullable Object value, int taskNumber) {
            MapBatchResult reply = plan.parse(value, 0, count);
            if (reply == null || isChained && successesIn(reply) < reply.count()) {
                return null;
            }
            UnaryOperator<TaskKey> now = cache.keys().settler();
            if (isChained) {
                Digest first = keys.at(0, now);
                return new ResultKeys(
                        sequence,
                        index,
                        reply.count(),
                        keys.chain(0, reply.count(), now),
                        List.of(SliceKeys.placed(first, index), first));
            }
            List<Digest> all = new ArrayList<>(reply.count());
            for (Part part : reply.parts()) {
                for (int i = 0; i < part.count(); i++) {
                    all.add(
                            part.failure() == null
                                            && cache.rules().keeps(part.values().get(i))
                                    ? settledAt(all.size(), now)
                                    : Digest.NONE);
                }
            }
            return all.stream().allMatch(Digest.NONE::equals)
                    ? null
                    : new ResultKeys(sequence, index, reply.count(), Digest.NONE, all);
        }

        private Digest settledAt(int position, UnaryOperator<TaskKey> now) {
            try {
                return keys.at(position, now);
            } catch (NotCacheableException e) {
                cache.report().onUncached(e);
                return Digest.NONE;
            }
        }
    }
}
