package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.ReturnedEntries;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.SpaceState;

/** Lists the entries that have most recently come back, at the time of one query, so that no sample misses them. */
final class FailingEntries {
    /** The time for which the returns of an entry are reported while nobody takes it again. */
    private static final long RETURN_MILLIS = 600_000;

    private final EntryStore store;
    private final Int2ObjectOpenHashMap<LongList> byType = new Int2ObjectOpenHashMap<>();
    private final boolean isComplete;

    FailingEntries(SpaceState state) {
        this.store = state.store();
        AttemptTable attempts = store.attempts();
        long unlisted = attempts.size() + attempts.retrying().size();
        for (TypeNode type : state.types().nodes()) {
            unlisted -= store.delayed().count(type) + store.dead().count(type);
        }
        for (long id : store.returns().rows().keySet()) {
            if (store.table().contains(id)) {
                byType.computeIfAbsent(store.typeOf(id).id(), _ -> new LongArrayList())
                        .add(id);
                AttemptTable.Row row = attempts.get(id);
                unlisted -= attempts.retrying().contains(id) || row.isReady() && row.failedAttempts() > 0 ? 1 : 0;
            }
        }
        this.isComplete = unlisted == 0;
    }

    /** Returns whether the lists contain every entry of the space that can be retrying. */
    boolean isComplete() {
        return isComplete;
    }

    /** Returns the listed entries of a type, followed by those that have been failing for longest. */
    LongList of(TypeNode type) {
        var ids = new LongArrayList(byType.getOrDefault(type.id(), LongList.of()));
        ids.addAll(type.statistics().flow().failing());
        return ids;
    }

    /** Returns the most times that one entry of a type has come back. */
    long mostReturns(TypeNode type, long nowMillis) {
        long most = 0;
        for (long id : byType.getOrDefault(type.id(), LongList.of())) {
            ReturnedEntries.Row row = store.returns().of(id);
            long failed = store.attempts().get(id).failedAttempts();
            if (failed > 0 || store.held().contains(id) || nowMillis - row.atMillis() < RETURN_MILLIS) {
                most = Math.max(most, row.count() + failed);
            }
        }
        return most;
    }
}
