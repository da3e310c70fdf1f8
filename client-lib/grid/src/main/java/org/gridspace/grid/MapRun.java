package org.gridspace.grid;

import static org.gridspace.grid.state.TaskWindow.MAX_MAPPING_BYTES;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.function.ToLongFunction;
import org.gridspace.failure.GridException;
import org.gridspace.failure.TaskFailed;
import org.gridspace.failure.WorkerLost;
import org.gridspace.grid.MapPlan.Delivery;
import org.gridspace.grid.RunningBatches.Finished;
import org.gridspace.grid.cache.JobCache;
import org.gridspace.grid.map.ElementBuffer;
import org.gridspace.grid.map.ElementSlice;
import org.gridspace.grid.map.MapBatchSizer;
import org.gridspace.grid.map.MapCache;
import org.gridspace.grid.map.MapGenerators;
import org.gridspace.grid.map.MapInputSource;
import org.gridspace.grid.map.MapResultBuffer;
import org.gridspace.grid.map.MapWindow;
import org.gridspace.grid.map.SourceReader;
import org.gridspace.grid.map.ThreadedSourceReader;
import org.gridspace.grid.naming.ValueNamer;
import org.gridspace.grid.result.MapBatchResult;
import org.gridspace.grid.result.MapBatchResult.Part;
import org.gridspace.grid.result.ResultRefusedException;
import org.gridspace.grid.state.BatchAttempt;
import org.gridspace.grid.state.CacheMiss;
import org.gridspace.grid.state.ElementCounters;
import org.gridspace.job.ResultEntry;
import org.gridspace.travel.batch.BatchCollector;
import org.gridspace.travel.batch.MapBatch;
import org.jspecify.annotations.Nullable;

/**
 * Executes a {@code map} call on the thread that asks for its results. It submits the elements in batches, collects the
 * results, and resubmits the elements that a batch left unfinished. Confined to one thread, except for {@link #close}.
 */
final class MapRun implements AutoCloseable {

    private static final int MAX_DEATHS = 10;

    /** The number of parts into which a failed batch is split, in order to find the element that caused the failure. */
    private static final int SPLIT = 8;

    /** A stream stops submitting when it holds this many windows of results that cannot be delivered yet. */
    private static final int HELD_WINDOWS = 4;

    private static final long MAX_WAITING_FILE_BYTES = 256 << 20;

    private final MapJobContext target;
    private final MapPlan plan;
    private final MapInputSource source;
    private final MapBatchSizer sizer;
    private final MapWindow window;
    private final SourceReader reader;
    private final RunningBatches running;
    private final MapResultBuffer parts;
    private final ElementCounters.OfMapping counters;
    private final ProgressReporter progress;
    private final @Nullable MapCache cache;

    private final boolean hasQuorum;

    /** Whether each task returns the result of one element as it is, for the job's own comparison of results. */
    private final boolean isBare;

    private final MapGenerators generators = new MapGenerators();
    private final ValueNamer namer = new ValueNamer();

    /** The number of exceptions of the elements whose whole batches are being repeated, by index. */
    private final NavigableMap<Long, Integer> exceptions = new TreeMap<>();

    /** The elements whose failures will end this mapping, by index. */
    private final Map<Long, ElementSlice> failedSlices = new HashMap<>();

    /** The end of the first batch of reproducible size, if earlier batches had other sizes. */
    private long firstReproducibleEnd;

    /** Null if the results are not combined, or if the program has to collect them itself. */
    private @Nullable Object reducer;

    private long failedIndex = Long.MAX_VALUE;

    private @Nullable IllegalArgumentException unsendable;
    private long resultBytesEach;
    private long done;
    private long failedCount;
    private long reusedCount;
    private long totalRanNanos;
    private int deaths;
    private boolean isTotalKnown;
    private boolean isComplete;
    private long waitedAtNanos = System.nanoTime();
    private long reportedAtNanos = waitedAtNanos - ProgressReporter.PERIOD_NANOS;

