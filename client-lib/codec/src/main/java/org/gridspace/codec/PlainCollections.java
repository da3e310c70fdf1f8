package org.gridspace.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Copies a list, set or map that could not be stored or read back into an equal collection of the JDK. Stateless. */
final class PlainCollections {
    /** The types that the JDK's sorted views require of the collection behind them. */
    private static final List<Class<?>> SORTED =
            List.of(SortedSet.class, NavigableSet.class, SortedMap.class, NavigableMap.class);

    private PlainCollections() {}

    static boolean isListSetOrMap(Object value) {
        return value instanceof List || value instanceof Set || value instanceof Map;
    }

    /**
     * Returns a copy with the same order, or null if a copy cannot take the value's place. The copy must have each
     * declared type that the value has, because the value may be in a field or a collection of that type.
     *
     * @param ofEntry the types that the entry class declares
     * @param holders the classes of the objects that may contain the value
     */
    static @Nullable Object copyOf(Object value, Set<Class<?>> ofEntry, Collection<Class<?>> holders) {
        if (!isListSetOrMap(value)) {
            return null;
        }
        Set<Class<?>> declared = new HashSet<>(ofEntry);
        for (Class<?> holder : holders) {
            if (holder.isArray()) {
                declared.add(holder.getComponentType());
            } else if (Reflection.isJdkClass(holder)) {
                SORTED.stream().filter(type -> type.isAssignableFrom(holder)).forEach(declared::add);
            } else {
                declared.addAll(DeclaredTypes.of(holder));
            }
        }
        Object copy = emptyCopyOf(value);
        boolean fits = declared.stream().anyMatch(PlainCollections::isCollectionInterface)
                && declared.stream().allMatch(type -> !type.isInstance(value) || type.isInstance(copy));
        return fits && fill(copy, value) ? copy : null;
    }

    private static boolean isCollectionInterface(Class<?> type) {
        return type.isInterface() && (Iterable.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
    }

    private static Object emptyCopyOf(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map instanceof SortedMap<?, ?> sorted && sorted.comparator() == null
                    ? new TreeMap<>()
                    : new LinkedHashMap<>();
        } else if (value instanceof List) {
            return new ArrayList<>();
        }
        return value instanceof SortedSet<?> sorted && sorted.comparator() == null
                ? new TreeSet<>()
                : new LinkedHashSet<>();
    }

    /** Returns false if the copy is smaller, as for a set that tells equal elements apart. */
    @SuppressWarnings("unchecked")
    private static boolean fill(Object copy, Object value) {
        try {
            if (value instanceof Map<?, ?> map) {
                ((Map<Object, Object>) copy).putAll(map);
                return ((Map<?, ?>) copy).size() == map.size();
            }
            ((Collection<Object>) copy).addAll((Collection<?>) value);
            return ((Collection<?>) copy).size() == ((Collection<?>) value).size();
        } catch (RuntimeException e) { // for example, a lazy collection whose database session has ended
            throw new UnwritableValueException(
                    "cannot get the elements of a " + value.getClass().getName() + ": " + e, e);
        }
    }
}
