package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.ints.Int2ObjectRBTreeMap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.EncodedTemplate;
import org.jspecify.annotations.Nullable;

/**
 * Stores the turns of groups, for each class, field and key. A turn is a number from the sequence of entry IDs, which a group
 * takes with each claim. The group's next entry then ranks as if it had been written at that moment.
 *
 * <p>The turn of an empty group has no effect, because later entries have higher IDs, and an entry that joins a group with an
 * earlier place {@linkplain #giveBack ends its turn}. Finding out at once that a group is empty would need an index of the whole
 * backlog. Such turns are therefore {@linkplain #sweep swept}: as entries are removed, a pass over the class moves the turns that
 * are in use to a new set, in steps, and then drops the others.
 *
 * <p>A key is stored as a hash that is the same on all replicas. Keys with equal hashes share a turn, but remain separate groups.
 */
public final class TurnTable {
    /** A sweep examines this many entries for each one that was removed. It is part of feature level 8. */
    private static final int ENTRIES_PER_REMOVAL = 8;

    /** The number of entries of each set and version that a step examines. It is part of feature level 9. */
    private static final int STEP_ENTRIES = 4096;

    private static final int FIELD_BYTES = 256;
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final EntryStore store;

    /** The fields with turns, by the ID of their class's first version. */
    private final Int2ObjectRBTreeMap<List<FieldTurns>> fieldsByClass = new Int2ObjectRBTreeMap<>();

    private final List<FieldTurns> due = new ArrayList<>();
    private long bytes;

