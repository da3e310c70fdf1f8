package org.gridspace.worker.input;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.job.ValueRequestEntry;
import org.gridspace.worker.peer.ChunkExchange;
import org.gridspace.worker.peer.ChunkStorage;
import org.jspecify.annotations.Nullable;

/**
 * Brings the inputs, large values and class paths of jobs into the {@link InputCache}. Large data comes from other
 * workers and the space's hosts, and is served to the job's other workers until the job ends here. Serving holds no
 * loan, so it never prevents an eviction. Small data comes from the hosts alone. Thread-safe.
 */
public final class InputDownloads implements AutoCloseable {
    private static final Logger LOG = System.getLogger(InputDownloads.class.getName());

    /** Limits the holder entries of a job that captures a new large value in each iteration. */
    private static final int MAX_SERVED_LISTS = 64;

    private final InputCache cache;
    private final @Nullable ChunkExchange peers;
    private final Executor threads;
    private final ValueSweeper values;
    private final ValueRequests requests;
    private final Map<BlobReference, Set<InputKey>> swept = new ConcurrentHashMap<>();
    /** The bytes that have come from the hosts without passing through {@link #peers}. */
    private final LongAdder directBytes = new LongAdder();

    /** The lists that are served, least recently used first. */
    @GuardedBy("this")
    private final Map<ListKey, ServedList> served = new LinkedHashMap<>(16, 0.75f, true);

    private record ListKey(UUID job, List<BlobReference> blobs) {}

    /**
     * Creates the downloads of one worker.
     *
     * @param peers is closed with this object; null to use only the hosts
     * @param threads an executor for blocking work
     */
    public InputDownloads(InputCache cache, @Nullable ChunkExchange peers, Executor threads) {
        this.cache = cache;
        this.peers = peers;
        this.threads = threads;
        this.values = new ValueSweeper(this::deleteValue, threads);
        this.requests = new ValueRequests(threads, ValueRequestEntry.LEASE_MILLIS);
    }

    ValueRequests requests() {
        return requests;
    }

    public ValueSweeper values() {
        return values;
    }

    /** Has a value or a file deleted when its master has deleted the blob, or its job has ended. */
    void deleteWithBlob(InputKey key, UUID job, ValueSweeper.Hosts hosts) {
        swept.merge(
                key.content(),
                Set.of(key),
                (some, more) -> some.contains(key)
                        ? some
                        : Stream.concat(some.stream(), more.stream()).collect(Collectors.toSet()));
        values.add(job, key.content(), hosts);
    }

    private boolean deleteValue(BlobReference blob) {
        Set<InputKey> keys = swept.getOrDefault(blob, Set.of(InputKey.ofValue(blob)));
        boolean isDeleted = keys.stream().allMatch(cache.store()::deleteIfUnused);
        if (isDeleted) {
            swept.remove(blob, keys);
            stopServing(key -> key.blobs.equals(List.of(blob)), Runnable::run);
        }
        return isDeleted;
    }

    public InputCache cache() {
        return cache;
    }

    /** Returns a source that reads from the hosts of a space alone. */
    BlobSource hosts(SpaceClient client) {
        return (blob, reader) -> {
            new BlobDownload(client.blobClient()).read(blob, reader);
            directBytes.add(blob.length());
        };
    }

    /**
     * Fetches inputs if necessary, and returns one loan for each.
     *
     * @param inputs all workers of the job must list the same blobs in the same order, or they do not find each other
     */
    List<InputLoan> borrow(List<InputKey> inputs, UUID job, SpaceClient client) {
        List<BlobReference> blobs = inputs.stream().map(InputKey::content).toList();
        if (peers == null || !ChunkExchange.canShare(client, blobs)) {
            BlobSource hosts = hosts(client);
            return inputs.stream()
                    .map(input -> cache.borrow(input, job, InputCache.from(hosts)))
                    .toList();
        }
        ServedList list = serve(new ListKey(job, blobs), peers, client);
        List<InputLoan> loans = cache.borrow(inputs, job, list);
        if (!list.isStarted.get()) {
            CompletableFuture.allOf(loans.stream().map(InputLoan::path).toArray(CompletableFuture[]::new))
                    .thenRunAsync(() -> list.serveCached(inputs), threads);
        }
        return loans;
    }

