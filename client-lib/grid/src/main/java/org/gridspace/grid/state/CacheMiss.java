package org.gridspace.grid.state;

import org.gridspace.cache.ResultKeys;
import org.gridspace.code.digest.Digest;
import org.jspecify.annotations.Nullable;

/** The part of a task that was not found in the cache, with which its result is stored. */
public interface CacheMiss {
    /** Returns whether {@link #keysOf} reads files. */
    boolean isSlow();

    /** Returns the keys for the task's value, or null if none of it is to be stored. Throws {@code NotCacheableException}. */
    @Nullable
    ResultKeys keysOf(@Nullable Object value, int taskNumber);

    /** Returns the key for the task's checkpoints, or null if they are not stored. Throws {@code NotCacheableException}. */
    default @Nullable Digest checkpointKey(int taskNumber) {
        return null;
    }

    /** Returns the number of results in the task's value. */
    default int countIn(@Nullable Object value) {
        return 1;
    }

    /** Called once the task has been sent, because the user need not hear of a task that is refused. */
    default void onSent() {}
}
