package org.gridspace.worker.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.worker.input.InputStore.Claim;
import org.gridspace.worker.peer.ChunkStorage;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the missing inputs of a list in one download, whose chunks arrive in any order. A file is downloaded into its
 * own directory and renamed when it is complete. A folder is unpacked from an archive while that arrives, or
 * straight from the hosts if the disk has no room for the archive. If the download is interrupted, its chunks stay in
 * the cache for the next attempt.
 *
 * <p>One thread calls {@link #start}, and another one then downloads.
 */
final class ChunkedFetch {
    private final InputCache cache;
    private final InputStore store;
    private final List<InputKey> wanted;
    private final Network network;
    private final Duration patience;
    private final Map<CachedInput, BlobFile> missing = new LinkedHashMap<>();

    /** Transfers the blobs of the list. */
    interface Network {
        /** Writes all wanted chunks. Fails like {@link org.gridspace.worker.peer.ChunkExchange#download}. */
        void download(ChunkStorage files) throws IOException;

        /** Returns the source that reads from the space's hosts alone. */
        BlobSource hosts();
    }

    /** @param patience how long the download continues while no task waits for it */
    ChunkedFetch(InputCache cache, List<InputKey> wanted, Network network, Duration patience) {
        this.cache = cache;
        this.store = cache.store();
        this.wanted = wanted;
        this.network = network;
        this.patience = patience;
    }

    /**
     * Reserves disk space, first for the inputs and then for their archives, and starts the download.
     *
     * @param claims one claim for each input of the list
     */
    void start(List<Claim> claims, UUID job, Executor downloads) {
        List<CachedInput> packed = new ArrayList<>();
        for (Claim claim : claims) {
            CachedInput input = claim.input();
            if (!input.key.isFolder()) {
                prepareFile(claim);
            } else if (claim.mustPrepare()) {
                cache.orFail(input, () -> {
                    if (store.prepare(input)) {
                        packed.add(input);
                    }
                });
            }
        }
        packed.forEach(input -> {
            Claim archive = store.claim(input.key.fileKey(), job);
            input.ready.whenComplete((path, failure) -> archive.input().end());
            prepareFile(archive);
        });
        cache.limitTime(List.copyOf(missing.keySet()));
        cache.limitTime(packed);
        try {
            if (!missing.isEmpty()) {
                downloads.execute(this::download);
            }
        } catch (RuntimeException | OutOfMemoryError e) { // no thread is available
            missing.keySet().forEach(input -> store.fail(input, e, true));
        }
        packed.forEach(input -> cache.orFail(input, () -> cache.queueCopy(input, InputCache.from(this::read))));
    }

    private void prepareFile(Claim claim) {
        CachedInput input = claim.input();
        cache.orFail(input, () -> {
            if (claim.mustPrepare() && store.prepare(input)) {
                missing.put(input, store.openDownload(input));
            }
        });
    }

    /** Reads a blob from its archive if there is one, and otherwise from the hosts. */
    private void read(BlobReference blob, BlobSource.Reader reader) throws IOException {
        try (InputStream archive = openArchive(blob)) {
            if (archive == null) {
                network.hosts().read(blob, reader);
            } else {
                reader.read(archive);
            }
        }
    }

    private @Nullable InputStream openArchive(BlobReference blob) throws IOException {
        BlobFile archive = store.sharedFile(InputKey.ofArchive(blob));
        try {
            return archive == null ? null : archive.newInputStream();
        } catch (NoSuchFileException e) { // it has just been evicted
            return null;
        }
    }

    private void download() {
        long startNanos = System.nanoTime();
        List<CachedInput> inputs = List.copyOf(missing.keySet());
        Map<CachedInput, Throwable> failures = new HashMap<>();
        boolean mayResume = true;
        store.beginFetch(inputs);
        try {
            transfer(inputs, failures);
        } catch (BlobFileList.DiskException e) {
            mayResume = e.failure() instanceof ClosedByInterruptException;
            WorkerFault fault = diskFault(e.failure());
            inputs.forEach(input -> failures.put(input, fault));
        } catch (Throwable e) { // catch everything, or the waiting callers would hang
            Throwable reason =
                    e instanceof IOException io && !(e instanceof WorkerFault) && !BlobDownload.isAnswerOfHosts(io)
                            ? BlobDownload.unreachable(io)
                            : e;
            inputs.forEach(input -> failures.put(input, reason));
        } finally {
            store.endFetch(inputs);
        }
        for (Map.Entry<CachedInput, BlobFile> each : missing.entrySet()) {
            CachedInput input = each.getKey();
            Throwable failure = failures.get(input);
            if (failure == null) {
                cache.orFail(input, () -> finish(input, each.getValue(), startNanos));
            } else {
                store.fail(input, failure, mayResume);
            }
        }
    }

    /** If the hosts lack one of several blobs, only its input fails, because other jobs may wait for the rest. */
    private void transfer(List<CachedInput> inputs, Map<CachedInput, Throwable> failures) throws IOException {
        InputCache.Step requireWanted = () -> store.requireAnyWanted(inputs, patience);
        requireWanted.run();
        try {
            network.download(new BlobFileList(store, wanted, Set.copyOf(missing.values()), requireWanted));
        } catch (IOException e) {
            if (wanted.size() == 1 || !BlobDownload.isAnswerOfHosts(e)) {
                throw e;
            }
            for (Map.Entry<CachedInput, BlobFile> each : missing.entrySet()) {
                requireWanted.run();
                try {
                    if (!each.getValue().isComplete()) {
                        network.hosts().read(each.getKey().key.content(), each.getValue()::writeAll);
                    }
                } catch (WorkerFault unreachable) {
                    throw unreachable;
                } catch (IOException failure) {
                    failures.put(each.getKey(), cache.diagnose(failure, each.getKey()));
                }
            }
        }
    }

    private WorkerFault diskFault(IOException failure) {
        long bytes = missing.keySet().stream()
                .mapToLong(input -> input.key.content().length())
                .sum();
        return failure instanceof NoSuchFileException
                ? InputDisk.deleted(failure)
                : cache.disk().fault(failure, bytes);
    }

    /** An archive keeps its name and its record as an unfinished download, which saves computing a checksum. */
    private void finish(CachedInput input, BlobFile file, long startNanos) throws IOException {
        Path place = store.placeOf(input);
        if (input.key.isArchive()) {
            input.stamp = input.currentStamp();
        } else {
            try {
                file.moveTo(place.resolve(input.key.name()));
                cache.publish(input, place, true);
            } catch (IOException e) {
                throw cache.diagnose(e, input);
            }
        }
        cache.complete(input, startNanos);
    }
}