    MapRun(MapJobContext target, MapPlan plan, SourceReader reader, RunningBatches running) {
        this.reader = reader;
        this.running = running;
        this.target = target;
        this.plan = plan;

        this.source = new MapInputSource(reader);
        this.sizer = target.sizers()
                .computeIfAbsent(
                        plan.classes(),
                        unused -> new MapBatchSizer(target.scheduling().deadline(), waitedAtNanos));
        this.window = plan.delivery().isStream() && target.serializes() && target.minWindow() == 0
                ? MapWindow.ofStream(MAX_MAPPING_BYTES)
                : MapWindow.atLeast(target.minWindow());
        this.parts = new MapResultBuffer(plan.isOrdered());
        this.progress = new ProgressReporter(plan.progress(), target.line(), target.uploads());
        this.isTotalKnown = source.total() >= 0;
        this.counters = target.elements().new OfMapping();
        this.hasQuorum = target.scheduling().needs().quorum() > 1;
        this.reducer =
                hasQuorum && plan.reducer() instanceof BatchCollector ? null : plan.reducer(); // containers lack equals
        this.isBare = hasQuorum && target.scheduling().same() != null;
        JobCache ofJob = target.cache();
        this.cache =
                ofJob == null ? null : new MapCache(ofJob, plan.function(), source, target.futures(), this::onReused);
    }

    /**
     * Waits for the next outcomes. Returns a failure only if the program has asked for outcomes.
     *
     * @return the next part, or null after the last one. Unless the results form a stream, also null when the source
     *     has to push more elements
     */
    @Nullable
    Part next() {
        while (true) {
            if (running.isCancelled() || Thread.currentThread().isInterrupted()) {
                throw new CancellationException(
                        "the mapping was closed or its thread was interrupted; its tasks were cancelled");
            }
            reportIfDue();
            for (Finished batch = running.poll(); batch != null; batch = running.poll()) {
                onFinished(batch);
            }
            boolean maySubmitMore = submitSome();
            Part part = parts.poll();
            if (part != null) {
                return deliverable(part);
            } else if (maySubmitMore) {
                continue;
            }
            boolean waitsForSource = reader.isWaiting() && unsendable == null;
            if (waitsForSource && !plan.delivery().isStream()) {
                return null;
            } else if (!waitsForSource && running.size() == 0) {
                end();
                return null;
            }
            await();
        }
    }

    private void end() {
        publishCounts();
        Throwable failure = unsendable != null ? unsendable : reader.failure();
        if (failure != null) {
            throw SourceReader.unchecked(failure);
        }
        sizer.onMappingFinished(done - reusedCount, totalRanNanos);
        isComplete = true;
        progress.report(done, done);
    }

    private Part deliverable(Part part) {
        Throwable failure = part.failure();
        if (failure != null && plan.delivery() != Delivery.OUTCOMES) {
            throw failed(part.index(), failure, "");
        }
        return part;
    }

    private ElementFailed failed(long index, Throwable failure, String note) {
        ElementSlice slice = failedSlices.get(index);
        return new ElementFailed(
                index,
                slice == null ? "" : namer.nameOf(slice.element(index).values().get(0)),
                failure,
                note);
    }

    private void reportIfDue() {
        long now = System.nanoTime();
        if (now - reportedAtNanos >= ProgressReporter.PERIOD_NANOS) {
            reportedAtNanos = now;
            publishCounts();
            progress.report(done, source.total());
        }
    }

    private void publishCounts() {
        long total = source.total();
        int size = plan.batchSize() > 0 ? plan.batchSize() : sizer.next(-1, window.size());
        counters.update(new ElementCounters.Counts(
                Math.max(total, source.readCount()),
                total >= 0,
                done - failedCount,
                failedCount,
                0,
                0,
                Math.max(0, source.remaining()) / size));
    }

    private void await() {
        long startNanos = System.nanoTime();
        running.await(
                reader.hasPartialBatch()
                        ? Math.min(patienceNanos(), ProgressReporter.PERIOD_NANOS)
                        : ProgressReporter.PERIOD_NANOS);
        waitedAtNanos = System.nanoTime();
        Finished batch = running.poll();
        if (batch != null) {
            onFinished(batch);
        } else if (running.size() == 0 && waitedAtNanos - startNanos >= ProgressReporter.PERIOD_NANOS) {
            reader.requireNoDeadlock();
        } else if (running.size() >= window.size()) {
            // Elements in batches of a fixed size may wait for each other, however few slots there are.
            window.onSilence(waitedAtNanos - startNanos, plan.batchSize() > 0 ? () -> Long.MAX_VALUE : target.slots());
        }
    }

