package org.gridspace.server.engine.session;

import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.Refusal;

/**
 * Thrown when a scoped session (the restricted session of a task) requests something that its {@link SessionScope} does
 * not allow. The engine catches it where it checks the commands of scoped sessions, and returns the refusal to the
 * client.
 */
public final class OutOfScopeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient CommandOutcome.Refused refusal;

    public OutOfScopeException(CommandOutcome.Refused refusal) {
        super(refusal.detail(), null, false, false);
        this.refusal = refusal;
    }

    public OutOfScopeException(Refusal reason, String detail) {
        this(new CommandOutcome.Refused(reason, detail));
    }

    /** Returns the refusal that is sent to the session. */
    public CommandOutcome.Refused refusal() {
        return refusal;
    }
}
