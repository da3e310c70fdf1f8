package org.gridspace.code;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.code.digest.Digest;
import org.gridspace.graph.ClassCache;
import org.gridspace.graph.FieldReader;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.task.GridFile;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.travel.value.AttachedState;
import org.jspecify.annotations.Nullable;

/** Replaces the objects whose serialized form differs between runs although their content is the same. Stateless. */
final class CanonicalForms {
    /** Keys are ordered by this many of their objects, because a key may refer to the whole graph. */
    private static final int MAX_OBJECTS_OF_KEY = 32;

    private static final Set<Class<?>> HASHED = Set.of(HashMap.class, HashSet.class, Hashtable.class);

    /** These differ with any kind of key, because their order depends on timing or on the process. */
    private static final Set<Class<?>> SHUFFLED = Set.of(
            ConcurrentHashMap.class,
            ConcurrentHashMap.KeySetView.class,
            IdentityHashMap.class,
            Set.of().getClass(),
            Set.of(1).getClass(),
            Map.of().getClass());

    private static final ClassValue<Boolean> HAS_ONLY_CAPTURED_FIELDS = new ClassCache<>(type -> {
        List<FieldReader> fields =
                type.isAnonymousClass() || type.isLocalClass() ? FieldReader.instanceFields(type) : List.of();
        return !fields.isEmpty()
                && fields.stream().allMatch(field -> field.field().isSynthetic());
    });

    private record Item(
            Digest rank, @Nullable Object key, @Nullable Object value) {}

    private CanonicalForms() {}

    /** Returns the object to write in place of the given one, which is usually that object. */
    static Object of(Object object) {
        Class<?> type = object.getClass();
        if (isUnordered(object)) {
            return sorted(object);
        } else if (object instanceof AttachedState.ThreadValue state) { // without its random ID
            return new @Nullable Object[] {type, state.holder(), state.value(), state.isInherited()};
        } else if (object instanceof ThreadLocal || HAS_ONLY_CAPTURED_FIELDS.get(type)) {
            List<@Nullable Object> values = new ArrayList<>(List.of(type));
            FieldReader.instanceFields(type).stream()
                    .filter(field ->
                            field.field().getDeclaringClass() != ThreadLocal.class) // its hash code is a counter
                    .forEach(field -> values.add(field.get(object)));
            return values.toArray();
        }
        return object;
    }

    private static boolean isUnordered(Object object) {
        return SHUFFLED.contains(object.getClass())
                || HASHED.contains(object.getClass())
                        && !keysOf(object).stream().allMatch(key -> key instanceof String || key instanceof Number);
    }

    private static Collection<?> keysOf(Object table) {
        return table instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) table;
    }

    private static Object[] sorted(Object table) {
        List<Item> items = new ArrayList<>();
        if (table instanceof Map<?, ?> map) {
            map.forEach((key, value) -> items.add(new Item(rankOf(key), key, value)));
        } else {
            keysOf(table).forEach(key -> items.add(new Item(rankOf(key), key, null)));
        }
        items.sort(Comparator.comparingLong(item -> item.rank.high()));
        List<@Nullable Object> all = new ArrayList<>(List.of(table.getClass()));
        for (Item item : items) {
            all.add(item.key);
            all.add(item.value);
        }
        return all.toArray();
    }

    /** Equal ranks leave the order open, which can only cause a miss. */
    private static Digest rankOf(@Nullable Object key) {
        if (key instanceof String text) {
            return Digest.of(text);
        }
        var digest = new Digest.Builder();
        try {
            ObjectGraph.write(key, digest, new WriteHooks() {
                private int objects;

                @Override
                public @Nullable Object replace(Object object) {
                    if (object instanceof GridFile file) {
                        return file.name();
                    }
                    boolean isTable = HASHED.contains(object.getClass()) || SHUFFLED.contains(object.getClass());
                    return ++objects > MAX_OBJECTS_OF_KEY || isTable || object instanceof HeapObject ? null : object;
                }
            });
        } catch (IOException e) {
            return Digest.NONE; // writing the whole graph reports it
        }
        return digest.build();
    }
}
