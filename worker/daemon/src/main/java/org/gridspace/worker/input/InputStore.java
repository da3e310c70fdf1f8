package org.gridspace.worker.input;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.gridspace.worker.input.CachedFiles.Stamp;
import org.jspecify.annotations.Nullable;

/**
 * Keeps track of the inputs on a worker's disk, and makes room for new ones. Every file and directory is charged to the
 * {@link InputQuota} before it is created. An input that is in use is never evicted. The inputs that an earlier worker
 * has left in the {@link InputIndex} are verified before their first use.
 *
 * <p>An {@linkplain InputKey#isArchive archive} is only useful to other workers, so it never makes a fetch fail: it is
 * evicted first, and displaces only inputs that have long been unused. Thread-safe.
 */
final class InputStore {
    /** The store's messages are part of the log of the cache. */
    private static final Logger LOG = System.getLogger(InputStore.class.getName());

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Stands for the job that is charged for the inputs of an earlier worker. */
    private static final UUID EARLIER_JOB = new UUID(0, 0);

    /** An archive does not displace an input that has been used within this time. */
    private static final Duration RECENT_USE = Duration.ofMinutes(10);

    private final InputDisk disk;
    private final InputIndex index;
    /** The cached inputs, least recently used first. */
    @GuardedBy("this")
    private final Map<InputKey, CachedInput> all = new LinkedHashMap<>(16, 0.75f, true);

    @GuardedBy("this")
    private final InputQuota quota = new InputQuota();

    /** The usage of the inputs that have been fetched completely and have not been deleted yet. */
    @GuardedBy("this")
    private DiskUsage stored = DiskUsage.NONE;

    /** The sum of all reservations so far. Only differences are used, so it may overflow. */
    @GuardedBy("this")
    private DiskUsage reserved = DiskUsage.NONE;

    /** The part of {@link #reserved} whose files have been deleted. */
    @GuardedBy("this")
    private DiskUsage deleted = DiskUsage.NONE;

    /**
     * An input that is on loan.
     *
     * @param mustPrepare whether the borrower has to call {@link #prepare}; otherwise the input is ready, or another
     *     borrower fetches it
     */
    record Claim(CachedInput input, boolean mustPrepare) {}

