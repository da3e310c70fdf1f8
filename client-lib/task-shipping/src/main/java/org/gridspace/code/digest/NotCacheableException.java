package org.gridspace.code.digest;

/** Thrown if a task depends on something that its key cannot cover. The message continues the words "because a task". */
public final class NotCacheableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception without a stack trace. */
    public NotCacheableException(String reason) {
        super(reason, null, false, false);
    }
}
