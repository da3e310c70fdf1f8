package org.gridspace.worker.input;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.job.LocalValue;
import org.gridspace.task.file.FolderArchiver;
import org.gridspace.task.file.FolderArchiver.FileQuota;
import org.gridspace.worker.input.InputStore.Claim;
import org.gridspace.worker.sandbox.Sandbox;

/**
 * Caches job inputs as files on this worker's disk. Each input is fetched once, however many tasks need it, and is kept
 * in the {@link InputStore} until its disk space is needed for another input. An input whose files have been deleted or
 * changed is fetched again.
 *
 * <p>A task is told the path of each input that it may read, once the input is complete. The cache directory cannot be
 * listed and the paths cannot be guessed. Thread-safe.
 */
public final class InputCache {
    private static final Logger LOG = System.getLogger(InputCache.class.getName());
    /** Maximum number of concurrent fetches of each kind. Each one buffers a few chunks in this process's memory. */
    private static final int MAX_CONCURRENT_FETCHES = 4;

    private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(10);

    /** The timeout of a fetch grows by one second for this many bytes that the worker has yet to fetch. */
    private static final long SLOWEST_BYTES_PER_SECOND = 256 << 10;

    /** A download stops when no task has waited for it for the timeout divided by this number. */
    private static final int ABANDON_DIVISOR = 60;

    private final InputDisk disk;
    private final InputIndex index;
    private final InputStore store;
    private final Duration timeout;
    private final Executor preparations;
    private final Executor copies;
    /** Runs each {@link ChunkedFetch}. It is separate, because preparations and copies may wait for one. */
    private final Executor downloads;

    /** The total length of the inputs that are being fetched or wait for their turn. */
    private final AtomicLong pendingBytes = new AtomicLong();

    /** Supplies the content of inputs. */
    @FunctionalInterface
    interface InputSource {
        /**
         * Copies the input to the given path, which does not exist yet.
         *
         * @param quota must be asked before each file or directory is created below that path
         */
        void copy(InputKey wanted, Path file, FileQuota quota) throws IOException;

        /** Returns whether the files may stay on the disk after the worker has stopped. Decrypted files may not. */
        default boolean mayOutlastWorker() {
            return false;
        }
    }

    /** Returns a source that copies or unpacks the blob that an input's key names. */
    static InputSource from(BlobSource blobs) {
        return new InputSource() {
            @Override
            public void copy(InputKey wanted, Path file, FileQuota quota) throws IOException {
                blobs.read(wanted.content(), in -> {
                    if (wanted.isFolder()) {
                        FolderArchiver.read(in, file, wanted.content().length(), quota);
                    } else {
                        Files.copy(in, file);
                    }
                });
            }

            @Override
            public boolean mayOutlastWorker() {
                return true;
            }
        };
    }

    /** Returns a source that links or unpacks the file of a master on this machine. A task that could change it gets a copy. */
    InputSource from(Path original) {
        return (wanted, file, quota) -> {
            if (wanted.isFolder()) {
                try (InputStream in = new BufferedInputStream(Files.newInputStream(original))) {
                    FolderArchiver.read(in, file, wanted.content().length(), quota);
                }
            } else if (disk.isReadOnlyForTasks()) {
                AtomicFiles.linkOrCopy(original, file);
            } else {
                Files.copy(original, file);
            }
        };
    }

    /** One step of fetching an input. */
    interface Step {
        void run() throws IOException;
    }

    /**
     * Creates a cache that contains the inputs in the disk's index.
     *
     * @param disk provides a directory that only this cache uses
     * @param timeout how long the fetch of a small input may take
     * @param threads an executor for blocking work
     */
    InputCache(InputDisk disk, Duration timeout, Executor threads) {
        this.disk = disk;
        this.index = disk.index();
        this.store = new InputStore(disk);
        this.timeout = timeout;
        this.preparations = new LimitedConcurrencyExecutor(MAX_CONCURRENT_FETCHES, threads);
        this.copies = new LimitedConcurrencyExecutor(MAX_CONCURRENT_FETCHES, threads);
        this.downloads = new LimitedConcurrencyExecutor(MAX_CONCURRENT_FETCHES, threads);
    }

    /** Creates a cache in a sandbox's input directory; see {@link InputIndex#listsData}. */
    public static InputCache in(Sandbox sandbox, boolean keepsData, Executor threads) {
        return new InputCache(new InputDisk.OfSandbox(sandbox, keepsData), FETCH_TIMEOUT, threads);
    }

    InputStore store() {
        return store;
    }

    InputDisk disk() {
        return disk;
    }