    private synchronized ServedList serve(ListKey key, ChunkExchange exchange, SpaceClient client) {
        ServedList list = served.get(key);
        if (list == null || !list.client.equals(client)) {
            ServedList replaced = list;
            list = new ServedList(key, exchange, client);
            served.put(key, list);
            if (replaced != null) {
                replaced.close();
            }
        }
        if (served.size() > MAX_SERVED_LISTS) {
            ListKey eldest = served.keySet().iterator().next();
            stopServing(eldest::equals, threads);
        }
        return list;
    }

    /** Stops serving the data of a job and deletes its values, without blocking. */
    public void end(UUID job) {
        stopServing(key -> key.job.equals(job), threads);
        values.end(job);
        requests.end(job);
    }

    /** Stops serving some lists, and deletes the archives that no other list needs. */
    private synchronized void stopServing(Predicate<ListKey> which, Executor deletions) {
        Set<BlobReference> unneeded = new HashSet<>();
        for (ServedList list : new ArrayList<>(served.values())) {
            if (which.test(list.key)) {
                served.remove(list.key);
                list.close();
                unneeded.addAll(list.key.blobs);
            }
        }
        if (!unneeded.isEmpty()) {
            served.keySet().forEach(key -> key.blobs.forEach(unneeded::remove));
            deletions.execute(() -> unneeded.forEach(blob -> cache.store().deleteIfUnused(InputKey.ofArchive(blob))));
        }
    }

    /** Stops or resumes all uploads to other workers, without blocking. */
    public void suspendUploads(boolean is) {
        if (peers != null) {
            peers.suspend(is);
        }
    }

    public TransferStats stats() {
        return peers == null
                ? new TransferStats(0, directBytes.sum(), 0)
                : new TransferStats(
                        peers.bytesFromPeers(), peers.bytesFromHosts() + directBytes.sum(), peers.bytesUploaded());
    }

    @Override
    public void close() {
        stopServing(key -> true, Runnable::run);
        if (peers != null) {
            peers.close();
        }
    }

    /** The blobs of one input or class path of one job, which are served from the start of their download. */
    private final class ServedList implements ChunkedFetch.Network {
        private final ListKey key;
        private final ChunkExchange exchange;
        private final SpaceClient client;
        private final AtomicBoolean isStarted = new AtomicBoolean();

        @GuardedBy("this")
        private ChunkExchange.@Nullable Share share;

        @GuardedBy("this")
        private boolean isClosed;

        ServedList(ListKey key, ChunkExchange exchange, SpaceClient client) {
            this.key = key;
            this.exchange = exchange;
            this.client = client;
        }

        @Override
        public void download(ChunkStorage files) throws IOException {
            isStarted.set(true);
            replace(null);
            replace(exchange.download(client, key.job, key.blobs, files));
        }

        /** Serves inputs that were already in the cache, so that the job's other workers need not ask the hosts. */
        void serveCached(List<InputKey> inputs) {
            BlobFileList files = BlobFileList.ofCached(cache.store(), inputs);
            try {
                if (isStarted.compareAndSet(false, true) && files.hasFiles()) {
                    download(files);
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "Cannot offer cached data to the other workers of job " + key.job, e);
            }
        }

        @Override
        public BlobSource hosts() {
            return InputDownloads.this.hosts(client);
        }

        private synchronized void replace(ChunkExchange.@Nullable Share next) {
            if (share != null) {
                share.close();
            }
            share = next;
            if (isClosed && next != null) {
                next.close();
            }
        }

        synchronized void close() {
            isClosed = true;
            replace(null);
        }
    }
}
