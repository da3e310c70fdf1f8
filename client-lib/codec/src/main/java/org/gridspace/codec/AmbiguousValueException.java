package org.gridspace.codec;

/**
 * Thrown when text that a user has entered is ambiguous, or denotes a value that the target type cannot represent. The
 * message is appended to "'…' is not a valid <i>type</i>: ".
 */
final class AmbiguousValueException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    AmbiguousValueException(String message) {
        super(message);
    }
}
