package org.gridspace.server.access;

import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.Refusal;

/** Reports that access control has refused a request. The request had no effect, and may be sent again. */
public final class AccessRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Refusal reason;
    private final String detail;

    AccessRefusedException(Refusal reason, String detail) {
        super(detail, null, false, false);
        this.reason = reason;
        this.detail = detail;
    }

    /** Creates the refusal that the engine would give. */
    AccessRefusedException(CommandOutcome.Refused refusal) {
        this(refusal.reason(), refusal.detail());
    }

    /** Returns the reason to send to the client. */
    public Refusal reason() {
        return reason;
    }

    /** Returns the text to send to the client. */
    public String detail() {
        return detail;
    }
}
