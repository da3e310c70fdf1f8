package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.BitSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.FieldPreview;
import org.gridspace.server.engine.command.ValueLoad;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.ValueTest;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries leave the heap for a {@link ValueStore}, and brings them back.
 *
 * <p>All searches work on {@linkplain Heads heads}, and read nothing. That is right because of one rule: <em>no entry on
 * disk has a large value in a field that a template in use compares</em>, by a range, an order or a group, or with another large
 * value. Such a field is <em>resident</em>. Its first use loads the entries that break the rule, and new ones then stay in the
 * heap. The leader refuses a request for which these entries would not fit.
 */
public final class LargeValues {
    private final EntryStore store;
    private final EntryTable table;
    private final TypeTree types;
    private final ResidentFields resident = new ResidentFields();
    private ValueStore values = ValueStore.NONE;
    private int largeBytes = values.largeBytes();
    private long largeBytesInHeap;
    private long bytesKeptInPeriod;
    private boolean hasRemovedHead;

    LargeValues(EntryStore store, EntryTable table, TypeTree types) {
        this.store = store;
        this.table = table;
        this.types = types;
    }

    /** Sets the store. The space must have neither entries nor requests yet. */
    public void keepIn(ValueStore newValues) {
        values = newValues;
        largeBytes = newValues.largeBytes();
    }

    public ValueStore values() {
        return values;
    }

    /** Returns the size of the large entries that are in the heap only because there are still few of them. */
    public long bytesBelowThreshold() {
        return Math.min(largeBytesInHeap, values.heapBytes());
    }

    /** Counts an entry that has just been inserted with all its values. */
    void onInserted(byte[] fields) {
        largeBytesInHeap += fields.length >= largeBytes ? fields.length : 0;
    }

    /**
     * Moves an entry that has just been written or read from a snapshot to disk, if the rule and the store allow that. An entry
     * that comes back after a take must not be offered, because the store tells by the IDs which files a snapshot has synced.
     */
    public void offer(long id, byte[] fields) {
        if (fields.length < largeBytes) {
            return;
        }
        TypeNode type = store.typeOf(id);
        if (isNeededInHeap(type, fields)) {
            bytesKeptInPeriod += fields.length;
        } else if (type.mayLeaveHeap()) {
            byte[] head = Heads.of(fields, largeBytes);
            long inHeap = hasRemovedHead ? Long.MAX_VALUE : largeBytesInHeap - fields.length;
            if (head.length < fields.length && values.offer(id, fields, inHeap)) {
                largeBytesInHeap -= fields.length;
                keepHead(id, type, head, fields.length);
            }
        }
    }

    /**
     * Returns the bytes of a valid entry that stay out of the heap if it replaces an entry on disk. Such a result goes to disk
     * however few large entries the heap has, so that a full heap can accept it.
     */
    public int bytesOnDiskAsResult(TypeNode type, byte[] fields) {
        return type.mayLeaveHeap() && !isNeededInHeap(type, fields)
                ? fields.length - Heads.of(fields, largeBytes).length
                : 0;
    }

    /** Must be called before each command. */
    public void beginCommand() {
        hasRemovedHead = false;
    }

    /** Marks an entry whose head has just been inserted, from a snapshot or after an undone take. */
    void onHeadInserted(long id, TypeNode type, byte[] head, int length) {
        keepHead(id, type, head, length);
        if (isNeededInHeap(type, head)) {
            load(id);
        }
    }

    private void keepHead(long id, TypeNode type, byte[] head, int length) {
        table.replace(id, head, length);
        countHead(id, type, 1);
    }

    private void countHead(long id, TypeNode type, int change) {
        type.countHeads(change);
        type.statistics().addBytesOnDisk((long) change * (table.length(id) - table.fields(id).length));
    }

    /** Must be called before an entry leaves the table. */
    void onRemoved(long id, TypeNode type) {
        if (table.isHead(id)) {
            countHead(id, type, -1);
            hasRemovedHead = true;
        } else if (table.length(id) >= largeBytes) {
            largeBytesInHeap -= table.length(id);
        }
    }

    /** Like {@link #wholeFields}, but returns the head of an entry whose large values are lost. */
    public byte[] fieldsForCommand(long id) {
        byte[] fields = table.isHead(id) ? values.readForCommand(id) : null;
        return fields == null ? table.fields(id) : fields;
    }

    /** Returns all packed fields of an entry. This reads a file if the entry is on disk. */
    public byte[] wholeFields(long id) {
        return table.isHead(id) ? values.read(id) : table.fields(id);
    }

    /** Returns the packed fields of an entry for a list or a history, with the first byte of {@link FieldPreview#LARGE} for each value on disk. */
    public byte[] shownFields(long id) {
        byte[] fields = table.fields(id);
        if (!table.isHead(id)) {
            return fields;
        }
        byte[] @Nullable [] shown = PackedFields.unpack(fields, store.typeOf(id).fieldCount());
        for (int i = 0; i < shown.length; i++) {
            byte[] value = shown[i];
            shown[i] = value != null && value.length == 0 ? FieldPreview.LARGE.shown() : value;
        }
        return PackedFields.pack(shown);
    }

