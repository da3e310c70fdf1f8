package org.gridspace.codec;

/** A text that may be a value of its type, but not for certain, or one beyond its range. The message goes on after "'…' is no type: ". */
final class NotMeant extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    NotMeant(String message) {
        super(message);
    }
}
