package org.gridspace.grid.space;

import net.jini.core.entry.UnusableEntryException;
import org.gridspace.common.StackTraces;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes when a take has failed because the entry that it removed cannot be decoded. A worker can write such an
 * entry if the space is not secured. The space still works after this failure, so
 * a master immediately sends another take request.
 */
public final class UnusableEntryDetector {
    private UnusableEntryDetector() {}

    /** Returns whether a failure was caused by an entry that cannot be decoded. */
    public static boolean caused(@Nullable Throwable failure) {
        return StackTraces.causes(failure).stream().anyMatch(UnusableEntryException.class::isInstance);
    }
}
