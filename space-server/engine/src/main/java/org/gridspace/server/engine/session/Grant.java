package org.gridspace.server.engine.session;

import java.util.List;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.Pattern;
import org.gridspace.server.engine.entries.Watch;
import org.jspecify.annotations.Nullable;

/** Something with templates that a session was granted for a time, maybe under a transaction, and that ends with each of them. */
public abstract class Grant extends Watch {
    private final long id;
    private Session session;
    private final @Nullable Transaction transaction;
    private long expiresAtMillis;
    private long forgottenAtMillis = SpaceTime.NEVER;

    Grant(long id, List<Pattern> patterns, Session session, @Nullable Transaction transaction, long expiresAtMillis) {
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

    public Session session() {
        return session;
    }

    /** From now on it is that one's. */
    void passTo(Session heir) {
        session = heir;
    }

    /** The transaction that it ends with, or null. */
    public @Nullable Transaction transaction() {
        return transaction;
    }

    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    /** When it ends although its lease goes on, unless somebody is heard of that knows it: its session has ended without having been closed. */
    public long forgottenAtMillis() {
        return forgottenAtMillis;
    }

    /** Whether its session has ended without having been closed, and it goes on. */
    public boolean isAbandoned() {
        return forgottenAtMillis != SpaceTime.NEVER;
    }

    /** When it ends. */
    public long endsAtMillis() {
        return Math.min(expiresAtMillis, forgottenAtMillis);
    }

    /** Ends it then. It is among no {@link Grants} yet, or they know. */
    public void endAt(long expiry, long forgottenAt) {
        expiresAtMillis = expiry;
        forgottenAtMillis = forgottenAt;
    }
}
