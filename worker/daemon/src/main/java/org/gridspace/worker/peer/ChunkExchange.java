package org.gridspace.worker.peer;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridNetwork;
import org.jspecify.annotations.Nullable;

/**
 * Downloads a job's large data from other workers and from the hosts, and uploads it to other workers. A worker has one
 * instance, which opens no port and starts no thread before its first download. Thread-safe.
 */
public final class ChunkExchange implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ChunkExchange.class.getName());

    /** Less data arrives from the host in about the time that it takes to find a peer. */
    private static final long MIN_BYTES = 8 << 20;

    /** Limits the memory for the names of the chunks. */
    private static final long MAX_CHUNKS = 1 << 17;

    private static final int MAX_JOBS = 1_024;
    private static final long ADVERTISE_TIMEOUT_MILLIS = 500;

    private final GridNetwork network;
    private final PeerSettings settings;
    private final PeerServer server;
    private final LongAdder bytesFromHosts = new LongAdder();
    private final LongAdder bytesFromPeers = new LongAdder();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final LoadingCache<UUID, BannedPeers> bannedByJob =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(MAX_JOBS).build(BannedPeers::new);
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.named("gridspace-peer-renewal"));

    @GuardedBy("this")
    private final Map<Advertisement, Future<?>> renewals = new HashMap<>();

    @GuardedBy("this")
    private boolean isSuspended;

    /** Keeps downloaded data available to the other workers of its job. */
    public interface Share extends AutoCloseable {
        /** Stops offering the data and ends its uploads. Does not block, and may be called more than once. */
        @Override
        void close();
    }

    /** Creates the exchange of a worker. */
    public ChunkExchange(GridNetwork network, PeerSettings settings) {
        this.network = network;
        this.settings = settings;
        this.server = new PeerServer(network.identity(), settings);
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(Advertisement.RENEWAL_MILLIS, TimeUnit.MILLISECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    /** Returns whether a list of blobs is suitable for {@link #download}, by its size and the space's distance. */
    public static boolean canShare(SpaceClient client, List<BlobReference> blobs) {
        return !client.isNear()
                && blobs.stream().mapToDouble(BlobReference::chunkCount).sum() <= MAX_CHUNKS
                && blobs.stream().mapToLong(BlobReference::length).sum() >= MIN_BYTES;
    }

    /**
     * Downloads the chunks that the storage wants and lacks, and offers the stored chunks to the job's other workers.
     * Blocks until the download is complete.
     *
     * @param client the client whose session holds a task of the job
     * @param blobs the data, in the same order on all workers
     * @throws IOException for the same reasons as reading a blob from the hosts, or if the storage throws it. Nothing is
     *     offered then
     */
    public Share download(SpaceClient client, UUID job, List<BlobReference> blobs, ChunkStorage storage)
            throws IOException {
        if (settings.upload() == PeerSettings.Upload.NONE
                && IntStream.range(0, blobs.size()).noneMatch(storage::wants)) {
            return () -> {};
        }
        var chunks = new ChunkList(client.blobClient(), blobs, storage);
        var directory = new HolderDirectory(client, job, ChunkList.contentName(blobs));
        PeerAddresses addresses = addressesFor(client);
        InetAddress own = addresses.own();
        InetSocketAddress listener = own == null ? null : listenOn(own);
        var advertisement = listener == null ? null : new Advertisement(server, listener, directory, chunks);
        Share share = advertisement == null ? () -> {} : () -> remove(advertisement);
        boolean isComplete = false;
        try {
            Future<?> advertised =
                    advertisement == null ? CompletableFuture.completedFuture(false) : add(advertisement);
            if (!chunks.needed().isEmpty()) {
                awaitBriefly(advertised);
                var download = new Download(chunks, bytesFromHosts, bytesFromPeers);
                var others = otherHolders(directory, addresses, listener);
                download.run(
                        client.blobClient(),
                        new PeerSelector(others, network.identity(), download, bannedByJob.get(job)));
            }
            isComplete = true;
            return share;
        } finally {
            if (!isComplete) {
                share.close();
            }
        }
    }

    private Supplier<CompletableFuture<List<Holder>>> otherHolders(
            HolderDirectory directory, PeerAddresses addresses, @Nullable InetSocketAddress listener) {
        boolean isSecured = network.identity().isMember();
        return () -> directory
                .sample()
                .thenApply(entries -> entries.stream()
                        .flatMap(entry -> Holder.of(entry, isSecured, addresses).stream())
                        .filter(holder -> !holder.address().equals(listener))
                        .toList());
    }

    private PeerAddresses addressesFor(SpaceClient client) {
        try {
            return PeerAddresses.of(network, client.address());
        } catch (IOException | RuntimeException e) {
            warnOnce(e);
            return PeerAddresses.NONE;
        }
    }

    private @Nullable InetSocketAddress listenOn(InetAddress own) {
        try {
            return settings.upload() == PeerSettings.Upload.NONE ? null : server.listenOn(own);
        } catch (IOException e) {
            warnOnce(e);
            return null;
        }
    }

    private void warnOnce(Exception problem) {
        LOG.log(
                hasWarned.getAndSet(true) ? Level.DEBUG : Level.WARNING,
                "Cannot open a port for uploads; other workers cannot get data from this worker: " + problem);
    }

    /** A worker that the host refuses a chunk must be able to find the worker that got the chunk. */
    private static void awaitBriefly(Future<?> advertised) throws InterruptedIOException {
        try {
            advertised.get(ADVERTISE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.DEBUG, "Starting a download before the space has confirmed the offer of its chunks: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while offering data to other workers");
        }
    }

    private synchronized Future<?> add(Advertisement advertisement) {
        if (timer.isShutdown()) {
            return CompletableFuture.completedFuture(false);
        }
        long period = Advertisement.RENEWAL_MILLIS;
        renewals.put(
                advertisement,
                timer.scheduleWithFixedDelay(() -> renew(advertisement), period, period, TimeUnit.MILLISECONDS));
        return isSuspended ? CompletableFuture.completedFuture(false) : advertisement.renew();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the advertisement logs a failure
    private synchronized void renew(Advertisement advertisement) {
        if (advertisement.isObsolete()) {
            remove(advertisement);
        } else if (!isSuspended && renewals.containsKey(advertisement)) {
            advertisement.renew();
        }
    }

    private synchronized void remove(Advertisement advertisement) {
        Future<?> renewal = renewals.remove(advertisement);
        if (renewal != null) {
            renewal.cancel(false);
            advertisement.withdraw();
        }
    }

    /** Stops or resumes all uploads, for example while the machine's owner is using it. Downloads continue. */
    public synchronized void suspend(boolean shouldSuspend) {
        if (shouldSuspend != isSuspended) {
            isSuspended = shouldSuspend;
            List.copyOf(renewals.keySet()).forEach(shouldSuspend ? Advertisement::withdraw : this::renew);
        }
    }

    /** Returns the total size of the verified chunks that other workers have sent to this worker. */
    public long bytesFromPeers() {
        return bytesFromPeers.sum();
    }

    /** Returns the total size of the chunks that hosts have sent for {@link #download}. */
    public long bytesFromHosts() {
        return bytesFromHosts.sum();
    }

    /** Returns how many bytes of chunks this worker has sent to other workers. */
    public long bytesUploaded() {
        return server.uploadedBytes();
    }

    /** Ends all uploads and closes the port. Downloads continue until their threads are interrupted. */
    @Override
    public synchronized void close() {
        List.copyOf(renewals.keySet()).forEach(this::remove);
        timer.shutdown();
        server.close();
    }
}
