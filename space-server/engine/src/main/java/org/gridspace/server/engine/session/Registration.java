package org.gridspace.server.engine.session;

import java.util.List;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.vocabulary.EventKind;
import org.jspecify.annotations.Nullable;

/** An event registration: a session's subscription to events about entries that match its templates. */
public final class Registration extends LeasedQuery {
    private final EventKind kind;
    private long sequenceNumber;
    private Completions.@Nullable Adoption adoption;
    private @Nullable SessionId successor;
    private boolean successorKnown;

    public Registration(
            long id,
            EventKind kind,
            List<CompiledTemplate> patterns,
            SessionState session,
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

    /**
     * Returns the listener details if the space is to call the listener itself once the session has ended, and null
     * otherwise.
     */
    public Completions.@Nullable Adoption adoption() {
        return adoption;
    }

    public void setAdoption(Completions.Adoption told) {
        adoption = told;
    }

    /**
     * Returns the ID of the session that takes over this registration when its own session ends, or null if there is
     * none.
     */
    public @Nullable SessionId successor() {
        return successor;
    }

    /** Returns whether the space is to call the listener itself but no successor session has been determined yet. */
    public boolean awaitsSuccessor() {
        return adoption != null && !successorKnown;
    }

    public void setSuccessor(@Nullable SessionId session) {
        successor = session;
        successorKnown = true;
    }

    /** Clears the successor session after it has ended, so that a new one is determined. */
    public void clearSuccessor() {
        successor = null;
        successorKnown = false;
    }

    public boolean isSuccessorKnown() {
        return successorKnown;
    }

    public void sequenceNumber(long number) {
        sequenceNumber = number;
    }

    /** Returns the sequence number of the last event of this registration. */
    public long sequenceNumber() {
        return sequenceNumber;
    }

    public long nextSequenceNumber() {
        return ++sequenceNumber;
    }
}
