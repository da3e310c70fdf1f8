package org.gridspace.worker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.WireLimits;

/** Checks each written chunk against the original data, and remembers only which chunks it has. */
class MemoryStorage implements ChunkStorage {
    private final List<byte[]> blobs;
    private final Set<List<Integer>> stored = ConcurrentHashMap.newKeySet();

    MemoryStorage(List<byte[]> blobs) {
        this.blobs = blobs;
    }

    /** Marks all chunks as stored. */
    MemoryStorage filled() {
        for (int blob = 0; blob < blobs.size(); blob++) {
            for (int index = 0; index < chunkCount(blobs.get(blob)); index++) {
                stored.add(List.of(blob, index));
            }
        }
        return this;
    }

    private static int chunkCount(byte[] blob) {
        return (blob.length + WireLimits.CHUNK_BYTES - 1) / WireLimits.CHUNK_BYTES;
    }

    boolean isComplete() {
        return stored.size()
                == blobs.stream().mapToInt(MemoryStorage::chunkCount).sum();
    }

    @Override
    public boolean has(int blob, int index, ChunkHash name) {
        return stored.contains(List.of(blob, index));
    }

    @Override
    public void write(int blob, int index, byte[] chunk) throws IOException {
        assertThat(Arrays.equals(chunk, original(blob, index))).isTrue();
        assertThat(stored.add(List.of(blob, index))).isTrue();
    }

    @Override
    public byte[] read(int blob, int index) throws IOException {
        return stored.contains(List.of(blob, index)) ? original(blob, index) : null;
    }

    private byte[] original(int blob, int index) {
        byte[] all = blobs.get(blob);
        int from = index * WireLimits.CHUNK_BYTES;
        return Arrays.copyOfRange(all, from, Math.min(all.length, from + WireLimits.CHUNK_BYTES));
    }
}
