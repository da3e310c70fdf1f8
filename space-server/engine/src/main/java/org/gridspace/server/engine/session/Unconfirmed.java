package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.function.LongPredicate;
import org.gridspace.server.engine.entries.EntryHolder;

/** Holds entries back that a session took and whose arrival nobody has confirmed, while no client is attached to it. No transaction. */
public final class Unconfirmed extends EntryHolder {
    private static final long NO_TRANSACTION = 0;

    private final Session session;
    private final LongOpenHashSet entries = new LongOpenHashSet(0);

    Unconfirmed(Session session) {
        super(NO_TRANSACTION);
        this.session = session;
    }

    /** Whose takes these are. */
    public Session session() {
        return session;
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public boolean holds(long entry) {
        return entries.contains(entry);
    }

    public void hold(long entry) {
        entries.add(entry);
    }

    /** It's confirmed, or goes back, or has gone; answers whether it was held. */
    public boolean release(long entry) {
        return entries.remove(entry);
    }

    /** Forgets all others. */
    public void retain(LongPredicate wanted) {
        entries.removeIf(entry -> !wanted.test(entry));
    }
}
