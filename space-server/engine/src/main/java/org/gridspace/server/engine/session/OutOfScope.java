package org.gridspace.server.engine.session;

import org.gridspace.server.engine.command.Outcome;
import org.gridspace.vocabulary.Refusal;

/** A scoped session may not have what it asks for. Caught where the engine lets such a session ask. */
public final class OutOfScope extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Outcome.Refused refusal;

    public OutOfScope(Outcome.Refused refusal) {
        super(refusal.detail(), null, false, false);
        this.refusal = refusal;
    }

    public OutOfScope(Refusal reason, String detail) {
        this(new Outcome.Refused(reason, detail));
    }

    /** What the session is told. */
    public Outcome.Refused refusal() {
        return refusal;
    }
}
