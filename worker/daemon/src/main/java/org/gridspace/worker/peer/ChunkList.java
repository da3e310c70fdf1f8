package org.gridspace.worker.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * The distinct chunks of a list of blobs, and their places in this worker's {@link ChunkStorage}. Chunks are numbered
 * in the order of their first occurrence, so all workers use the same numbers. Thread-safe.
 */
final class ChunkList {
    private final ChunkStorage storage;

    /** This field and the next two do not change after construction. */
    private final List<Chunk> chunks = new ArrayList<>();

    private final Map<ChunkHash, Integer> numbers = new HashMap<>();
    private final BitSet needed = new BitSet();

    /** The numbers of the chunks that can be uploaded, in the order in which they were stored. */
    @GuardedBy("this")
    private final List<Integer> stored = new ArrayList<>();

    private final ReadWriteLock writing = new ReentrantReadWriteLock();
    private boolean areWritesStopped; // guarded by writing

    private record Place(int blob, int index) {}

    private static final class Chunk {
        final ChunkHash name;
        final int length;
        final List<Place> emptyPlaces = new ArrayList<>(1);
        volatile @Nullable Place source;

        Chunk(ChunkHash name, int length) {
            this.name = name;
            this.length = length;
        }
    }

    /** Fetches the names of the chunks from the hosts, and asks the storage which of the chunks it has. */
    ChunkList(BlobClient hosts, List<BlobReference> blobs, ChunkStorage storage) throws IOException {
        this.storage = storage;
        for (int blob = 0; blob < blobs.size(); blob++) {
            long rest = blobs.get(blob).length();
            int index = 0;
            for (ChunkHash name : hosts.chunkNames(blobs.get(blob))) {
                add(name, (int) Math.min(rest, WireLimits.CHUNK_BYTES), new Place(blob, index++));
                rest -= WireLimits.CHUNK_BYTES;
            }
        }
    }

    private void add(ChunkHash name, int length, Place place) throws IOException {
        int number = numbers.computeIfAbsent(name, first -> chunks.size());
        if (number == chunks.size()) {
            chunks.add(new Chunk(name, length));
        }
        Chunk chunk = chunks.get(number);
        requireLength(chunk, length);
        if (storage.has(place.blob(), place.index(), name)) {
            markStored(number, place);
        } else if (storage.wants(place.blob())) {
            chunk.emptyPlaces.add(place);
            needed.set(number);
        }
    }

    private static void requireLength(Chunk chunk, int length) throws ProtocolException {
        if (chunk.length != length) {
            throw new ProtocolException("chunk " + chunk.name + " does not have the length that its blob declares");
        }
    }

    /** Returns the name by which the holders of a list find each other. The name does not reveal the blobs. */
    static String contentName(List<BlobReference> blobs) {
        ByteBuffer all = ByteBuffer.allocate(blobs.size() * (Long.BYTES + ChunkHash.BYTES));
        blobs.forEach(blob -> all.put(blob.toByteArray()));
        return ChunkHash.of(all.array()).toString();
    }

    int size() {
        return chunks.size();
    }

    ChunkHash name(int number) {
        return chunks.get(number).name;
    }

    int length(int number) {
        return chunks.get(number).length;
    }

    /** Returns the chunks that had to be downloaded when this list was created. */
    BitSet needed() {
        return (BitSet) needed.clone();
    }

    /** Writes a chunk whose hash has been verified to all its places. Must be called at most once for each chunk. */
    void write(int number, byte[] bytes) throws IOException {
        Chunk chunk = chunks.get(number);
        requireLength(chunk, bytes.length);
        writing.readLock().lock();
        try {
            if (!areWritesStopped) {
                for (Place place : chunk.emptyPlaces) {
                    storage.write(place.blob(), place.index(), bytes);
                    markStored(number, place);
                }
            }
        } finally {
            writing.readLock().unlock();
        }
    }

    /** Waits for the writes that are in progress, and ignores all later ones. */
    void stopWrites() {
        writing.writeLock().lock();
        try {
            areWritesStopped = true;
        } finally {
            writing.writeLock().unlock();
        }
    }

    private synchronized void markStored(int number, Place place) {
        Chunk chunk = chunks.get(number);
        if (chunk.source == null) {
            chunk.source = place;
            stored.add(number);
        }
    }

    /** Returns the numbers of the stored chunks, except for the given count of those that were stored first. */
    synchronized List<Integer> storedAfter(int count) {
        return List.copyOf(stored.subList(count, stored.size()));
    }

    /** Returns a chunk for another worker, or null if the chunk is not in this list or not stored. */
    byte @Nullable [] read(ChunkHash name) throws IOException {
        Integer number = numbers.get(name);
        Place source = number == null ? null : chunks.get(number).source;
        if (number == null || source == null) {
            return null;
        }
        byte[] bytes = storage.read(source.blob(), source.index());
        return bytes == null || bytes.length != length(number) ? null : bytes;
    }
}
