package org.gridspace.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/** Commits a transaction together with its last writes, once the type IDs of these entries are known. Immutable. */
final class CommitCall {
    /** Maximum total size of the entries in one commit, which must fit in one frame. */
    private static final long MAX_BYTES = WireLimits.FRAME_BYTES - (1 << 20);

    private final List<PackedEntry> entries;
    private final List<EntryType> types;
    private final long leaseMillis;
    private final long bytes;

    /** @throws IllegalArgumentException if the entries do not fit into one request */
    CommitCall(List<PackedEntry> entries, long leaseMillis) {
        this.entries = entries;
        this.leaseMillis = leaseMillis;
        types = new ArrayList<>(entries.size());
        long sum = 0;
        for (PackedEntry entry : entries) {
            types.add(entry.type());
            sum += entry.fields().length + 32;
        }
        bytes = sum;
        if (bytes > MAX_BYTES || entries.size() > RequestLimits.BATCH_ENTRIES) {
            throw new IllegalArgumentException("too much data for one commit: " + entries.size() + " entries totalling "
                    + bytes + " bytes; the limits are " + RequestLimits.BATCH_ENTRIES + " entries and "
                    + MAX_BYTES + " bytes");
        }
    }

    /** Sends the commit. If {@code awaited}, the caller waits for the result immediately. */
    CompletableFuture<Void> send(Session session, long transaction, @Nullable Guards guards, boolean awaited) {
        if (session.isClosed()) {
            return Held.lost();
        }
        var call = SimpleCall.withoutResult(Reply.Committed.class);
        if (awaited) {
            call.awaitedIn(session);
        }
        session.typeIds()
                .withAll(
                        types,
                        ids -> {
                            List<NewEntry> writes = new ArrayList<>(entries.size());
                            entries.forEach(one -> writes.add(
                                    new NewEntry(ids.getOrDefault(one.type(), 0), one.fields(), leaseMillis)));
                            call.send(
                                    session,
                                    bytes,
                                    sequence -> Guards.over(guards, new Request.Commit(sequence, transaction, writes)));
                        },
                        call::failed);
        return call.future();
    }
}