    /**
     * A copy of turns of one field, with the hash of a key and its turn in each pair of {@code turns}.
     *
     * @param sweptUpTo the ID that the current sweep has reached if it keeps these turns, and otherwise 0
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Frozen(int typeId, String field, long removalsUntilSweep, long sweptUpTo, long[] turns) {}

    private static final class FieldTurns {
        final TypeNode firstVersion;
        final String name;
        SortedPairs turnsByHash = new SortedPairs();
        SortedPairs kept = new SortedPairs(); // taken or found in use during the current sweep
        long sweptUpTo;
        long removalsUntilSweep;

        FieldTurns(TypeNode firstVersion, String name) {
            this.firstVersion = firstVersion;
            this.name = name;
        }

        long get(long hash) {
            return Math.max(turnsByHash.firstValue(hash, 0), kept.firstValue(hash, 0));
        }

        void keep(long hash) {
            long turn = turnsByHash.firstValue(hash, 0);
            if (turn != 0) {
                turnsByHash.remove(hash, turn);
                kept.add(hash, turn);
            }
        }

        long bytes() {
            return turnsByHash.bytes() + kept.bytes();
        }

        int stepEntries() {
            return firstVersion.sweepsInSteps() ? STEP_ENTRIES : Integer.MAX_VALUE;
        }

        Frozen freeze(long upTo) {
            return new Frozen(
                    firstVersion.id(), name, removalsUntilSweep, upTo, (upTo == 0 ? turnsByHash : kept).toArray());
        }

        List<TypeNode> versions() {
            var versions = new ArrayList<>(List.of(firstVersion));
            firstVersion.otherVersions().forEach(other -> versions.add(other.type()));
            return versions;
        }

        /** Returns the field's index in a version. There are several if a subclass hides a field of its superclass. */
        int[] indexesIn(TypeNode version) {
            List<EntryType.Field> fields = version.type().fields();
            return IntStream.range(0, fields.size())
                    .filter(index -> fields.get(index).name().equals(name))
                    .toArray();
        }
    }

    TurnTable(EntryStore store) {
        this.store = store;
    }

    /** Returns the memory that the turns use, in bytes. */
    public long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return fieldsByClass.isEmpty();
    }

    /** Returns the turn of a group, or 0 if it has none. */
    long get(TypeNode type, String field, byte[] key) {
        FieldTurns turns = find(type, field);
        return turns == null ? 0 : turns.get(hashOf(key));
    }

    /** Gives a group the next number as its turn, and returns its previous turn or 0. */
    long take(TypeNode type, String field, byte[] key) {
        FieldTurns turns = find(type, field);
        if (turns == null) {
            turns = add(type, field);
            planSweep(turns);
        }
        store.lastId(store.lastId() + 1);
        return set(turns, hashOf(key), store.lastId());
    }

    /** Ends the turns of an entry's groups, so that these rank by the places of their entries again. */
    public void giveBack(long id) {
        for (TypeNode type = store.typeOf(id); type != null; type = type.parent()) {
            for (FieldTurns turns : fieldsOf(type)) {
                for (int index : turns.indexesIn(type)) {
                    byte[] key = GroupQuery.keyOf(type, store.table().fields(id), index);
                    if (key != null) {
                        set(turns, hashOf(key), 0);
                    }
                }
            }
        }
    }

    void onRemoved(long id) {
        for (TypeNode type = isEmpty() ? null : store.typeOf(id); type != null; type = type.parent()) {
            for (FieldTurns turns : fieldsOf(type)) {
                if (--turns.removalsUntilSweep == 0) {
                    due.add(turns);
                }
            }
        }
    }

    /** Performs the steps of sweeps that are due. Call it between commands, when every entry is in a set. */
    public void sweep() {
        for (int i = 0; i < due.size(); i++) {
            FieldTurns turns = due.get(i);
            bytes -= turns.bytes();
            long upTo = Long.MAX_VALUE;
            for (TypeNode version : turns.versions()) {
                for (IndexedEntrySet set : store.sets()) {
                    upTo = Math.min(upTo, keepUsed(turns, version, set));
                }
            }
            turns.sweptUpTo = upTo == Long.MAX_VALUE ? 0 : upTo;
            if (turns.sweptUpTo == 0) {
                turns.turnsByHash = turns.kept;
                turns.kept = new SortedPairs();
            }
            bytes += turns.bytes();
            if (turns.bytes() > 0) {
                planSweep(turns);
            } else {
                remove(turns);
            }
        }
        due.clear();
    }

    /** Keeps the turns of a set's next entries. Returns the ID up to which it has come, or {@link Long#MAX_VALUE} at the end. */
    private long keepUsed(FieldTurns turns, TypeNode version, IndexedEntrySet set) {
        var any = new EncodedTemplate(version.id(), PackedFields.pack(new byte[version.fieldCount()][]));
        MatchCursor each =
                store.search(set, CompiledTemplate.of(version, any, store.hash()), true, turns.sweptUpTo, false, null);
        int[] indexes = turns.indexesIn(version);
        for (int left = turns.stepEntries(); left > 0 && each.current() >= 0; left--, each.advance()) {
            for (int index : indexes) {
                byte[] key = GroupQuery.keyOf(version, store.table().fields(each.current()), index);
                if (key != null) {
                    turns.keep(hashOf(key));
                }
            }
        }
        return each.current() < 0 ? Long.MAX_VALUE : each.current() - 1;
    }

    private void planSweep(FieldTurns turns) {
        long entries = 0;
        for (TypeNode version : turns.versions()) {
            for (IndexedEntrySet set : store.sets()) {
                entries += set.countWithin(version);
            }
        }
        turns.removalsUntilSweep = Math.max(1, Math.min(entries, turns.stepEntries()) / ENTRIES_PER_REMOVAL);
    }

    /** Returns a copy of all turns, by ascending type ID. */
    public List<Frozen> freeze() {
        return fieldsByClass.values().stream()
                .flatMap(List::stream)
                .flatMap(turns -> LongStream.of(0, turns.sweptUpTo).distinct().mapToObj(turns::freeze))
                .toList();
    }

    /** Adds turns from a snapshot, which may divide those of one field into several parts. */
    public void restore(TypeNode type, Frozen part) {
        FieldTurns turns = find(type, part.field());
        turns = turns == null ? add(type, part.field()) : turns;
        turns.removalsUntilSweep = part.removalsUntilSweep();
        turns.sweptUpTo = part.sweptUpTo();
        for (int i = 0; i < part.turns().length; i += 2) {
            set(turns, part.turns()[i], part.turns()[i + 1]);
        }
    }

    /** Replaces a turn, and returns the previous one. A turn of 0 stands for none. */
    private long set(FieldTurns turns, long hash, long turn) {
        long before = turns.get(hash);
        bytes -= turns.bytes();
        turns.turnsByHash.remove(hash, before);
        turns.kept.remove(hash, before);
        if (turn != 0) {
            (turns.sweptUpTo == 0 ? turns.turnsByHash : turns.kept).add(hash, turn);
        }
        bytes += turns.bytes();
        if (before != 0) {
            store.groups().onTurnChanged(turns.versions(), before, turn);
        }
        return before;
    }

    private List<FieldTurns> fieldsOf(TypeNode type) {
        return fieldsByClass.getOrDefault(type.firstVersion().id(), List.of());
    }

    private @Nullable FieldTurns find(TypeNode type, String field) {
        for (FieldTurns turns : fieldsOf(type)) {
            if (turns.name.equals(field)) {
                return turns;
            }
        }
        return null;
    }

    private FieldTurns add(TypeNode type, String field) {
        var turns = new FieldTurns(type.firstVersion(), field);
        fieldsByClass
                .computeIfAbsent(turns.firstVersion.id(), ignored -> new ArrayList<>(1))
                .add(turns);
        bytes += FIELD_BYTES;
        keepResident(turns);
        return turns;
    }

    /** Keeps the fields with turns resident, because new entries and sweeps look up their values. */
    public void keepResident() {
        fieldsByClass.values().forEach(fields -> fields.forEach(this::keepResident));
    }

    private void keepResident(FieldTurns turns) {
        for (TypeNode version : turns.versions()) {
            for (int index : turns.indexesIn(version)) {
                store.largeValues().use(version, index);
            }
        }
    }

    private void remove(FieldTurns turns) {
        List<FieldTurns> fields = fieldsOf(turns.firstVersion);
        fields.remove(turns);
        if (fields.isEmpty()) {
            fieldsByClass.remove(turns.firstVersion.id());
        }
        bytes -= FIELD_BYTES;
    }

    /** Returns the upper 63 bits of the key's 64-bit FNV-1a hash. */
    private static long hashOf(byte[] key) {
        long hash = FNV_OFFSET;
        for (byte each : key) {
            hash = (hash ^ (each & 0xff)) * FNV_PRIME;
        }
        return hash >>> 1;
    }
}