    /**
     * Fetches an input if necessary and keeps it until the loan ends.
     *
     * @param job the job that needs the input
     * @param from the source to fetch from
     */
    InputLoan borrow(InputKey wanted, UUID job, InputSource from) {
        Claim claim = store.claim(wanted, job);
        CachedInput input = claim.input();
        if (claim.mustPrepare()) {
            Step prepare = () -> {
                if (store.prepare(input)) {
                    limitTime(List.of(input));
                    queueCopy(input, from);
                }
            };
            orFail(input, () -> preparations.execute(() -> orFail(input, prepare)));
        }
        return input;
    }

    /** Borrows several inputs, and fetches the missing ones in one download that can be resumed. */
    List<InputLoan> borrow(List<InputKey> wanted, UUID job, ChunkedFetch.Network from) {
        List<Claim> claims = store.claim(wanted, job);
        if (claims.stream().anyMatch(Claim::mustPrepare)) {
            var fetch = new ChunkedFetch(this, wanted, from, timeout.dividedBy(ABANDON_DIVISOR));
            try {
                preparations.execute(() -> fetch.start(claims, job, downloads));
            } catch (RuntimeException | OutOfMemoryError e) { // no thread is available
                claims.stream().filter(Claim::mustPrepare).forEach(claim -> store.fail(claim.input(), e, false));
            }
        }
        return claims.stream().<InputLoan>map(Claim::input).toList();
    }

    /** Runs one step of fetching an input. Any failure is passed on to the callers that are waiting for the input. */
    void orFail(CachedInput input, Step step) {
        try {
            step.run();
        } catch (Throwable e) { // catch everything, or the waiting callers would hang
            store.fail(input, e, false);
        }
    }

    /** Aborts the fetches of prepared inputs if they take too long. */
    void limitTime(List<CachedInput> inputs) {
        long pending = pendingBytes.addAndGet(
                inputs.stream().mapToLong(input -> input.key.content().length()).sum());
        Duration limit = timeout.plusSeconds(pending / SLOWEST_BYTES_PER_SECOND);
        for (CachedInput input : inputs) {
            input.ready
                    .copy()
                    .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                    .whenComplete((path, failure) -> {
                        pendingBytes.addAndGet(-input.key.content().length());
                        if (failure instanceof TimeoutException) { // a failed fetch arrives as a CompletionException
                            store.abort(
                                    input,
                                    new WorkerFault(
                                            "an input did not arrive within " + limit.toSeconds() + " s", null));
                        }
                    });
        }
    }

    /** Lets a source write the files of a prepared input. */
    void queueCopy(CachedInput input, InputSource from) {
        copies.execute(() -> orFail(input, () -> copy(input, from)));
    }

    private void copy(CachedInput input, InputSource from) throws IOException {
        long startNanos = System.nanoTime();
        store.delete(input); // a source cannot continue an earlier download
        Path place = store.placeOf(input);
        Path file = place.resolve(input.key.name());
        store.beginFetch(input);
        try {
            Files.createDirectory(place);
            from.copy(input.key, file, () -> store.reserve(input, DiskUsage.FILE));
            publish(input, place, from.mayOutlastWorker());
        } catch (IOException e) {
            throw diagnose(e, input);
        } finally {
            store.endFetch(List.of(input));
        }
        if (from.mayOutlastWorker()) {
            input.share(file);
        }
        complete(input, startNanos);
    }

    /** Makes the complete files of an input readable for tasks, and records their state. */
    void publish(CachedInput input, Path place, boolean mayOutlastWorker) throws IOException {
        CachedFiles.makeReadable(place);
        input.stamp = input.currentStamp();
        if (input.stamp.files() + 1 < store.reservedFiles(input)) {
            throw new NoSuchFileException(place.resolve(input.key.name()).toString());
        }
        if (input.key.equals(InputKey.ofValue(input.key.content()))) {
            index.remove(place); // the next worker would not know when to delete it
        } else if (mayOutlastWorker) {
            index.add(place, input.key, input.stamp.files() + 1);
        }
    }

    /** Completes the loans of an input that has been fetched. */
    void complete(CachedInput input, long startNanos) throws IOException {
        InputKey key = input.key;
        Path file = store.placeOf(input).resolve(key.name());
        store.store(input);
        LOG.log(
                key.isProgram() || LocalValue.named(key.content()) != null ? Level.DEBUG : Level.INFO,
                "Fetched input " + key.name() + " of " + key.content().length() + " bytes in "
                        + ((System.nanoTime() - startNanos) / 1_000_000) + " ms");
        input.ready.complete(file);
    }

    /** Returns a {@link WorkerFault} if the disk explains a failed fetch. Malformed data causes the same exceptions. */
    IOException diagnose(IOException failure, CachedInput input) {
        if (failure instanceof WorkerFault) {
            return failure;
        } else if (failure instanceof NoSuchFileException missing
                && String.valueOf(missing.getFile()).startsWith(String.valueOf(input.place))) {
            return InputDisk.deleted(failure);
        }
        long length = input.key.content().length();
        return disk.canStore(length) ? failure : disk.fault(failure, length);
    }
}
