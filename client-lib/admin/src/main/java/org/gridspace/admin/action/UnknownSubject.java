package org.gridspace.admin.action;

/** Reports that the class, entry or schedule of an action does not exist. The action had no effect. */
public final class UnknownSubject extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    UnknownSubject(String message) {
        super(message);
    }
}