    /** Creates a store that contains the inputs in the disk's index. */
    InputStore(InputDisk disk) {
        this.disk = disk;
        this.index = disk.index();
        try {
            Path folder = disk.folder();
            index.read(folder).forEach(kept -> adopt(kept, folder.resolve(kept.place())));
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Level.WARNING, "Cannot read the index of cached inputs; they will be fetched again: " + e);
        }
    }

    private synchronized void adopt(InputIndex.Kept kept, Path place) {
        var input = new CachedInput(kept.key(), EARLIER_JOB);
        input.place = place;
        input.ready.complete(place);
        charge(input, DiskUsage.ofInput(kept.key().content().length(), kept.files()));
        if (kept.isUnfinished()) {
            input.isUnfinished = true;
        } else {
            input.unverified = kept;
            input.isStored = true;
            stored = stored.plus(input.usage);
        }
        CachedInput duplicate = all.put(input.key, input);
        if (duplicate != null) {
            discard(duplicate);
        }
    }

    /** Returns the file of an input that other workers may read, or null if there is none. */
    synchronized @Nullable BlobFile sharedFile(InputKey key) {
        CachedInput input = all.get(key);
        return input == null ? null : input.shared;
    }

    /** Lends several inputs at once, so that two borrowers of the same list do not fetch half of it each. */
    synchronized List<Claim> claim(List<InputKey> wanted, UUID job) {
        return wanted.stream().map(key -> claim(key, job)).toList();
    }

    synchronized Claim claim(InputKey wanted, UUID job) {
        CachedInput known = all.get(wanted);
        if (known != null && !known.isUnfinished) {
            known.lend();
            boolean needsCheck = known.needsCheck();
            if (needsCheck) {
                known.ready = new CompletableFuture<>();
            }
            return new Claim(known, needsCheck);
        }
        var input = new CachedInput(wanted, job);
        if (known != null) {
            input.place = known.place;
            release(known);
        }
        input.lend();
        all.put(wanted, input);
        return new Claim(input, true);
    }

    /**
     * Completes the loans of an input whose files are unchanged, and otherwise reserves disk space for fetching it.
     *
     * @return whether the caller must fetch the input
     */
    boolean prepare(CachedInput input) throws IOException {
        if (isStored(input) && passesCheck(input)) {
            return false;
        }
        if (!hasDownload(input)) {
            delete(input);
        }
        try {
            reserveContent(input);
        } catch (WorkerFault e) {
            if (!hasDownload(input)) {
                throw e;
            }
            delete(input); // what has been downloaded has lowered the free space from which the quota is derived
            reserveContent(input);
        }
        return true;
    }

    private synchronized boolean isStored(CachedInput input) {
        return input.isStored;
    }

    private static boolean hasDownload(CachedInput input) {
        Path place = input.place;
        return place != null && place.resolve(BlobFile.DOWNLOAD).toFile().length() > 0;
    }

    /** Lends an input if its files are unchanged, and otherwise deletes them. The input keeps its place. */
    private boolean passesCheck(CachedInput input) throws IOException {
        Path place = placeOf(input);
        Path file = place.resolve(input.key.name());
        InputIndex.Kept kept;
        synchronized (this) {
            kept = input.unverified;
            input.unverified = null;
            input.isDamaged = false;
            input.countedAtNanos = System.nanoTime();
        }
        Stamp found = input.currentStamp();
        if (kept != null && kept.isIntact(place)) {
            input.stamp = found;
            input.share(file);
            index.touch(place);
        }
        if (found.files() > 0 && found.equals(input.stamp)) {
            input.ready.complete(file);
            return true;
        }
        LOG.log(
                input.key.isProgram() && found.files() == 0 ? Level.DEBUG : Level.INFO,
                "Files of the cached input " + input.key.name() + " were deleted or changed; fetching it again");
        discard(input);
        return false;
    }

    /** Returns the directory around an input, which may not exist yet. */
    Path placeOf(CachedInput input) throws WorkerFault {
        Path place = input.place;
        if (place == null) {
            try {
                place = disk.folder().resolve(Long.toUnsignedString(RANDOM.nextLong(), Character.MAX_RADIX));
            } catch (IOException e) {
                throw disk.fault(e, 0);
            }
            input.place = place;
        }
        return place;
    }

    /** Creates the file into which a prepared input is downloaded, or opens the one of an earlier download. */
    BlobFile openDownload(CachedInput input) throws IOException {
        Path place = placeOf(input);
        long length = input.key.content().length();
        try {
            BlobFile file = BlobFile.in(Files.isDirectory(place) ? place : Files.createDirectory(place), length);
            index.addUnfinished(place, input.key);
            input.shared = file;
            return file;
        } catch (IOException e) {
            throw disk.fault(e, length);
        }
    }

    private void reserveContent(CachedInput input) throws IOException {
        try {
            measureDisk();
        } catch (IOException e) {
            throw disk.fault(e, 0);
        }
        reserve(input, DiskUsage.ofInput(input.key.content().length()));
    }

    private void measureDisk() throws IOException {
        disk.folder();
        DiskUsage storedBefore;
        DiskUsage deletedBefore;
        synchronized (this) { // other inputs may be stored or deleted while the disk is measured
            storedBefore = stored;
            deletedBefore = deleted;
        }
        long freeBytes = disk.freeBytes();
        long freeFiles = disk.freeFiles();
        synchronized (this) {
            quota.measure(
                    freeBytes,
                    freeFiles,
                    storedBefore.minus(deleted.minus(deletedBefore)),
                    reserved.minus(deletedBefore));
        }
    }

    /** Charges more usage to an input. If necessary, deletes other inputs, or waits until an archive can be deleted. */
    void reserve(CachedInput input, DiskUsage more) throws IOException {
        List<CachedInput> leaving = null;
        while (leaving == null) {
            CachedInput archive = null;
            synchronized (this) {
                requireWanted(input);
                try {
                    leaving = selectForEviction(input, more, input.usage.plus(more));
                    leaving.forEach(this::remove);
                    charge(input, more);
                } catch (WorkerFault e) {
                    archive = all.values().stream()
                            .filter(each -> !input.key.isArchive() && each.key.isArchive() && !each.ready.isDone())
                            .findAny()
                            .orElseThrow(() -> e);
                }
            }
            if (archive != null) {
                awaitEnd(archive);
            }
        }
        leaving.forEach(this::deleteRemoved);
    }

    private static void awaitEnd(CachedInput download) throws InterruptedIOException {
        try {
            download.ready.get();
        } catch (ExecutionException e) {
            LOG.log(Level.DEBUG, "The download of an archive has failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for disk space");
        }
    }

    @GuardedBy("this")
    private void charge(CachedInput input, DiskUsage more) {
        quota.charge(input.job, more);
        reserved = reserved.plus(more);
        input.usage = input.usage.plus(more);
    }

    @GuardedBy("this")
    private void remove(CachedInput input) {
        all.remove(input.key);
        quota.release(input.job, input.usage);
    }

    private void deleteRemoved(CachedInput input) {
        delete(input);
        countAsDeleted(input);
    }

    /** Deletes an input that has been downloaded completely. Returns false if it is in use or still arriving. */
    boolean deleteIfUnused(InputKey key) {
        CachedInput input;
        synchronized (this) {
            input = all.get(key);
            if (input == null || !input.isStored || !input.isUnused()) {
                return input == null || input.isUnfinished;
            }
            remove(input);
        }
        deleteRemoved(input);
        return true;
    }

    /** Stops the work on an input for which no task waits any longer. */
    private synchronized void requireWanted(CachedInput input) throws IOException {
        if (!input.hasUsers() || input.ready.isDone()) {
            all.remove(input.key, input);
            throw unwanted();
        }
    }

    /** Stops the common download of several inputs if no task has waited for any of them for the given time. */
    synchronized void requireAnyWanted(List<CachedInput> inputs, Duration time) throws IOException {
        if (inputs.stream().allMatch(input -> input.isIdleFor(time) || input.ready.isDone())) {
            inputs.forEach(input -> all.remove(input.key, input));
            throw unwanted();
        }
    }

    private static IOException unwanted() {
        return new IOException("the download of the input was stopped, because no task waits for the input any longer");
    }

    /**
     * Selects unused inputs whose eviction makes room for more usage by a job: first archives, then the least recently
     * used inputs.
     *
     * @param need the whole usage of the input that grows, including {@code more}
     * @throws IOException if there is no such selection
     */
    @GuardedBy("this")
    private List<CachedInput> selectForEviction(CachedInput input, DiskUsage more, DiskUsage need) throws IOException {
        UUID job = input.job;
        List<CachedInput> leaving = new ArrayList<>();
        DiskUsage change = more;
        DiskUsage jobChange = more;
        for (Iterator<CachedInput> candidates = null; ; ) {
            String ofAll = quota.refusal(change);
            String ofJob = quota.refusal(job, jobChange);
            if (ofAll == null && ofJob == null) {
                return leaving;
            }
            candidates = candidates == null ? evictableFor(input) : candidates;
            if (!candidates.hasNext()) {
                String why = "not enough disk space on the worker: " + (ofAll == null ? ofJob : ofAll)
                        + "; use smaller inputs, or free disk space there";
                throw quota.exceedsFixedLimits(job, jobChange)
                        ? new IOException(why)
                        : new WorkerFault(why, null, () -> !hasRoom(input, need));
            }
            CachedInput next = candidates.next();
            boolean isOwn = next.job.equals(job);
            if (ofAll != null || isOwn) {
                leaving.add(next);
                change = change.minus(next.usage);
                jobChange = isOwn ? jobChange.minus(next.usage) : jobChange;
            }
        }
    }

    @GuardedBy("this")
    private Iterator<CachedInput> evictableFor(CachedInput input) {
        Stream<CachedInput> archives = all.values().stream().filter(each -> each.key.isArchive());
        Stream<CachedInput> others = all.values().stream()
                .filter(each -> !each.key.isArchive() && (!input.key.isArchive() || each.isIdleFor(RECENT_USE)));
        return Stream.concat(archives, others).filter(CachedInput::isUnused).iterator();
    }

    /** Returns whether an input that was refused would fit now, or has been accepted for another task meanwhile. */
    private boolean hasRoom(CachedInput refused, DiskUsage need) {
        try {
            measureDisk();
            synchronized (this) {
                if (!all.containsKey(refused.key)) {
                    selectForEviction(refused, need, need);
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Registers the current thread as the one that {@link #abort} interrupts, unless no task waits for the input. */
    synchronized void beginFetch(CachedInput input) throws IOException {
        requireWanted(input);
        input.fetcher = Thread.currentThread();
    }

    /** Registers the current thread as the one that {@link #abort} interrupts. */
    synchronized void beginFetch(List<CachedInput> inputs) {
        inputs.forEach(input -> input.fetcher = Thread.currentThread());
    }

    /** Ends {@link #beginFetch}, and clears an interrupt of {@link #abort} so that it cannot reach the next fetch. */
    synchronized void endFetch(List<CachedInput> inputs) {
        inputs.forEach(input -> input.fetcher = null);
        if (inputs.stream().anyMatch(input -> input.ready.isDone())) {
            Thread.interrupted();
        }
    }

    /** Fails the loans of an input and interrupts its fetch, which then calls {@link #fail}. */
    void abort(CachedInput input, IOException reason) {
        synchronized (this) {
            if (input.isStored) {
                return;
            }
            all.remove(input.key, input);
        }
        input.ready.completeExceptionally(reason);
        synchronized (this) {
            if (input.fetcher != null) {
                input.fetcher.interrupt();
            }
        }
    }

    /** Returns how many files and directories have been reserved for an input. */
    synchronized long reservedFiles(CachedInput input) {
        return input.usage.files();
    }

    /** Records that an input has been fetched completely. */
    synchronized void store(CachedInput input) throws IOException {
        if (!input.equals(all.get(input.key))) {
            throw new IOException("the download of the input finished after the worker had given up waiting for it");
        }
        input.isStored = true;
        input.countedAtNanos = System.nanoTime();
        stored = stored.plus(input.usage);
    }

    /**
     * Fails the loans of an input.
     *
     * @param mayResume whether to keep what has been downloaded; otherwise all files are deleted
     */
    void fail(CachedInput input, Throwable reason, boolean mayResume) {
        BlobFile download = input.shared;
        if (download != null) {
            download.fail(reason);
        }
        try {
            if (!withdraw(input, mayResume && hasDownload(input))) {
                discard(input);
            }
        } finally {
            input.ready.completeExceptionally(reason);
        }
    }

    /** Removes an input, and returns whether its unfinished download has taken its place and its usage. */
    private synchronized boolean withdraw(CachedInput input, boolean keepsDownload) {
        all.remove(input.key, input);
        if (!keepsDownload || all.containsKey(input.key)) {
            return false;
        }
        var remainder = new CachedInput(input.key, input.job);
        remainder.isUnfinished = true;
        remainder.place = input.place;
        remainder.usage = input.usage;
        remainder.ready.cancel(false);
        all.put(input.key, remainder);
        input.place = null;
        input.usage = DiskUsage.NONE;
        return true;
    }

    /** Deletes the files of an input and releases its usage. */
    private void discard(CachedInput input) {
        delete(input);
        release(input);
    }

    private synchronized void release(CachedInput input) {
        quota.release(input.job, input.usage);
        countAsDeleted(input);
    }

    private synchronized void countAsDeleted(CachedInput input) {
        stored = input.isStored ? stored.minus(input.usage) : stored;
        deleted = deleted.plus(input.usage);
        input.usage = DiskUsage.NONE;
        input.isStored = false;
    }

    /** Deletes the files of an input, but keeps its reservation. */
    void delete(CachedInput input) {
        input.shared = null;
        Path place = input.place;
        if (place != null) {
            index.remove(place);
            CachedFiles.delete(place);
        }
    }
}
