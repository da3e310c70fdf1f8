package org.gridspace.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one request to take many entries, from the lookup of its templates' type IDs until its outcome arrives.
 * Thread-safe.
 */
final class TakeBatchCall extends WaitingCall<List<PackedEntry>> {
    private final long transaction;
    private final List<PackedTemplate> templates;
    private final long timeoutMillis;
    private final long maxEntries;

    TakeBatchCall(
            Session session, long transaction, List<PackedTemplate> templates, long timeoutMillis, long maxEntries) {
        super(session);
        this.transaction = transaction;
        this.templates = templates;
        this.timeoutMillis = timeoutMillis;
        this.maxEntries = maxEntries;
    }

    @Override
    void prepare() {
        session.typeIds()
                .withAll(
                        PackedTemplate.types(templates),
                        typeIds -> send(number -> request(number, typeIds)),
                        this::failed);
    }

    private Request request(long number, Map<EntryType, Integer> typeIds) {
        return new Request.TakeBatch(
                number, transaction, PackedTemplate.numbered(templates, typeIds, session), timeoutMillis, maxEntries);
    }

    @Override
    boolean found(Reply reply, @Nullable EntryType type) {
        if (!(reply instanceof Reply.FoundBatch found)) {
            return refused(reply);
        }
        try {
            return future.complete(Optional.of(packed(session, found.entries())));
        } catch (RuntimeException e) { // malformed entries
            return future.completeExceptionally(e);
        }
    }

    /** Converts the entries of a reply to packed entries. The session must already know their types. */
    static List<PackedEntry> packed(Session session, List<FoundEntry> found) {
        var entries = new ArrayList<PackedEntry>(found.size());
        for (FoundEntry one : found) {
            entries.add(packed(session, one));
        }
        return entries;
    }

    static PackedEntry packed(Session session, FoundEntry found) {
        return new PackedEntry(Objects.requireNonNull(session.types().known(found.typeId())), found.fields());
    }
}
