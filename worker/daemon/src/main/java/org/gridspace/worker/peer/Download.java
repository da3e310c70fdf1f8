package org.gridspace.worker.peer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.ChunkFetcher;
import org.gridspace.common.DaemonThreads;
import org.gridspace.worker.peer.ChunkScheduler.HostRequest;
import org.jspecify.annotations.Nullable;

/**
 * Downloads the missing chunks of one list. The host and each peer have their own thread, so that no source can delay
 * another. The calling thread selects the peers. Thread-safe.
 */
final class Download {
    private static final long UPDATE_MILLIS = 10;

    private final ChunkList chunks;
    private final ChunkScheduler scheduler;
    private final LongAdder bytesFromHosts;
    private final LongAdder bytesFromPeers;
    private final AtomicInteger unwrittenChunks;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Creates a download that adds the chunks that it receives to the given counters. */
    Download(ChunkList chunks, LongAdder bytesFromHosts, LongAdder bytesFromPeers) {
        BitSet needed = chunks.needed();
        this.chunks = chunks;
        this.bytesFromHosts = bytesFromHosts;
        this.bytesFromPeers = bytesFromPeers;
        this.unwrittenChunks = new AtomicInteger(needed.cardinality());
        this.scheduler = new ChunkScheduler(needed, chunks::length, new Random(), System.nanoTime());
    }

    ChunkList chunks() {
        return chunks;
    }

    ChunkScheduler scheduler() {
        return scheduler;
    }

    /** Blocks until all chunks are written, of which at least one must be missing. */
    void run(BlobClient hosts, PeerSelector peers) throws IOException {
        Thread fromHost = DaemonThreads.start("gridspace-host-download", () -> fetchFrom(hosts));
        try {
            do {
                long now = System.nanoTime();
                scheduler.update(peers.update(now), now);
            } while (!awaitEnd(UPDATE_MILLIS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while downloading data from the hosts and other workers");
        } finally {
            ended.countDown();
            peers.close();
            chunks.stopWrites();
            fromHost.interrupt(); // only now, because an interrupt during a write would close the storage's file
        }
        Throwable problem = unwrittenChunks.get() == 0 ? null : failure.get();
        if (problem instanceof IOException io) {
            throw io;
        } else if (problem != null) {
            throw new IOException("the download failed: " + problem, problem);
        }
    }

    /** Waits for at most the given time, and returns whether the download has ended. */
    boolean awaitEnd(long millis) throws InterruptedException {
        return ended.await(millis, TimeUnit.MILLISECONDS);
    }

    private void fetchFrom(BlobClient hosts) {
        Deque<HostRequest> pending = new ArrayDeque<>();
        try (ChunkFetcher fetcher = hosts.fetcher()) {
            while (ended.getCount() > 0) {
                HostRequest next = scheduler.nextForHost(System.nanoTime());
                if (next != null) {
                    pending.add(next);
                    fetcher.request(next.candidates().stream().map(chunks::name).toList(), next.minAgeMillis());
                } else if (!pending.isEmpty()) {
                    onHostReply(pending.remove(), fetcher.next());
                } else if (awaitEnd(UPDATE_MILLIS)) {
                    return;
                }
            }
        } catch (Throwable e) { // catch everything, or the caller would wait forever
            fail(e);
        }
    }

    private void onHostReply(HostRequest request, ChunkFetcher.@Nullable Chunk reply) {
        int length = reply == null ? 0 : reply.bytes().length;
        bytesFromHosts.add(length);
        if (reply != null) {
            store(request.candidates().get(reply.candidate()), reply.bytes());
        }
        scheduler.onHostReply(request, length, System.nanoTime());
    }

    /** Stores a verified chunk that a peer has sent. */
    void storeFromPeer(int chunk, byte[] bytes) {
        bytesFromPeers.add(bytes.length);
        store(chunk, bytes);
    }

    private void store(int chunk, byte[] bytes) {
        if (scheduler.accept(chunk)) {
            try {
                chunks.write(chunk, bytes);
                if (ended.getCount() > 0 && unwrittenChunks.decrementAndGet() == 0) {
                    ended.countDown();
                }
            } catch (Throwable e) { // catch everything, because no source will be asked for this chunk again
                fail(e);
            }
        }
    }

    private void fail(Throwable problem) {
        failure.compareAndSet(null, problem);
        ended.countDown();
    }
}
