package org.gridspace.client;

import java.io.Serializable;
import java.util.Collection;
import org.gridspace.annotation.PublicApi;

/**
 * Processes one entry for a {@linkplain EntryConsumer consumer}. A handler runs at least once for each entry, and may run again
 * after a crash, so its effects outside the space should be idempotent. The entries that it returns are written exactly once.
 *
 * @param <T> the class of the entries
 */
@PublicApi
@FunctionalInterface
public interface EntryHandler<T> extends Serializable {
    /**
     * Processes an entry. {@link Attempt#current} tells which attempt this is. The thread is interrupted if the claim is lost, or at
     * the {@linkplain ConsumeOptions.Builder#timeout timeout}.
     *
     * @return the records or {@code Entry} objects to write, possibly none; the entry is removed in the same commit
     * @throws Reject to make the entry dead at once
     * @throws Postpone to get the entry again later, without using an attempt
     * @throws Exception to fail this attempt; the exception's text becomes the {@linkplain DeadEntry#reason reason}
     */
    Collection<?> handle(T entry) throws Exception;
}
