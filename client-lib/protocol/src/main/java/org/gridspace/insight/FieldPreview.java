package org.gridspace.insight;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A possibly truncated field value in the result of an inspection query. Immutable: the array must not be modified.
 *
 * @param length the full length of the encoded value, in bytes
 * @param shown the first bytes of the encoded value; null if the field is null
 */
public record FieldPreview(int length, byte @Nullable [] shown) {
    /** The cell of a null field. */
    public static final FieldPreview NULL = new FieldPreview(0, null);

    /**
     * Stands for a value on disk in a list or a history. It has the least length of such a value, and a first byte with which no
     * value starts.
     */
    public static final FieldPreview LARGE = new FieldPreview(1 << 10, new byte[] {-1});

    /** Stands for a value of another owner's job, which the member may not read. No value starts with its byte either. */
    public static final FieldPreview HIDDEN = new FieldPreview(2, new byte[] {-2});

    /** Returns the cell with the given start of a value, or {@link #LARGE} if the value is its placeholder. */
    public static FieldPreview of(int length, byte[] shown) {
        return length == 1 && Arrays.equals(shown, LARGE.shown) ? LARGE : new FieldPreview(length, shown);
    }

    /** Returns whether this cell stands for a value on disk, of which it knows nothing. */
    public boolean isLarge() {
        return length == LARGE.length && Arrays.equals(shown, LARGE.shown);
    }

    /** Returns whether this cell stands for a value that the member may not read. */
    public boolean isHidden() {
        return length == HIDDEN.length && Arrays.equals(shown, HIDDEN.shown);
    }

    /** Returns whether this cell contains the complete encoded value. */
    public boolean isWhole() {
        return shown != null && shown.length == length;
    }
}
