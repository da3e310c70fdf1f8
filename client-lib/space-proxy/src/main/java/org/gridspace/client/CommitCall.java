package org.gridspace.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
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

    /** Replaces the entries if a result has a delay or a condition. */
    private final @Nullable WriteCall conditional;

    /** @throws IllegalArgumentException if the entries do not fit into one request */
    CommitCall(List<PackedEntry> entries, long leaseMillis) {
        this(entries, leaseMillis, null);
    }

    private CommitCall(List<PackedEntry> entries, long leaseMillis, @Nullable WriteCall conditional) {
        this.conditional = conditional;
        this.entries = entries;
        this.leaseMillis = leaseMillis;
        types = new ArrayList<>(entries.size());
        long sum = 0;
        for (PackedEntry entry : entries) {
            types.add(entry.type());
            sum += entry.fields().length + 32;
        }
        bytes = requireOneRequest(entries.size(), sum);
    }

    /**
     * Prepares the commit of a claim's results, which may be {@linkplain Write writes}.
     *
     * @param leaseMillis the lease of the other results
     * @throws IllegalArgumentException if the results are no valid entries, or do not fit into one request
     */
    static CommitCall of(Collection<?> results, long leaseMillis) {
        List<PackedEntry> entries = new ArrayList<>(results.size());
        if (results.stream().noneMatch(Write.class::isInstance)) {
            long sum = 0;
            for (Object result : results) {
                entries.add(RemoteTypedSpace.packResult(result));
                sum = requireOneRequest(results.size(), sum + entries.getLast().fields().length);
            }
            return new CommitCall(entries, leaseMillis);
        }
        Duration lease = Duration.ofMillis(leaseMillis);
        List<Write> writes = results.stream()
                .map(result ->
                        result instanceof Write write ? write : Write.of(result).lease(lease))
                .toList();
        return new CommitCall(entries, leaseMillis, new WriteCall(writes));
    }

    /** Returns the given size of some entries, provided that they fit into one request. Call it while packing them. */
    static long requireOneRequest(int entries, long bytes) {
        if (bytes > MAX_BYTES || entries > RequestLimits.BATCH_ENTRIES) {
            throw new IllegalArgumentException(
                    "too much data for one request: the results of a handler, or the Writes of one call, may have "
                            + RequestLimits.BATCH_ENTRIES + " entries and " + (MAX_BYTES >> 20)
                            + " MiB in total, and these "
                            + entries
                            + " entries exceed that. Use fewer at a time; a writeAll of plain entries has no such limit");
        }
        return bytes;
    }

    Collection<EntryType> types() {
        return conditional == null ? types : conditional.types();
    }

    long bytes() {
        return conditional == null ? bytes : conditional.bytes();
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
        if (conditional != null) {
            return conditional.send(session, transaction, guards, call);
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
