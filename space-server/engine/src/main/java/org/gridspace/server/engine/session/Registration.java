package org.gridspace.server.engine.session;

import java.util.List;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.Pattern;
import org.gridspace.vocabulary.EventKind;
import org.jspecify.annotations.Nullable;

/** Who wants to hear of entries. */
public final class Registration extends Grant {
    private final EventKind kind;
    private long sequenceNumber;
    private Completions.@Nullable Adoption adoption;
    private @Nullable SessionId heir;
    private boolean heirKnown;

    public Registration(
            long id,
            EventKind kind,
            List<Pattern> patterns,
            Session session,
            @Nullable Transaction transaction,
            long expiresAtMillis) {
        super(id, patterns, session, transaction, expiresAtMillis);
        this.kind = kind;
    }

    public EventKind kind() {
        return kind;
    }

    @Override
    public int queue() {
        return kind.ordinal();
    }

    /** What is known of its listener if the space is to call that itself. */
    public Completions.@Nullable Adoption adoption() {
        return adoption;
    }

    public void adoptLater(Completions.Adoption told) {
        adoption = told;
    }

    /** Whose it is when its session ends, or null. */
    public @Nullable SessionId heir() {
        return heir;
    }

    /** Whether the space is to call its listener and nobody has been found for that yet. */
    public boolean awaitsHeir() {
        return adoption != null && !heirKnown;
    }

    public void bequeathTo(@Nullable SessionId session) {
        heir = session;
        heirKnown = true;
    }

    /** The heir has ended: somebody else is to be found. */
    public void awaitHeirAnew() {
        heir = null;
        heirKnown = false;
    }

    public boolean isHeirKnown() {
        return heirKnown;
    }

    public void sequenceNumber(long number) {
        sequenceNumber = number;
    }

    /** The number of its last event. */
    public long sequenceNumber() {
        return sequenceNumber;
    }

    public long nextSequenceNumber() {
        return ++sequenceNumber;
    }
}