    /** Returns the time for which an element waits for a slow source to fill its batch. */
    private long patienceNanos() {
        if (!isAdaptive()) {
            return Long.MAX_VALUE;
        }
        return running.size() == 0 ? ThreadedSourceReader.BRIEF_NANOS : ElementBuffer.MAX_READ_NANOS;
    }

    /** Submits batches for a limited time. Returns whether the time ran out, so that there may be room for more. */
    private boolean submitSome() {
        long startNanos = System.nanoTime();
        window.fitTo(target.window());
        while (hasRoom()) {
            boolean isFixed = plan.batchSize() > 0;
            var demand = new ElementBuffer.Demand(
                    nextSize(), isFixed ? Long.MAX_VALUE : MapBatchSizer.TARGET_BYTES, patienceNanos());
            ElementSlice slice = source.next(cache == null ? demand : cache.widen(demand, isAdaptive()));
            if (slice == null) {
                return false;
            } else if (!isTotalKnown && source.total() >= 0 && source.isLastRead(slice)) {
                isTotalKnown = true;
                if (isAdaptive()) { // the last elements are spread over several batches
                    source.unread(slice, slice.number());
                    continue;
                }
            }
            try {
                submit(slice, demand.count());
            } catch (MapGenerators.NeedsFixedBatches e) {
                var first = MapBatchSizer.ReproducibleBatch.containing(slice.index());
                firstReproducibleEnd = first.end();
                source.unread(slice, first.number());
            } catch (IllegalArgumentException e) {
                onUnsendable(slice, e);
            }
            if (System.nanoTime() - startNanos > ProgressReporter.PERIOD_NANOS) {
                return true;
            }
        }
        return false;
    }

    /** A stream first delivers the results before the element that cannot be sent. */
    private void onUnsendable(ElementSlice slice, IllegalArgumentException why) {
        if (slice.count() > 1) {
            split(slice);
        } else if (plan.delivery().isStream()) {
            failedIndex = slice.index();
            unsendable = why;
        } else {
            throw why;
        }
    }

    private void split(ElementSlice slice) {
        source.putBack(slice.inBatchesOf(Math.floorDiv(slice.count() + SPLIT - 1, SPLIT)));
    }

    private boolean hasRoom() {
        if (running.size() >= window.size() || source.nextIndex() > failedIndex) {
            return false;
        } else if (running.size() > 0 && running.bytes() >= MAX_MAPPING_BYTES) {
            return false;
        } else if (target.uploads().waitingFileBytes().get() >= MAX_WAITING_FILE_BYTES
                && running.size() >= 2 * Math.max(1, target.slots().getAsLong())) {
            return false; // each slot has a batch that runs and one that waits
        } else if (plan.delivery() == Delivery.LIST) {
            return true; // a list keeps all results anyway
        } else if (source.firstReturned() != Long.MAX_VALUE) { // the held results may wait for these elements
            return running.bytes() + parts.bytes() < 2 * MAX_MAPPING_BYTES || running.size() == 0 && !parts.hasNext();
        }
        return running.bytes() + parts.bytes() < MAX_MAPPING_BYTES
                && (!plan.delivery().isStream() || parts.size() < HELD_WINDOWS * window.size());
    }

    /** Returns whether batch boundaries may depend on time. Random numbers and the votes of workers depend on them. */
    private boolean isAdaptive() {
        return plan.batchSize() == 0 && !hasQuorum && !generators.areFound();
    }

    private int nextSize() {
        if (isBare) {
            return 1;
        } else if (plan.batchSize() > 0) {
            return plan.batchSize();
        } else if (isAdaptive()) {
            return Math.max(sizer.smallest(source.total()), sizer.next(source.remaining(), window.size()));
        }
        long index = source.nextIndex();
        return index < firstReproducibleEnd
                ? (int) Math.min(MapBatchSizer.MAX_SIZE, firstReproducibleEnd - index)
                : MapBatchSizer.reproducibleSize(index);
    }

