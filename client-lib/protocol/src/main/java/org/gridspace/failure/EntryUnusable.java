package org.gridspace.failure;

import java.util.List;
import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an entry was found but cannot be converted to an object in this process, because a class is missing, is
 * incompatible or is not allowed.
 *
 * <p>If the operation was a take, the entry has been removed from the space nevertheless. The cause is usually an
 * {@link org.gridspace.client.UnreadEntry}, which names the field or class and contains the entry so that it can be
 * written back. If further entries of a batch are unusable, each has a {@linkplain #getSuppressed suppressed} exception
 * of this class. {@link #happened()} returns {@code YES}, and {@link #isRetrySafe()} returns false.
 */
@PublicApi
public final class EntryUnusable extends GridException {
    private static final long serialVersionUID = 1L;

    private final transient List<?> others;

    /**
     * Creates an exception with a detail message and a cause.
     *
     * @param message the detail message
     * @param cause the cause, or null if there is none
     */
    public EntryUnusable(String message, @Nullable Throwable cause) {
        this(message, cause, List.of());
    }

    /**
     * Creates an exception for a batch in which other entries were usable.
     *
     * @param message the detail message
     * @param cause the cause, or null if there is none
     * @param others the usable entries of the same batch
     */
    public EntryUnusable(String message, @Nullable Throwable cause, List<?> others) {
        super(message, cause, Happened.YES, false);
        this.others = List.copyOf(others);
    }

    /**
     * Returns the usable entries that were taken in the same batch.
     *
     * @return an unmodifiable list, which is empty after this exception has been deserialized
     */
    public List<?> others() {
        return others == null ? List.of() : others;
    }
}
