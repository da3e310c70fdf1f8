package org.gridspace.client;

import java.util.Optional;
import java.util.concurrent.Executor;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one read or take request, from the lookup of its template's type ID until its outcome arrives. Thread-safe.
 *
 * @param <T> the result type
 */
final class MatchCall<T> extends WaitingCall<T> {
    /** Computes the result from the entry that was found. */
    @FunctionalInterface
    interface ResultMapper<T> {
        T of(Session session, PackedEntry entry, Reply.Found reply) throws Exception;
    }

    private final MatchKind kind;
    private final long transaction;
    private final PackedTemplate template;
    private final long timeoutMillis;
    private final long holdMillis;
    private final ResultMapper<T> mapper;
    private @Nullable Executor executor;

    MatchCall(
            Session session,
            MatchKind kind,
            long transaction,
            PackedTemplate template,
            long timeoutMillis,
            long holdMillis,
            ResultMapper<T> mapper) {
        super(session);
        this.kind = kind;
        this.transaction = transaction;
        this.template = template;
        this.timeoutMillis = timeoutMillis;
        this.holdMillis = holdMillis;
        this.mapper = mapper;
    }

    /** Runs the mapper on an executor, and leaves a take unacknowledged if it fails. Call before {@link #start}. */
    MatchCall<T> receivedOn(Executor receiver) {
        executor = receiver;
        return this;
    }

    @Override
    public @Nullable Executor executor() {
        return executor;
    }

    @Override
    void prepare() {
        session.typeIds()
                .with(template.entry().type(), typeId -> send(number -> request(number, typeId)), this::failed);
    }

    private Request request(long number, int typeId) {
        return new Request.Match(
                number, kind, transaction, template.numbered(typeId, session), timeoutMillis, holdMillis);
    }

    @Override
    boolean found(Reply reply, @Nullable EntryType type) {
        if (!(reply instanceof Reply.Found found) || type == null) {
            return refused(reply);
        }
        if (future.isDone()) { // the caller cancelled or timed out and will never see the entry
            if (found.transaction() != 0) {
                session.submit(number -> new Request.Abort(number, found.transaction()), 0, ReplySink.NONE);
            }
            return found.transaction() != 0 || !kind.takes();
        }
        entryId = found.entryId();
        try {
            var entry = new PackedEntry(type, found.fields());
            return future.complete(Optional.of(mapper.of(session, entry, found))) || !kind.takes();
        } catch (Exception | LinkageError e) {
            future.completeExceptionally(e);
            return executor == null;
        }
    }
}
