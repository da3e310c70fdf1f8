package org.gridspace.server.engine.session;

import java.util.List;
import org.gridspace.server.engine.entries.Pattern;
import org.gridspace.server.engine.entries.Watch;
import org.jspecify.annotations.Nullable;

/**
 * A blocked request. Listed, that is, able to be found by entries, while a client waits for it: its session is attached, and the request was
 * made, or repeated, since. One that isn't repeated is of a client that knows the outcome already, which the space has lost.
 */
public final class Wait extends Watch {
    private final Demand demand;
    private final Session session;
    private final @Nullable Transaction transaction;
    private final long attachment;
    private final long order;
    private final long deadlineMillis;
    private @Nullable Batch gathered;
    private List<LockHold> guards = List.of();

    public Wait(
            Demand demand,
            List<Pattern> patterns,
            Session session,
            @Nullable Transaction transaction,
            long attachment,
            long order,
            long deadlineMillis) {
        super(patterns);
        this.demand = demand;
        this.session = session;
        this.transaction = transaction;
        this.attachment = attachment;
        this.order = order;
        this.deadlineMillis = deadlineMillis;
    }

    public Demand demand() {
        return demand;
    }

    public Session session() {
        return session;
    }

    /** For which attachment of its session the request was last made. */
    public long attachment() {
        return attachment;
    }

    /** Whether a client waits for it at present. */
    public boolean isWanted() {
        return session.isAttachedAs(attachment);
    }

    /** The same, made for another attachment. */
    Wait madeFor(long which) {
        return new Wait(demand, patterns(), session, transaction, which, order, deadlineMillis);
    }

    /** It may wait only while these holds of locks last. */
    public void guardBy(List<LockHold> holds) {
        guards = List.copyOf(holds);
        guards.forEach(hold -> hold.waits().put(order, this));
    }

    /** The holds of locks that it depends on. */
    public List<LockHold> guards() {
        return guards;
    }

    /** The transaction under which it looks, or null. */
    public @Nullable Transaction transaction() {
        return transaction;
    }

    @Override
    public long order() {
        return order;
    }

    @Override
    public int queue() {
        return demand.kind().ordinal();
    }

    public long deadlineMillis() {
        return deadlineMillis;
    }

    /** What a batch has got from the command that is being applied, or null. */
    public @Nullable Batch gathered() {
        return gathered;
    }

    public void gather(Batch batch) {
        gathered = batch;
    }
}
