package org.gridspace.server.engine.session;

import java.util.List;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryWatcher;
import org.gridspace.vocabulary.MatchKind;
import org.jspecify.annotations.Nullable;

/**
 * A read or take request that waits for a matching entry.
 *
 * <p>New entries are matched against the request only while the request is active: a client is connected to its
 * session, and has sent or retried the request since it connected. A client that reconnects and does not retry the
 * request has already received a reply, of which the space has lost its record.
 */
public final class BlockedRequest extends EntryWatcher {
    /** The queue of the claims with groups, which follows those for the kinds of requests. */
    public static final int GROUPED_QUEUE = MatchKind.values().length;

    private final MatchParameters parameters;
    private final SessionState session;
    private final @Nullable Transaction transaction;
    private final long attachment;
    private final long order;
    private final long deadlineMillis;
    private @Nullable EntryBatch gathered;
    private List<LockOwnership> guards = List.of();

    public BlockedRequest(
            MatchParameters parameters,
            List<CompiledTemplate> patterns,
            SessionState session,
            @Nullable Transaction transaction,
            long attachment,
            long order,
            long deadlineMillis) {
        super(patterns);
        this.parameters = parameters;
        this.session = session;
        this.transaction = transaction;
        this.attachment = attachment;
        this.order = order;
        this.deadlineMillis = deadlineMillis;
    }

    public MatchParameters parameters() {
        return parameters;
    }

    public SessionState session() {
        return session;
    }

    /** Returns the attachment of the session for which the request was last sent. */
    public long attachment() {
        return attachment;
    }

    /** Returns whether a connected client currently waits for the reply. */
    public boolean isActive() {
        return session.isAttachedAs(attachment);
    }

    /** Returns a copy of this request for another attachment. */
    BlockedRequest withAttachment(long which) {
        return new BlockedRequest(parameters, patterns(), session, transaction, which, order, deadlineMillis);
    }

    /** Makes the request depend on the given lock ownerships. The request fails when one of them ends. */
    public void guardBy(List<LockOwnership> holds) {
        guards = List.copyOf(holds);
        guards.forEach(hold -> hold.waits().put(order, this));
    }

    /** Returns the lock ownerships that this request depends on. */
    public List<LockOwnership> guards() {
        return guards;
    }

    /** Returns the transaction that the request uses, or null if there is none. */
    public @Nullable Transaction transaction() {
        return transaction;
    }

    @Override
    public long order() {
        return order;
    }

    @Override
    public int queue() {
        return parameters.isGrouped() ? GROUPED_QUEUE : parameters.kind().ordinal();
    }

    public long deadlineMillis() {
        return deadlineMillis;
    }

    /** Returns the entries that this batch take has collected during the current command, or null if there are none. */
    public @Nullable EntryBatch gathered() {
        return gathered;
    }

    public void gather(EntryBatch batch) {
        gathered = batch;
    }
}