    /** Submits a batch. A single element fails and is retried like any task; the failures of a larger batch come back here. */
    private void submit(ElementSlice slice, int maxCount) {
        ToLongFunction<Object> streams = generators.streamsOf(slice, isAdaptive() && slice.number() >= 0);
        CacheMiss miss = cache == null
                ? null
                : cache.tryReuse(slice, new MapCache.Plan(reducer, isBare, maxCount, generators, streams));
        if (cache != null && miss == null) {
            return;
        }
        int retries = target.scheduling().retries();
        boolean isSingle = slice.count() == 1;
        int options = (isAdaptive() ? MapBatch.MAY_STOP_EARLY : 0)
                | (isSingle || hasQuorum ? 0 : MapBatch.CATCHES)
                | (retries > 0 || plan.delivery() == Delivery.OUTCOMES ? MapBatch.CONTINUES : 0)
                | (hasQuorum ? 0 : MapBatch.TIMED)
                | (hasQuorum || plan.batchSize() > 0 ? 0 : MapBatch.BOUNDED)
                | (isBare ? MapBatch.BARE : 0);
        var batch = new MapBatch(plan.function(), reducer, slice.values(), options, sizer.limitNanos());
        long submittedNanos = System.nanoTime();
        var attempt = new BatchAttempt(
                slice.index(),
                slice.count(),
                isSingle || slice.failures() >= retries,
                generators.areFound(),
                isSingle ? retries - slice.failures() : 0,
                slice.failedAt(),
                streams,
                miss);
        GridFuture<@Nullable Object> future = target.submitter().submit(batch, attempt);
        long bytesEach = slice.bytesEach() + (plan.delivery().isStream() ? resultBytesEach : 0);
        running.add(slice, reducer != null, future, slice.count() * bytesEach, submittedNanos);
    }

    private void onReused(Part part, long bytes) {
        reusedCount += part.count();
        progress.onReused(part.count());
        finish(part, bytes);
    }

    private void onFinished(Finished batch) {
        batch.future().worker().ifPresent(name -> progress.recordWorker(name, batch.machine()));
        Object result;
        try {
            result = batch.future().join();
        } catch (CompletionException e) {
            onFailed(batch, Objects.requireNonNullElse(e.getCause(), e));
            return;
        } catch (CancellationException e) {
            if (!batch.hasResult(ResultEntry.Kind.CANCELLED)) {
                throw e;
            }
            onFailed(
                    batch, new TaskFailed("the task was reported as cancelled, but this program has not cancelled it"));
            return;
        }
        MapBatchResult reply = MapBatchResult.parse(
                result, batch.slice().index(), batch.slice().count(), batch.isCombined(), isBare);
        ElementSlice slice = batch.slice();
        // A single element that throws fails its task, so a reply that reports its failure is malformed too.
        if (slice.count() == 1
                && slice.failures() < target.scheduling().retries()
                && (reply == null || reply.parts().stream().anyMatch(part -> part.failure() != null))) {
            source.putBack(slice.afterFailures(slice.failures() + 1, batch.worker()));
        } else if (reply == null) {
            onFailed(batch, new TaskFailed("the worker returned a malformed result for a batch of elements"));
        } else {
            onReply(batch, reply);
        }
    }

    private void onReply(Finished batch, MapBatchResult reply) {
        ElementSlice slice = batch.slice();
        long ranNanos = Math.min(reply.ranNanos(), batch.roundTripNanos());
        totalRanNanos += ranNanos;
        progress.onBatch(done, batch.finishedNanos() - ranNanos, batch.finishedNanos());
        long growingBytes = batch.isCombined() ? sizer.growingPartOf(batch.resultBytes()) : batch.resultBytes();
        resultBytesEach = growingBytes / reply.count();
        sizer.onFinished(reply.count(), ranNanos, growingBytes, batch.submittedNanos(), System.nanoTime());
        window.onFinished(ranNanos, batch.roundTripNanos(), waitedAtNanos - batch.submittedNanos() > 0);
        int retries = slice.count() > 1 ? target.scheduling().retries() : 0;
        List<Part> failed =
                reply.parts().stream().filter(part -> part.failure() != null).toList();
        failed.forEach(part -> exceptions.merge(part.index(), 1, Integer::sum));
        if (!failed.isEmpty() && repeatWhole(batch, retries)) {
            return;
        }
        source.putBack(slice.part(reply.count(), slice.count()));
        for (Part part : reply.parts()) {
            int thrown = exceptions.getOrDefault(part.index(), 0);
            if (part.failure() != null && thrown <= retries) {
                source.putBack(slice.element(part.index()).afterFailures(thrown, batch.worker()));
            } else {
                finish(slice, part, batch.resultBytes() / reply.parts().size());
            }
        }
        exceptions.subMap(slice.index(), slice.end()).clear();
    }

