package org.gridspace.server.engine.insight;

import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.Wait;
import org.jspecify.annotations.Nullable;

/**
 * On whose behalf somebody looks for entries. Immutable.
 *
 * @param request the request that waits, 0 for none
 * @param takes whether it takes them
 * @param transaction under which transaction, or null
 */
record Asker(long request, boolean takes, @Nullable Transaction transaction) {
    static Asker of(Wait wait) {
        return new Asker(wait.order(), wait.demand().takes(), wait.transaction());
    }

    /** Whether an entry with such a lock may be had now. */
    boolean mayHave(@Nullable EntryLock lock) {
        return lock == null
                || lock.taker() == null
                        && !lock.isHeldFrom(transaction)
                        && (!takes || lock.isReadByNoneBut(transaction));
    }
}
