package org.gridspace.graph;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds library objects that store hash codes which are valid only in this process, because they derive from the
 * identity of an object, an enum constant or a class. A hash table with such keys cannot be copied field by field.
 * Tables and cached hash codes are recognized by their interfaces and names. Stateless.
 */
final class UnstableHashCodeDetector {
    private static final int MAX_DEPTH = 32;

    /** The values with which libraries mark a cached hash code as missing. */
    private static final Set<Integer> NOT_COMPUTED = Set.of(0, -1, Integer.MIN_VALUE);

    private static final ClassValue<Storage> STORAGE = new ClassCache<>(UnstableHashCodeDetector::storage);

    private enum Storage {
        NONE,
        /** The positions of the keys or elements depend on their hash codes. */
        TABLE,
        /** A field holds the hash code of the object or of its key. */
        FIELD
    }

    private UnstableHashCodeDetector() {}

    private static Storage storage(Class<?> type) {
        ClassLayout layout = ClassLayout.fieldsOnly(type);
        boolean hasArray = false;
        for (SerializedField slot : layout.references()) {
            hasArray |= !ClassLayout.isJdk(slot.owner()) && Object[].class.isAssignableFrom(slot.declaredType());
        }
        boolean isKeyed = (Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type))
                && !List.class.isAssignableFrom(type)
                && !Queue.class.isAssignableFrom(type)
                && !SortedMap.class.isAssignableFrom(type)
                && !SortedSet.class.isAssignableFrom(type);
        boolean isNamedHash = hasInName(type, "Hash");
        if (isKeyed ? hasArray || isNamedHash : hasArray && isNamedHash) {
            return Storage.TABLE;
        }
        return hashField(layout) == null ? Storage.NONE : Storage.FIELD;
    }

    private static boolean hasInName(Class<?> type, String word) {
        for (Class<?> each = type; each != null && !ClassLayout.isJdk(each); each = each.getSuperclass()) {
            String name = each.getName();
            if (name.indexOf(word, Math.max(name.lastIndexOf('.'), name.lastIndexOf('$'))) >= 0) {
                return true;
            }
        }
        return false;
    }

    static @Nullable SerializedField hashField(ClassLayout layout) {
        for (SerializedField slot : layout.numbers()) {
            if (slot.isNamedLikeHashCode()) {
                return slot;
            }
        }
        return null;
    }

    /** Returns whether the instances of a class outside the JDK may store hash codes. */
    static boolean mayStore(Class<?> type) {
        return !ClassLayout.isJdk(type) && !type.isArray() && STORAGE.get(type) != Storage.NONE;
    }

    /** Returns whether a class that {@link #mayStore} hash codes is named as a hash table, or is an entry of one. */
    static boolean isPartOfHashTable(Class<?> type) {
        if (STORAGE.get(type) == Storage.TABLE) {
            return hasInName(type, "Hash");
        }
        boolean isEntry = Map.Entry.class.isAssignableFrom(type) || !UntrustedKeyChecker.hasValueHashCode(type);
        for (SerializedField slot : ClassLayout.fieldsOnly(type).references()) {
            if (isEntry && slot.name().equals("key")) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a field that is named like a hash code holds that of its object or of the object's key. */
    static boolean isStoredHashCode(SerializedField slot, Object holder) {
        return ClassLayout.isJdk(slot.owner()) || isPartOfHashTable(holder.getClass()) || slot.isHashCodeOf(holder);
    }

    /** Returns whether the object itself stores a hash code that may differ in another process. */
    static boolean areLocal(Object object) {
        return switch (STORAGE.get(object.getClass())) {
            case NONE -> false;
            case TABLE -> hasLocalKey(object);
            case FIELD -> hasLocalField(object);
        };
    }

    private static boolean hasLocalKey(Object table) {
        if (table instanceof Map<?, ?> map) {
            boolean hashesValues = hasInName(table.getClass(), "BiMap") || hasInName(table.getClass(), "Bidi");
            return anyIsLocal(map.keySet()) || hashesValues && anyIsLocal(map.values());
        } else if (table instanceof Collection<?> elements) {
            return anyIsLocal(elements);
        }
        for (SerializedField slot : ClassLayout.fieldsOnly(table.getClass()).references()) {
            if (slot.get(table) instanceof Object[] places && anyIsLocal(withoutMarkers(places, table.getClass()))) {
                return true;
            }
        }
        return false;
    }

    /** Omits the constants with which a table marks free and deleted places. */
    private static List<Object> withoutMarkers(Object[] places, Class<?> table) {
        List<Object> keys = new ArrayList<>();
        for (Object place : places) {
            boolean isMarker = place == null;
            for (Class<?> each = table; each != null && !isMarker; each = each.getSuperclass()) {
                isMarker = place.getClass() == Object.class && Constants.fieldOf(place, each) != null;
            }
            if (!isMarker) {
                keys.add(place);
            }
        }
        return keys;
    }

    private static boolean hasLocalField(Object object) {
        ClassLayout layout = ClassLayout.fieldsOnly(object.getClass());
        SerializedField hash = hashField(layout);
        if (hash == null || NOT_COMPUTED.contains((int) hash.numberOf(object)) || isComputedLazily(object)) {
            return false;
        }
        for (SerializedField slot : layout.references()) {
            if (slot.name().equals("key")) {
                return anyIsLocal(Collections.singleton(slot.get(object)));
            }
        }
        return anyPartIsLocal(object, newIdentitySet(), 0);
    }

    /** Returns whether a copy of the object computes its hash code again, because it gets an unset cache or flag. */
    static boolean isComputedLazily(Object object) {
        for (SerializedField slot : ClassLayout.fieldsOnly(object.getClass()).numbers()) {
            if (slot.isLazyHashCode(object)) {
                return true;
            }
        }
        return false;
    }

    private static Set<Object> newIdentitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    private static boolean anyIsLocal(Collection<?> keys) {
        Set<Object> seen = newIdentitySet();
        for (Object key : keys) {
            if (key != null && key.getClass().isArray() || isLocal(key, seen, 0)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isLocal(@Nullable Object value, Set<Object> seen, int depth) {
        if (value == null || value instanceof String || BoxedPrimitives.has(value) || !seen.add(value)) {
            return false;
        }
        Class<?> type = value.getClass();
        if (type == Object.class && depth > 0) {
            return false; // a lock, or the value in the map of a set
        }
        return depth > MAX_DEPTH
                || !type.isArray() && !UntrustedKeyChecker.hasValueHashCode(type)
                || anyPartIsLocal(value, seen, depth);
    }

    private static boolean anyPartIsLocal(Object value, Set<Object> seen, int depth) {
        for (Object part : UntrustedKeyChecker.parts(value, null)) {
            if (isLocal(part, seen, depth + 1)) {
                return true;
            }
        }
        return false;
    }
}
