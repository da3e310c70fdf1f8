package org.gridspace.grid.cache;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.gridspace.cache.Attachment;
import org.gridspace.cache.CacheFolder;
import org.gridspace.cache.CacheSettings;
import org.gridspace.cache.ResultKeys;
import org.gridspace.cache.ResultLog;
import org.gridspace.cache.ResultStore;
import org.gridspace.cache.StoredResult;
import org.gridspace.client.SpaceClients;
import org.gridspace.code.TaskDigester;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.NotCacheableException;
import org.gridspace.grid.dispatch.ResultVote;
import org.gridspace.grid.result.ResultReader;
import org.gridspace.grid.result.ReturnedFiles;
import org.gridspace.grid.result.UnreadableResultException;
import org.gridspace.grid.state.CacheMiss;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.JobLifecycle;
import org.gridspace.grid.state.JobSettings;
import org.gridspace.grid.state.ResultCopy;
import org.gridspace.grid.state.SubmittedTask;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.submit.JobEntryWriter;
import org.gridspace.task.file.FileContent;
import org.gridspace.task.file.FileSpool;
import org.jspecify.annotations.Nullable;

/** Reuses the results of earlier runs for the tasks of one job, and stores the new ones. A cache that fails only causes misses. Thread-safe. */
public final class JobCache {
    private static final System.Logger LOG = System.getLogger(JobCache.class.getName());

    private final JobContext job;
    private final CacheSettings settings;
    private final ResultStore store;
    private final ResultReader reader;
    private final LongConsumer progress;
    private final CacheReport report;
    private final JobKeys keys;
    private final Supplier<CompletableFuture<?>> onExit = this::endAtExit;

    /** @param bytes the size of the value, with its files counted as {@link ReturnedFiles#fetch} does */
    public record Restored(@Nullable Object value, long bytes) {}

    private JobCache(
            JobContext job,
            CacheSettings settings,
            ResultStore store,
            JobEntryWriter writer,
            ResultReader reader,
            LongConsumer progress) {
        this.job = job;
        this.settings = settings;
        this.store = store;
        this.reader = reader;
        this.progress = progress;
        this.report = new CacheReport(settings.name(), job::print);
        this.keys = new JobKeys(job, settings, writer, store.history(), report);
    }

    /**
     * Returns the cache of a job, or null if it has none or its folder cannot be used.
     *
     * @param progress receives the numbers of reused results
     */
    public static @Nullable JobCache of(
            JobContext job, JobEntryWriter writer, ResultReader reader, LongConsumer progress) {
        CacheSettings settings = job.options().cache();
        if (settings == null && JobSettings.flag(CacheSettings.PROPERTY, false)) {
            settings =
                    new CacheSettings(job.name().isEmpty() ? "unnamed" : job.name(), null, CacheSettings.Rules.PLAIN);
        }
        if (settings == null) {
            return null;
        }
        try {
            var cache = new JobCache(
                    job, settings, ResultStore.of(CacheFolder.named(settings.name())), writer, reader, progress);
            if (!cache.store.isComplete()) {
                job.print(
                        "Some results in the cache cannot be reused, because their index would take more than an eighth of the heap. Increase the heap with -Xmx, or run `gridspace cache clear`");
            }
            SpaceClients.addExitAction(cache.onExit);
            return cache;
        } catch (IOException | InvalidPathException e) {
            job.print("Continuing without the cache, because its folder cannot be used: " + e
                    + "; check its permissions and the free disk space");
            return null;
        }
    }

    public JobKeys keys() {
        return keys;
    }

    public ResultStore store() {
        return store;
    }

    public CacheSettings.Rules rules() {
        return settings.rules();
    }

    public CacheReport report() {
        return report;
    }

    /** Records the content of a broadcast value or factory. If that fails, the tasks that hold it say so. */
    public void record(Class<?> program, Consumer<TaskDigester.Pass> action) {
        try {
            keys.with(program, pass -> {
                action.accept(pass.values());
                return true;
            });
        } catch (NotCacheableException e) {
            LOG.log(Level.DEBUG, "A value cannot be part of a key", e);
        }
    }

    /** Completes a task from the cache and returns null, or else returns the miss with which to send it. */
    public @Nullable CacheMiss tryReuse(Object task, TaskFuture<?> future, ToLongFunction<Object> streams) {
        JobKeys.Described described;
        try {
            described = keys.with(
                    future, pass -> pass.ofTask(new Object[] {task, future.hasFixedValue()}, task, future, null));
        } catch (NotCacheableException e) {
            return uncached(e, value -> 1);
        }
        TaskKey key = described.key();
        Digest ofStreams = streamsOf(described.values().generators(), streams);
        IntFunction<Digest> numbering =
                number -> described.usesTaskNumber() ? ofStreams.then(Digest.ofNumber(number, 0)) : ofStreams;
        int number = described.usesTaskNumber() ? job.lifecycle().nextNumber() : -1;
        Digest wanted = key.digest().and(numbering.apply(number));
        for (StoredResult.Element found = store.take(wanted); found != null; found = store.take(wanted)) {
            Restored restored = restore(found.result(), future);
            if (restored != null && complete(future, number, restored)) {
                return null;
            }
        }
        long sequence = store.writer().nextNumber();
        report.onMiss();
        return new CacheMiss() {
            @Override
            public boolean isSlow() {
                return !key.paths().isEmpty();
            }

            @Override
            public ResultKeys keysOf(@Nullable Object value, int taskNumber) {
                return new ResultKeys(sequence, 0, 1, Digest.NONE, List.of(checkpointKey(taskNumber)));
            }

            @Override
            public Digest checkpointKey(int taskNumber) {
                return keys.settler().apply(key).digest().and(numbering.apply(taskNumber));
            }
        };
    }

