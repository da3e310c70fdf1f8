package org.gridspace.worker.peer;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.Survey;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/** Writes and samples the entries of the workers that hold one list of blobs for a job. Thread-safe. */
final class HolderDirectory {
    private static final int MAX_LEVEL = 16;

    private final SpaceClient client;
    private final UUID job;
    private final String content;

    /** The positions are divided into 2 to the power of this many ranges, so that one range has few holders. */
    private volatile int level;

    HolderDirectory(SpaceClient client, UUID job, String content) {
        this.client = client;
        this.job = job;
        this.content = content;
    }

    boolean isClosed() {
        return client.isClosed();
    }

    /** Writes an entry for this worker. */
    CompletableFuture<SpaceLease> add(InetSocketAddress address, UUID ticket, @Nullable MemberCredentials keys) {
        ChunkHolderEntry entry = ChunkHolderEntry.template(job, content);
        entry.position = ThreadLocalRandom.current().nextInt(ChunkHolderEntry.POSITIONS);
        entry.member = keys == null ? null : keys.member().name();
        entry.address = address.getAddress().getAddress();
        entry.port = address.getPort();
        entry.ticket = ticket;
        return client.write(entry, ChunkHolderEntry.LEASE_MILLIS);
    }

    /**
     * Reads the holders in a random range of positions. The space returns the oldest entries first, so a full reply
     * would favor the first writers. The search then continues in a range of half the size, whose holders come first in
     * the result.
     */
    CompletableFuture<List<ChunkHolderEntry>> sample() {
        int current = level;
        int width = ChunkHolderEntry.POSITIONS >> current;
        int first = ThreadLocalRandom.current().nextInt(1 << current) * width;
        Query<ChunkHolderEntry> query = Query.like(ChunkHolderEntry.template(job, content))
                .where("position")
                .between(first, first + width - 1);
        return new Survey(client)
                .all(List.of(query), ChunkHolderEntry.MAX_SAMPLE)
                .thenCompose(found -> {
                    if (found.size() == ChunkHolderEntry.MAX_SAMPLE && current < MAX_LEVEL) {
                        level = current + 1;
                        return sample().thenApply(narrower -> concatenate(narrower, found));
                    } else if (found.size() < ChunkHolderEntry.MAX_SAMPLE / 4 && current > 0) {
                        level = current - 1;
                    }
                    return CompletableFuture.completedFuture(found);
                });
    }

    private static <T> List<T> concatenate(List<T> first, List<T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