    /** Returns whether a head cannot tell if its entry has this value. */
    public boolean isLarge(byte[] value) {
        return Heads.isLarge(value.length, largeBytes);
    }

    private boolean isNeededInHeap(TypeNode type, byte[] fields) {
        return Heads.anyLarge(fields, largeBytes, field -> resident.contains(type, field));
    }

    /** Makes the fields resident whose large values a valid template compares. No cursor may be in use. */
    public void use(TypeNode type, EncodedTemplate template) {
        if (values != ValueStore.NONE
                && (!template.conditions().isEmpty() || mayHaveLarge(template.fields()) || isByValue(template))) {
            BitSet compared = comparedBy(template);
            if (!compared.isEmpty()) {
                use(type, compared);
            }
        }
    }

    private static boolean isByValue(EncodedTemplate template) {
        return (template.typeId() & EntryType.BY_VALUE) != 0;
    }

    private boolean mayHaveLarge(byte[] fields) {
        return Heads.anyLarge(fields, largeBytes, field -> true);
    }

    /** Makes a field resident. No cursor may be in use. */
    public void use(TypeNode type, int field) {
        if (values != ValueStore.NONE) {
            var fields = new BitSet();
            fields.set(field);
            use(type, fields);
        }
    }

    /** Makes fields resident. If a read fails, they are not resident, so the next use loads the remaining entries. */
    public void use(TypeNode type, BitSet fields) {
        LongList needed = headsWithout(type, resident.missing(type, fields));
        if (!needed.isEmpty()) {
            store.dropIndexes(false); // they have the empty values of the heads
            needed.forEach(this::load);
        }
        resident.add(type, fields);
    }

    /** Ends the residence of the fields that have not been used since the previous call. */
    public void endPeriod() {
        resident.endPeriod();
        bytesKeptInPeriod = 0;
    }

    /** Returns the size of the new entries that resident fields have kept in the heap since {@link #endPeriod}. */
    public long bytesKeptInPeriod() {
        return bytesKeptInPeriod;
    }

    /** Returns the indexes of the fields whose large values a valid template compares. */
    public BitSet comparedBy(EncodedTemplate template) {
        var fields = new BitSet();
        for (Condition condition : template.conditions()) {
            if (condition.comparison() != Comparison.NOT_EQUAL
                    || isLarge(condition.value())
                    || isByValue(template) && ValueTest.isComposite(condition.value(), 0, condition.value().length)) {
                fields.set(condition.field());
            }
        }
        Heads.anyLarge(template.fields(), largeBytes, field -> {
            fields.set(field);
            return false;
        });
        byte[] wanted = template.fields();
        for (int at = 0, field = 0; isByValue(template) && at < wanted.length; field++) {
            int start = PackedFields.valueStart(wanted, at);
            at = PackedFields.next(wanted, at);
            if (start >= 0 && ValueTest.isComposite(wanted, start, at)) { // an equal value may be larger
                fields.set(field);
            }
        }
        return fields;
    }

    /** Returns what a request would load that compares the given fields. */
    public ValueLoad loadFor(TypeNode type, BitSet fields) {
        BitSet added = resident.missing(type, fields);
        LongList needed = headsWithout(type, added);
        if (needed.isEmpty()) {
            return ValueLoad.NONE;
        }
        String names = added.stream()
                .filter(field -> lacks(needed.getLong(0), Set.of(type.fieldName(field))))
                .mapToObj(field -> type.type().className() + "." + type.fieldName(field))
                .collect(Collectors.joining(" and "));
        return new ValueLoad(names, needed.longStream().map(table::length).sum());
    }

    /** Returns the entries on disk whose heads lack one of the fields. Entries can be in no set, so it scans the table. */
    private LongList headsWithout(TypeNode type, BitSet fields) {
        if (fields.isEmpty() || table.bytesOnDisk() == 0) {
            return LongList.of();
        }
        Set<String> names = fields.stream().mapToObj(type::fieldName).collect(Collectors.toSet());
        var affected = new BitSet();
        for (TypeNode node : types.nodes()) {
            affected.set(
                    node.id(),
                    node.hasHeads() && node.type().isOrExtends(type.type().className()));
        }
        var ids = new LongArrayList();
        if (!affected.isEmpty()) {
            table.forEachId(id -> {
                if (affected.get(table.typeId(id)) && table.isHead(id) && lacks(id, names)) {
                    ids.add(id);
                }
            });
        }
        ids.sort(null); // the order of the files
        return ids;
    }

    private boolean lacks(long head, Set<String> names) {
        TypeNode type = store.typeOf(head);
        return Heads.anyLarge(table.fields(head), largeBytes, field -> names.contains(type.fieldName(field)));
    }

    private void load(long id) {
        byte[] fields = values.readForCommand(id);
        if (fields == null) {
            return;
        }
        countHead(id, store.typeOf(id), -1);
        table.replace(id, fields, 0);
        largeBytesInHeap += fields.length >= largeBytes ? fields.length : 0;
    }
}