    /** Returns the part of a key that stands for the streams of some generators, and claims these streams as sending would. */
    public static Digest streamsOf(List<Object> generators, ToLongFunction<Object> streams) {
        Digest all = Digest.NONE;
        Set<Object> seen = generators.isEmpty() ? Set.of() : Collections.newSetFromMap(new IdentityHashMap<>());
        for (Object generator : generators) {
            all = all.then(Digest.ofNumber(streams.applyAsLong(generator), seen.add(generator) ? 0 : 1));
        }
        return all;
    }

    /** Returns the miss of a task that has no key. */
    public CacheMiss uncached(NotCacheableException why, ToIntFunction<@Nullable Object> counter) {
        return new CacheMiss() {
            @Override
            public boolean isSlow() {
                return false;
            }

            @Override
            public @Nullable ResultKeys keysOf(@Nullable Object value, int taskNumber) {
                return null;
            }

            @Override
            public int countIn(@Nullable Object value) {
                return counter.applyAsInt(value);
            }

            @Override
            public void onSent() {
                report.onUncached(why);
            }
        };
    }

    /** A reused result takes a task number too, so that later tasks get the numbers that they had before. */
    private boolean complete(TaskFuture<?> future, int number, Restored restored) {
        JobLifecycle lifecycle = job.lifecycle();
        SubmittedTask submitted = lifecycle.admitAs(future, number);
        if (submitted != null && lifecycle.finish(submitted.number()) != null) {
            onReused(1);
            future.reuse(submitted.number(), restored.value, restored.bytes);
            lifecycle.end(submitted);
        }
        return submitted != null;
    }

    public void onReused(long count) {
        report.onReused(count);
        job.lifecycle().statistics().names().onReused(count);
        progress.accept(count);
    }

    /** Reads a stored result as that of a worker is read. Returns null if it is damaged, or if this job would refuse it. */
    public @Nullable Restored restore(StoredResult result, TaskFuture<?> future) {
        if (!result.isTrusted() && job.trusted().needsProof()) {
            return null;
        }
        List<FileContent> files = new ArrayList<>(0);
        List<FileContent> outer = FileContent.collectIn(files);
        try {
            ResultLog.Content content = store.read(result);
            Iterator<Attachment> attachments = content.attachments().iterator();
            if (future.hasFixedValue()) {
                return new Restored(null, 0);
            }
            Attachment large = content.value().length == 0 ? attachments.next() : null;
            long bytes = large == null ? content.value().length : large.length();
            Object value = large == null
                    ? reader.read(content.value(), result.isTrusted(), future)
                    : read(large, result.isTrusted(), future);
            for (FileContent file : files) {
                file.markAsReused();
                if (!file.hasBytes()) {
                    Attachment copy = attachments.next();
                    FileSpool spool = FileSpool.get();
                    file.placeAt(spool.write(copy::writeTo, () -> {}));
                    bytes += ReturnedFiles.shareOf(copy.length(), spool);
                }
            }
            return new Restored(value, bytes);
        } catch (IOException | UnreadableResultException | NoSuchElementException e) {
            report.once(
                    "unreadable",
                    "Computing a result again, because its copy in the cache cannot be used: " + e.getMessage());
            return null;
        } finally {
            FileContent.collectIn(outer);
        }
    }

    private @Nullable Object read(Attachment large, boolean isTrusted, TaskFuture<?> future)
            throws IOException, UnreadableResultException {
        large.writeTo(OutputStream.nullOutputStream()); // damaged bytes must not reach a reader that trusts them
        try (InputStream in = large.open()) {
            return reader.read(in, large.length(), isTrusted, future);
        }
    }

    /** @param disk runs the writes */
    public CachedCheckpoints checkpointsOf(CacheMiss miss, int taskNumber, Executor disk) {
        return new CachedCheckpoints(job, this, miss, taskNumber, disk);
    }

    public ResultCopy newCopy() {
        return new ResultCopy(store.writer());
    }

    /** Stores the value of a task. */
    public void keep(CacheMiss miss, int taskNumber, ResultVote vote, ResultCopy copy) {
        try {
            report.onComputed(miss.countIn(vote.value()));
            ResultKeys resultKeys = miss.keysOf(vote.value(), taskNumber);
            if (resultKeys != null) {
                copy.store(resultKeys, vote);
            }
        } catch (NotCacheableException e) {
            report.onUncached(e);
        } catch (IOException e) {
            report.onFailure(e);
        }
    }

    private CompletableFuture<?> endAtExit() {
        summarize();
        return CompletableFuture.completedFuture(null);
    }

    /** At exit, a job that describes its own elements also says itself how far it has got. */
    private void summarize() {
        if (job.lifecycle().statistics().names().describer() == null || !isExiting()) {
            report.summarize(!store.isEmpty());
        }
    }

    /** Asks the JVM, because shutdown hooks run in no particular order. */
    private static boolean isExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    /** Ends the job's use of the cache, after its last task. */
    public void close() {
        SpaceClients.removeExitAction(onExit);
        keys.settle();
        summarize();
        try {
            store.release();
        } catch (IOException e) {
            report.onFailure(e);
        }
    }
}
