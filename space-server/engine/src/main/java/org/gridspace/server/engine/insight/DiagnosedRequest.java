package org.gridspace.server.engine.insight;

import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Describes a read or take request for diagnosis, and tells whether that request may access a locked entry. Immutable.
 *
 * @param request the ID of the blocked request, or 0 if there is none
 * @param takes whether the request takes entries rather than reads them
 * @param transaction the request's transaction, or null if it has none
 */
record DiagnosedRequest(
        long request, boolean takes, @Nullable Transaction transaction) {
    static DiagnosedRequest of(BlockedRequest wait) {
        return new DiagnosedRequest(wait.order(), wait.parameters().takes(), wait.transaction());
    }

    /** Returns whether an entry with the given lock is available to the request now. */
    boolean canAccess(@Nullable EntryLock lock) {
        return lock == null
                || lock.taker() == null
                        && !lock.isHeldFrom(transaction)
                        && (!takes || lock.isReadByNoneBut(transaction));
    }
}
