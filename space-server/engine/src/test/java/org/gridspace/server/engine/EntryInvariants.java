package org.gridspace.server.engine;

import static org.gridspace.server.engine.SpaceInvariants.require;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.EntryTable;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.FieldHashIndex;
import org.gridspace.server.engine.entries.IndexedEntrySet;
import org.gridspace.server.engine.entries.OrderedIndex;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypePartition;
import org.gridspace.server.engine.work.SpaceState;

/** Checks the engine's entry table and its indexes against plain scans, as part of {@link SpaceInvariants}. */
record EntryInvariants(SpaceState state) {
    void check() {
        entries();
        entrySets();
        attempts();
        indexBytes();
    }

    private void indexBytes() {
        long bytes = store().groups().bytes();
        for (TypeNode type : state.types().nodes()) {
            for (int part = 0; part < sets().size(); part++) {
                TypePartition its = type.partition(part);
                bytes += its.indexes().stream().mapToLong(FieldHashIndex::bytes).sum();
                bytes += its.ordered().stream().mapToLong(OrderedIndex::bytes).sum();
            }
        }
        require(bytes == store().indexBytes(), "%d bytes of indexes, %d counted", bytes, store().indexBytes());
    }

    private void entries() {
        EntryTable table = store().table();
        int mortal = 0;
        for (long id : ids()) {
            TypeNode type = state.types().node(table.typeId(id));
            require(type != null && type.parent() != null, "entry %d has no type", id);
            PackedFields.validate(table.fields(id), type.fieldCount());
            require(table.expiresAtMillis(id) > state.context().nowMillis(), "entry %d has expired", id);
            mortal += table.expiresAtMillis(id) == SpaceTime.NEVER ? 0 : 1;
            EntryLock lock = store().locks().get(id);
            boolean held = lock != null && (lock.writer() != null || lock.taker() != null);
            AttemptTable.Row row = store().attempts().get(id);
            require(row.isReady() || lock == null, "entry %d is delayed or dead, and locked", id);
            int right = row.isDead() ? 3 : row.isDelayed() ? 2 : held ? 1 : 0;
            for (int part = 0; part < sets().size(); part++) {
                require(sets().get(part).contains(id) == (part == right), "entry %d is not in set %d alone", id, right);
            }
        }
        require(mortal == table.expiringCount(), "%d mortal entries, %d counted", mortal, table.expiringCount());
        require(ids().size() == table.size(), "the table counts %d entries", table.size());
    }

    private List<IndexedEntrySet> sets() {
        return List.of(store().visible(), store().held(), store().delayed(), store().dead());
    }

    private void attempts() {
        AttemptTable attempts = store().attempts();
        var reasons = new HashSet<String>();
        long bytes = 0;
        int delayed = 0;
        for (var each : attempts.freeze().long2ObjectEntrySet()) {
            long id = each.getLongKey();
            AttemptTable.Row row = attempts.get(id);
            require(store().table().contains(id), "entry %d has attempts, but does not exist", id);
            require(
                    row.failedAttempts() > 0
                            || row.isDelayed()
                            || row.isDead() && !row.reason().isEmpty(),
                    "entry %d has a needless row",
                    id);
            require(row.failedAttempts() == 0 || !row.reason().isEmpty(), "entry %d failed without a reason", id);
            long earliest = state.context().nowMillis()
                    + (attempts.retrying().contains(id) ? 0 : 1); // a retry can be made due now
            require(row.isReady() || row.dueMillis() >= earliest, "entry %d is overdue", id);
            require(!store().typeOf(id).isJobEntry(), "the job entry %d has attempts", id);
            bytes += 128 + (reasons.add(row.reason()) ? 112 + 2L * row.reason().length() : 0);
            delayed += row.isDelayed() ? 1 : 0;
        }
        for (long id : attempts.barred()) {
            require(store().table().contains(id), "entry %d is barred, but does not exist", id);
            require(state.context().level() >= 7, "entry %d is barred below level 7", id);
            bytes += 32;
        }
        for (long id : attempts.timesOfDay().keySet()) {
            require(attempts.get(id).isDelayed(), "entry %d has a time of day, but is not delayed", id);
            bytes += 48;
        }
        require(bytes == attempts.bytes(), "%d bytes of attempts, %d counted", bytes, attempts.bytes());
        require(delayed == attempts.expiringCount(), "%d delayed, %d counted", delayed, attempts.expiringCount());
    }

    private void entrySets() {
        for (TypeNode type : state.types().nodes()) {
            for (int part = 0; part < sets().size(); part++) {
                entrySet(type, sets().get(part), part);
            }
        }
    }

    private void entrySet(TypeNode type, IndexedEntrySet entrySet, int part) {
        EntryTable table = store().table();
        var own = new HashSet<Long>();
        var within = new HashSet<Long>();
        for (long id : ids()) {
            TypeNode its = store().typeOf(id);
            if (entrySet.contains(id) && its.isWithin(type)) {
                within.add(id);
                if (its == type) {
                    own.add(id);
                }
            }
        }
        TypePartition its = type.partition(part);
        require(its.subtreeSize() == within.size(), "type %d counts %d", type.id(), its.subtreeSize());
        require(its.queue().size() == own.size(), "the line of type %d counts wrongly", type.id());
        var line = new HashSet<Long>();
        its.queue().forEach(entrySet::contains, id -> require(line.add(id), "%d stands twice in its line", id));
        require(line.equals(own), "the line of type %d holds %s, not %s", type.id(), line, own);
        var masks = new HashSet<Long>();
        for (FieldHashIndex index : its.indexes()) {
            require(masks.add(index.mask()), "two indexes of type %d for a shape", type.id());
            index(index, entrySet, within, table);
        }
        require(its.indexes().size() <= IndexedEntrySet.MAX_HASH_INDEXES + 1, "too many indexes of type %d", type.id());
        for (OrderedIndex index : its.ordered()) {
            index(index, within, table);
        }
        require(its.ordered().size() <= IndexedEntrySet.MAX_ORDERED_INDEXES, "too many orders of type %d", type.id());
    }

    private static void index(OrderedIndex index, HashSet<Long> within, EntryTable table) {
        var expected = new HashSet<Long>();
        for (long id : within) {
            if (index.covers(table.fields(id))) {
                expected.add(id);
            }
        }
        var found = new ArrayList<Long>();
        index.forEach(found::add);
        require(new HashSet<>(found).equals(expected), "an order holds %s, not %s", found, expected);
        require(found.size() == expected.size(), "an order holds something twice: %s", found);
        for (int i = 1; i < found.size(); i++) {
            long one = found.get(i - 1);
            long other = found.get(i);
            int order = index.compare(one, table.fields(one), other, table.fields(other));
            require(order < 0, "%d stands before %d", one, other);
        }
    }

    private void index(FieldHashIndex index, IndexedEntrySet entrySet, HashSet<Long> within, EntryTable table) {
        var expected = new HashMap<Long, Long>();
        for (long id : within) {
            long key = store().hash().of(table.fields(id), index.mask());
            if (index.covers(id) && key != FieldHash.NONE) {
                expected.put(id, key);
            }
        }
        var found = new HashMap<Long, Long>();
        index.forEach(
                entrySet::contains,
                (key, id) -> require(found.put(id, key) == null, "%d stands twice in an index", id));
        require(found.equals(expected), "an index holds %s, not %s", found, expected);
    }

    private EntryStore store() {
        return state.store();
    }

    List<Long> ids() {
        var ids = new ArrayList<Long>();
        store().table().forEachId(ids::add);
        return ids;
    }
}
