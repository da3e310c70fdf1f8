package org.gridspace.server.engine.session;

import java.util.List;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryWatcher;
import org.jspecify.annotations.Nullable;

/**
 * Base class of event registrations and match sets: a list of templates that a session has leased, optionally under a
 * transaction. A query ends when its lease expires or when its session or transaction ends. As an exception, a
 * registration can outlive its session.
 */
public abstract class LeasedQuery extends EntryWatcher {
    private final long id;
    private SessionState session;
    private final @Nullable Transaction transaction;
    private long expiresAtMillis;
    private long forgottenAtMillis = SpaceTime.NEVER;

    LeasedQuery(
            long id,
            List<CompiledTemplate> patterns,
            SessionState session,
            @Nullable Transaction transaction,
            long expiresAtMillis) {
        super(patterns);
        this.id = id;
        this.session = session;
        this.transaction = transaction;
        this.expiresAtMillis = expiresAtMillis;
    }

    public long id() {
        return id;
    }

    @Override
    public long order() {
        return id;
    }

    public SessionState session() {
        return session;
    }

    /** Makes the given session the owner. */
    void transferTo(SessionState heir) {
        session = heir;
    }

    /** Returns the transaction whose end also ends this query, or null if there is none. */
    public @Nullable Transaction transaction() {
        return transaction;
    }

    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    /**
     * Returns the time at which this query is discarded, even if its lease is still valid, because its session ended
     * without being closed. Renewing the lease postpones this time. Returns {@code SpaceTime.NEVER} if the query is not
     * abandoned.
     */
    public long forgottenAtMillis() {
        return forgottenAtMillis;
    }

    /** Returns whether this query has outlived a session that ended without being closed. */
    public boolean isAbandoned() {
        return forgottenAtMillis != SpaceTime.NEVER;
    }

    /**
     * Returns the time at which this query ends: when its lease expires or it is discarded as abandoned, whichever is
     * earlier.
     */
    public long endsAtMillis() {
        return Math.min(expiresAtMillis, forgottenAtMillis);
    }

    /** Sets the two deadlines. Call this only before the query is added to a {@link LeasedQueryTable}, or from that class. */
    public void endAt(long expiry, long forgottenAt) {
        expiresAtMillis = expiry;
        forgottenAtMillis = forgottenAt;
    }
}