    /** Repeats a failed batch whose parts would draw other random numbers. Returns whether it has done so. */
    private boolean repeatWhole(Finished batch, int maxRepetitions) {
        ElementSlice slice = batch.slice();
        boolean repeats = slice.number() >= 0
                && slice.failures() < maxRepetitions
                && generators.mayBeShared(slice.count() == source.total());
        if (repeats) {
            source.putBack(slice.afterFailures(slice.failures() + 1, batch.worker()));
        }
        return repeats;
    }

    private void onFailed(Finished batch, Throwable failure) {
        ElementSlice slice = batch.slice();
        boolean isOfGrid = failure instanceof GridException && !batch.hasThrown();
        boolean isOfBatch = failure instanceof TaskFailed
                || failure instanceof WorkerLost
                || batch.hasResult(ResultEntry.Kind.REFUSED);
        if (isOfGrid && !isOfBatch) { // the space is lost or rejects the job's tasks
            throw (GridException) failure;
        } else if (batch.hasChangedState()) { // it is not known which elements have made the changes
            for (long index = slice.index(); index < slice.end(); index++) {
                finish(slice, Part.ofFailure(index, failure), 0);
            }
            return;
        } else if (batch.isCombined()
                && plan.reducer() instanceof BatchCollector
                && failure.getCause() instanceof ResultRefusedException) {
            reducer = null; // an untrusted worker may not return this kind of container
            source.putBack(slice);
            return;
        } else if (slice.count() > 1) {
            sizer.onFailed(slice.count(), System.nanoTime());
            if (!repeatWhole(batch, Math.max(1, target.scheduling().retries()))) {
                generators.onSplit(failure);
                split(slice);
            }
            return;
        }
        boolean hasDied = isOfGrid
                && failure instanceof TaskFailed task
                && task.certificate().isPresent();
        if (hasDied && plan.delivery() == Delivery.OUTCOMES && ++deaths == MAX_DEATHS) {
            failedSlices.put(slice.index(), slice);
            throw failed(
                    slice.index(),
                    failure,
                    "; the mapping was cancelled because " + MAX_DEATHS + " elements have ended their sandbox process");
        } else if (!isOfGrid) { // an exception carries no running time, but it was at most the round trip
            long ranNanos = Math.min(batch.roundTripNanos(), sizer.limitNanos() - 1);
            sizer.onFinished(1, ranNanos, 0, batch.submittedNanos(), System.nanoTime());
        }
        finish(slice, Part.ofFailure(slice.index(), failure), batch.resultBytes());
    }

    private void finish(ElementSlice slice, Part part, long bytes) {
        if (part.failure() != null && plan.delivery() != Delivery.OUTCOMES) {
            failedSlices.put(part.index(), slice);
        }
        finish(part, bytes);
    }

    private void finish(Part part, long bytes) {
        done += part.count();
        failedCount += part.failure() == null ? 0 : 1;
        publishCounts();
        Throwable failure = part.failure();
        if (failure != null && plan.delivery() == Delivery.STREAM) {
            failedIndex = Math.min(failedIndex, part.index());
        } else if (failure != null && plan.delivery() != Delivery.OUTCOMES) {
            throw failed(part.index(), failure, "");
        }
        parts.add(part, bytes);
    }

    /** Cancels the unfinished batches, ends the progress bar and closes the source. */
    @Override
    public void close() {
        counters.end();
        running.cancel();
        if (isComplete && failedCount == 0) {
            progress.close();
        } else {
            progress.stop(done, source.total(), failedCount);
        }
        reader.close();
    }
}
