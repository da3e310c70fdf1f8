package org.gridspace.codec;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a field value cannot be stored because it is not serializable, is nested too deeply, is too large or
 * would not come back. The operation had no effect.
 */
public final class UnstorableValue extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    UnstorableValue(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
