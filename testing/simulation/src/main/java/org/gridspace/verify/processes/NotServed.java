package org.gridspace.verify.processes;

/** Somebody waits in vain for what the space promises. */
final class NotServed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotServed(String message) {
        super(message);
    }
}
