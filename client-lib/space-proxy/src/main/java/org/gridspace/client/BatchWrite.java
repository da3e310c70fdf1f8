package org.gridspace.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Writes a batch of entries to a space atomically. A batch that fits in one frame is sent as one request. A larger
 * batch is split into several requests, under a temporary transaction if the caller supplied none. That transaction has no
 * time limit, but is aborted if the session ends before the batch is complete. Immutable.
 */
final class BatchWrite {
    private static final long REQUEST_BYTES = WireLimits.FRAME_BYTES - (1 << 20);
    /** The parts of a larger batch are small, because a host holds several copies of each in its heap. */
    private static final long PART_BYTES = 1 << 20;
    /** Upper bound on the encoded size of an entry, excluding its fields. */
    private static final int OVERHEAD_BYTES = 32;

    private final SpaceClient client;
    private final Session session;
    private final List<PackedEntry> entries;
    private final List<Long> leases;
    private final @Nullable Guards guards;

    /**
     * Creates a batch.
     *
     * @param leases the Jini lease duration of each entry, in milliseconds; an entry with a lease of 0 expires before
     *     it becomes visible
     * @param guards the locks that must be held for the write, or null for none
     */
    BatchWrite(
            SpaceClient client,
            Session session,
            List<PackedEntry> entries,
            List<Long> leases,
            @Nullable Guards guards) {
        this.client = client;
        this.session = session;
        this.entries = entries;
        this.leases = leases;
        this.guards = guards;
    }

    /** The entries that are sent in one request, from index {@code from} (inclusive) to {@code to} (exclusive). */
    record Part(int from, int to, long bytes) {}

    /**
     * Writes the entries and returns their leases in the same order.
     *
     * @param awaited whether the caller will immediately wait for the result using {@link BlockingCalls}
     */
    CompletableFuture<List<SpaceLease>> write(long transaction, boolean awaited) {
        List<EntryType> types = new ArrayList<>(1);
        for (PackedEntry entry : entries) { // usually all of one type, and hashing a type is expensive
            if (types.isEmpty() || types.get(types.size() - 1) != entry.type()) {
                types.add(entry.type());
            }
        }
        var numbered = new CompletableFuture<Map<EntryType, Integer>>();
        session.typeIds().withAll(types, numbered::complete, numbered::completeExceptionally);
        List<Part> all = partsOf(entries);
        if (all.size() == 1 && numbered.isDone() && !numbered.isCompletedExceptionally()) {
            return write(all.get(0), transaction, numbered.join(), awaited);
        }
        return ReplyFuture.wrap(
                session,
                numbered.thenCompose(typeIds -> all.size() > 1 && transaction == 0
                        ? inOwnTransaction(all, typeIds)
                        : write(all, transaction, typeIds)));
    }

    static List<Part> partsOf(List<PackedEntry> entries) {
        List<Part> whole = partsOf(entries, REQUEST_BYTES);
        return whole.size() == 1 ? whole : partsOf(entries, PART_BYTES);
    }

    private static List<Part> partsOf(List<PackedEntry> entries, long mostBytes) {
        var parts = new ArrayList<Part>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            long size = entries.get(i).fields().length + (long) OVERHEAD_BYTES;
            if (i > from && (bytes + size > mostBytes || i - from == RequestLimits.BATCH_ENTRIES)) {
                parts.add(new Part(from, i, bytes));
                from = i;
                bytes = 0;
            }
            bytes += size;
        }
        parts.add(new Part(from, entries.size(), bytes));
        return parts;
    }

    private CompletableFuture<List<SpaceLease>> inOwnTransaction(List<Part> parts, Map<EntryType, Integer> typeIds) {
        return send(Reply.Begun.class, number -> new Request.Begin(number, 0, Long.MAX_VALUE))
                .thenCompose(begun -> {
                    long transaction = begun.transaction();
                    return CompletableFuture.completedFuture(parts) // so that even an error in this thread aborts
                            .thenCompose(all -> write(all, transaction, typeIds))
                            .thenCompose(written -> send(
                                            Reply.Committed.class,
                                            number -> Guards.over(
                                                    guards, new Request.Commit(number, transaction, List.of())))
                                    .thenApply(committed -> written))
                            .whenComplete((written, problem) -> {
                                if (problem != null) {
                                    session.submit(number -> new Request.Abort(number, transaction), 0, ReplySink.NONE);
                                }
                            });
                });
    }

    private CompletableFuture<List<SpaceLease>> write(
            List<Part> parts, long transaction, Map<EntryType, Integer> typeIds) {
        var underway = new ArrayList<CompletableFuture<List<SpaceLease>>>();
        for (Part part : parts) {
            underway.add(write(part, transaction, typeIds, false));
        }
        if (underway.size() == 1) {
            return underway.get(0);
        }
        return CompletableFuture.allOf(underway.toArray(CompletableFuture[]::new))
                .whenComplete((done, problem) -> {
                    if (problem != null) {
                        cancelWrittenParts(underway);
                    }
                })
                .thenApply(done ->
                        underway.stream().flatMap(part -> part.join().stream()).toList());
    }

    /**
     * Cancels the parts that were written after another part has failed, because the caller's transaction continues.
     */
    private static void cancelWrittenParts(List<CompletableFuture<List<SpaceLease>>> parts) {
        for (CompletableFuture<List<SpaceLease>> part : parts) {
            part.thenAccept(written -> written.forEach(SpaceLease::cancelAsync));
        }
    }

    private CompletableFuture<List<SpaceLease>> write(
            Part part, long transaction, Map<EntryType, Integer> typeIds, boolean awaited) {
        var newEntries = new ArrayList<NewEntry>(part.to - part.from);
        EntryType type = null;
        int typeId = 0;
        for (int i = part.from; i < part.to; i++) {
            PackedEntry entry = entries.get(i);
            if (entry.type() != type) {
                type = entry.type();
                typeId = typeIds.getOrDefault(type, 0);
            }
            if (leases.get(i) != 0) {
                newEntries.add(new NewEntry(typeId, entry.fields(), JiniDurations.lease(leases.get(i))));
            }
        }
        if (newEntries.isEmpty()) {
            return CompletableFuture.completedFuture(leases(part, new long[0], new long[0], 0));
        }
        var call = new SimpleCall<>(
                Reply.WrittenBatch.class,
                (Reply.WrittenBatch written, long sent) ->
                        leases(part, written.entryIds(), written.leaseMillis(), sent));
        if (awaited) {
            call.awaitedIn(session);
        }
        return call.send(
                session,
                part.bytes,
                number -> Guards.over(guards, new Request.WriteBatch(number, transaction, newEntries)));
    }

    private List<SpaceLease> leases(Part part, long[] entryIds, long[] leaseMillis, long sentAtMillis) {
        var granted = new ArrayList<SpaceLease>(part.to - part.from);
        int next = 0;
        for (int i = part.from; i < part.to; i++) {
            if (leases.get(i) == 0) {
                granted.add(client.entryLease(0, System.currentTimeMillis(), guards));
            } else {
                granted.add(client.entryLease(
                        entryIds[next], JiniDurations.expiration(sentAtMillis, leaseMillis[next]), guards));
                next++;
            }
        }
        return granted;
    }

    private <R extends Reply> CompletableFuture<R> send(Class<R> expectedReply, LongFunction<Request> request) {
        return new SimpleCall<>(expectedReply, (R reply, long sent) -> reply).send(session, 0, request);
    }
}
