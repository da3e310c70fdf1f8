package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongArrayFIFOQueue;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the entries that match one template and are available to a request, including the entries that the
 * request's transaction has written. Matches are ordered by age or by the values of the template's range. The cursor
 * stays valid when entries are removed, but not when entries are added.
 */
final class TemplateCursor implements MatchCursor {
    private final EntryStore store;
    private final IndexedEntrySet set;
    private final CompiledTemplate pattern;
    private final LongPredicate acceptable;
    private final IndexedEntrySet.QueryPlan plan;
    private final @Nullable FieldRange order;
    private final @Nullable EntryLockOwner transaction;
    private final LongArrayFIFOQueue ownInOrder = new LongArrayFIFOQueue();
    private long visible;
    private byte @Nullable [] visibleFields;
    private long own;
    private byte @Nullable [] ownFields;

    /**
     * Creates a cursor at the first match.
     *
     * @param store the entries
     * @param set the set to search
     * @param pattern the template
     * @param byAge whether to order by age even if the template has a range
     * @param after only entries with a greater ID are returned; must be 0 unless the order is by age
     * @param takes whether to skip entries that other transactions have read
     * @param transaction the transaction whose uncommitted writes are included, or null
     */
    TemplateCursor(
            EntryStore store,
            IndexedEntrySet set,
            CompiledTemplate pattern,
            boolean byAge,
            long after,
            boolean takes,
            @Nullable EntryLockOwner transaction) {
        this.store = store;
        this.set = set;
        this.pattern = pattern;
        this.acceptable = store.acceptable(takes, transaction);
        this.plan = set.plan(pattern, byAge);
        this.order = plan.order();
        this.transaction = transaction;
        this.visible = after;
        this.own = after;
        if (transaction != null && order != null) {
            sortOwn(transaction, order);
        }
        nextVisible();
        nextOwn();
    }

    @Override
    public long current() {
        return isAtOwn() ? own : visible;
    }

    @Override
    public void advance() {
        if (isAtOwn()) {
            nextOwn();
        } else {
            nextVisible();
        }
    }

    /**
     * Returns whether this cursor's current entry comes before that of another cursor, which has the same range in
     * another version of the class.
     */
    boolean isBefore(TemplateCursor other) {
        long mine = current();
        long otherId = other.current();
        if (mine < 0 || otherId < 0) {
            return mine >= 0;
        }
        byte[] fields = isAtOwn() ? ownFields : visibleFields;
        byte[] otherFields = other.isAtOwn() ? other.ownFields : other.visibleFields;
        return order == null || other.order == null || fields == null || otherFields == null
                ? mine < otherId
                : order.compare(pattern.type(), fields, mine, other.order, otherFields, otherId) < 0;
    }

    private boolean isAtOwn() {
        if (own < 0 || ownFields == null || visible < 0 || visibleFields == null) {
            return own >= 0;
        }
        return order == null ? own < visible : order.compare(ownFields, own, visibleFields, visible) < 0;
    }

    private void nextVisible() {
        visible = set.next(plan, visible, visibleFields, acceptable);
        visibleFields = visible < 0 ? null : store.table().fields(visible);
    }

    private void nextOwn() {
        if (transaction == null) {
            own = -1;
        } else if (order == null) {
            own = store.ownWrite(pattern, transaction, own);
        } else {
            do {
                own = ownInOrder.isEmpty() ? -1 : ownInOrder.dequeueLong();
            } while (own >= 0 && !transaction.written().contains(own)); // already taken through another template
        }
        ownFields = own < 0 ? null : store.table().fields(own);
    }

    private void sortOwn(EntryLockOwner writer, FieldRange by) {
        var matching = new LongArrayList();
        for (long id = store.ownWrite(pattern, writer, 0); id >= 0; id = store.ownWrite(pattern, writer, id)) {
            matching.add(id);
        }
        matching.sort((one, other) ->
                by.compare(store.table().fields(one), one, store.table().fields(other), other));
        matching.forEach(ownInOrder::enqueue);
    }
}
