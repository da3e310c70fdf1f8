package org.gridspace.server.engine;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.IndexedEntrySet;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.vocabulary.EncodedTemplate;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of the entries of some classes, in all versions of these classes. Subclasses are included only if
 * they are named too. Counting takes constant time. Confined to the engine's thread.
 */
public final class EntryClassView {
    private final EntryStore store;
    private final TypeTree types;
    private final Set<String> classNames;
    private final List<NamedType> named = new ArrayList<>();
    private int examinedTypes;

    private record NamedType(TypeNode node, Map<String, Integer> fieldIndexes) {}

    /** The encoded fields of an entry. Immutable, so any thread may read it. */
    public static final class Row {
        private final NamedType type;
        private final byte[] fields;

        private Row(NamedType type, byte[] fields) {
            this.type = type;
            this.fields = fields;
        }

        /** Returns whether the entry has exactly the given class. */
        public boolean isOf(Class<?> entryClass) {
            return type.node.type().className().equals(entryClass.getName());
        }

        /** Returns the encoded value of a field, or null if the field is null or does not exist. */
        public @Nullable ByteBuffer value(String field) {
            Integer index = type.fieldIndexes.get(field);
            if (index == null) {
                return null;
            }
            int at = 0;
            for (int i = 0; i < index; i++) {
                at = PackedFields.next(fields, at);
            }
            int start = PackedFields.valueStart(fields, at);
            return start < 0 ? null : ByteBuffer.wrap(fields, start, PackedFields.next(fields, at) - start);
        }
    }

    /** Creates a view of the classes with the given binary names, which need not be defined yet. */
    public EntryClassView(SpaceEngine engine, Set<String> classNames) {
        this.store = engine.state().store();
        this.types = engine.state().types();
        this.classNames = Set.copyOf(classNames);
    }

    /** A space never removes a type, so only the new ones are examined. */
    private List<NamedType> named() {
        for (; examinedTypes < types.nodes().size(); examinedTypes++) {
            TypeNode node = types.nodes().get(examinedTypes);
            if (classNames.contains(node.type().className())) {
                Map<String, Integer> indexes = new HashMap<>();
                List<EntryType.Field> fields = node.type().fields();
                for (int i = 0; i < fields.size(); i++) {
                    indexes.put(fields.get(i).name(), i);
                }
                named.add(new NamedType(node, Map.copyOf(indexes)));
            }
        }
        return named;
    }

    /** Returns the number of entries that all clients can see. */
    public int visibleCount() {
        return count(store.visible());
    }

    /** Returns the number of entries that unfinished transactions have taken or written. */
    public int heldCount() {
        return count(store.held());
    }

    private int count(IndexedEntrySet set) {
        List<NamedType> all = named();
        int count = 0;
        for (int i = 0; i < all.size(); i++) {
            count += set.count(all.get(i).node);
        }
        return count;
    }

    /** Returns a number that changes whenever an entry is written, taken, returned, committed or removed. */
    public long version() {
        List<NamedType> all = named();
        long version = 0;
        for (int i = 0; i < all.size(); i++) {
            TypeNode node = all.get(i).node;
            version = version * 1_000_003 + node.statistics().written();
            version = version * 1_000_003 + node.statistics().taken();
            version = version * 1_000_003 + store.visible().count(node);
            version = version * 1_000_003 + store.held().count(node);
        }
        return version;
    }

    /** Returns up to {@code most} visible entries. Those of one class are ordered oldest first. */
    public List<Row> visible(int most) {
        return rows(store.visible(), "", null, most);
    }

    /** Like {@link #visible(int)}, for the entries in which a field has the given encoded value. Uses an index. */
    public List<Row> visible(String field, ByteBuffer value, int most) {
        return rows(store.visible(), field, value, most);
    }

    /** Like {@link #visible(String, ByteBuffer, int)}, for the entries that transactions hold. */
    public List<Row> held(String field, ByteBuffer value, int most) {
        return rows(store.held(), field, value, most);
    }

    private List<Row> rows(IndexedEntrySet set, String field, @Nullable ByteBuffer value, int most) {
        List<Row> rows = new ArrayList<>();
        for (NamedType type : named()) {
            Integer index = type.fieldIndexes.get(field);
            if (rows.size() >= most || set.count(type.node) == 0 || value != null && index == null) {
                continue;
            }
            var values = new byte[type.node.fieldCount()][];
            if (value != null && index != null) {
                values[index] = new byte[value.remaining()];
                value.duplicate().get(values[index]);
            }
            var template = new EncodedTemplate(type.node.id(), PackedFields.pack(values));
            set.first(CompiledTemplate.of(type.node, template, store.hash()), id -> {
                if (store.table().typeId(id) == type.node.id()) {
                    rows.add(new Row(type, store.table().fields(id)));
                }
                return rows.size() >= most;
            });
        }
        return rows;
    }
}
