package org.gridspace.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/** Tracks one request to claim entries, from the lookup of its template's type ID until its outcome arrives. Thread-safe. */
final class ClaimCall<T> extends WaitingCall<List<SessionClaim<T>>> {
    private final @Nullable Guards commitGuards;
    private final PackedTemplate template;
    private final RetryPolicy retry;
    private final long timeoutMillis;
    private final int count;
    private final int ahead;
    private final int groupField;
    private final int groupLimit;

    /** See {@link ClaimRequest.Claim} for the parameters. */
    ClaimCall(
            Session session,
            @Nullable Guards commitGuards,
            Query<T> query,
            Retry retry,
            long timeoutMillis,
            int count,
            int ahead) {
        super(session);
        this.commitGuards = commitGuards;
        this.template = query.template();
        this.retry = retry.policy();
        this.timeoutMillis = timeoutMillis;
        this.count = count;
        this.ahead = ahead;
        this.groupField = query.groupField();
        this.groupLimit = query.groupLimit();
    }

    @Override
    void prepare() {
        session.typeIds()
                .with(
                        template.entry().type(),
                        typeId -> send(number -> new ClaimRequest.Claim(
                                number,
                                template.numbered(typeId, session),
                                timeoutMillis,
                                retry,
                                count,
                                ahead,
                                groupField,
                                groupLimit)),
                        this::failed);
    }

    @Override
    boolean found(Reply reply, @Nullable EntryType type) {
        if (!(reply instanceof Reply.Attempted attempted)) {
            return refused(reply);
        }
        List<SessionClaim<T>> claims = new ArrayList<>(attempted.entries().size());
        try {
            for (AttemptedEntry each : attempted.entries()) {
                claims.add(new SessionClaim<>(
                        session, commitGuards, each, TakeBatchCall.packed(session, each.entry()), retry));
            }
        } catch (RuntimeException e) { // malformed entries
            return future.completeExceptionally(e);
        }
        future.complete(Optional.of(claims));
        return true;
    }
}
