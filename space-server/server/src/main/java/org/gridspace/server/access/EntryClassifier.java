package org.gridspace.server.access;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jini.core.entry.Entry;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.server.engine.SessionView.DefinedType;
import org.jspecify.annotations.Nullable;

/** Determines the {@link EntryKind} of each entry type of one space, once per type. Confined to the space's thread. */
final class EntryClassifier {
    private static final EntryCodec CODEC = new EntryCodec();
    private static final Map<EntryType, ClassifiedType> GRID_TYPES = gridTypes();

    /** Indexed by type ID. A space never removes a type or reuses its ID. */
    private final List<@Nullable ClassifiedType> known = new ArrayList<>();

    /**
     * An entry type with its kind.
     *
     * @param entryClass the job entry class, or {@code Object} for any other type
     * @param fieldIndexes the position of each field; empty unless the type is a job entry class
     */
    record ClassifiedType(EntryType type, EntryKind kind, Class<?> entryClass, Map<String, Integer> fieldIndexes) {}

    private static Map<EntryType, ClassifiedType> gridTypes() {
        Map<EntryType, ClassifiedType> types = new HashMap<>();
        for (EntryKind kind : EntryKind.values()) {
            for (Class<?> entryClass : kind.classes()) {
                EntryType type = CODEC.typeOf(entryClass);
                Map<String, Integer> indexes = new HashMap<>();
                type.fields().forEach(field -> indexes.put(field.name(), indexes.size()));
                types.put(type, new ClassifiedType(type, kind, entryClass, Map.copyOf(indexes)));
                for (int depth = 0; depth < type.levels().size(); depth++) {
                    var supertype = new EntryType(type.levels().subList(0, depth));
                    if (!supertype.isJobEntry()) {
                        types.put(supertype, other(supertype, EntryKind.SUPERTYPE));
                    }
                }
            }
        }
        return Map.copyOf(types);
    }

    private static ClassifiedType other(EntryType type, EntryKind kind) {
        return new ClassifiedType(type, kind, Object.class, Map.of());
    }

    /** Returns whether a type is a job entry class or a superclass of one. */
    static boolean isGridType(EntryType type) {
        return GRID_TYPES.containsKey(type);
    }

    /** Packs an instance of a job entry class. */
    static PackedEntry pack(Entry entry) {
        return CODEC.pack(entry);
    }

    /** Classifies a type without the cache. */
    static ClassifiedType of(EntryType type) {
        return GRID_TYPES.getOrDefault(
                type, other(type, type.isJobEntry() ? EntryKind.IMITATION : EntryKind.APPLICATION));
    }

    ClassifiedType classify(DefinedType node) {
        while (known.size() <= node.id()) {
            known.add(null);
        }
        ClassifiedType classified = known.get(node.id());
        if (classified == null) {
            classified = of(node.type());
            known.set(node.id(), classified);
        }
        return classified;
    }
}
