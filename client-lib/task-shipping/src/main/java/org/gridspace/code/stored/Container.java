package org.gridspace.code.stored;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stand-in for an array or collection inside a {@link Copy}, whose elements may refer back to that copy. It creates
 * only arrays and standard collections.
 */
final class Container implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final Map<Class<?>, Supplier<Object>> EMPTY = Map.of(
            ArrayList.class, ArrayList::new,
            LinkedList.class, LinkedList::new,
            ArrayDeque.class, ArrayDeque::new,
            HashSet.class, HashSet::new,
            LinkedHashSet.class, LinkedHashSet::new,
            HashMap.class, HashMap::new,
            LinkedHashMap.class, LinkedHashMap::new,
            IdentityHashMap.class, IdentityHashMap::new,
            ConcurrentHashMap.class, ConcurrentHashMap::new,
            CopyOnWriteArrayList.class, CopyOnWriteArrayList::new);

    private @Nullable Class<?> type; // Set by deserialization.
    private transient @Nullable Object made;

    private void writeObject(ObjectOutputStream out) throws IOException {
        throw new InvalidObjectException(
                "this placeholder for a stored collection can be deserialized, but not serialized");
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        Class<?> found = type;
        if (found == null || !found.isArray() && !EMPTY.containsKey(found)) {
            throw new InvalidObjectException("not an array or a supported collection class: " + found);
        }
        int count = in.readInt();
        List<@Nullable Object> content = new ArrayList<>(); // Not presized, because the count is untrusted.
        for (int i = 0; i < count; i++) {
            Object read = in.readObject();
            Object early = read instanceof Copy copy ? copy.made() : null;
            content.add(early == null ? read : early);
        }
        made = found.isArray() ? array(found, content) : collection(found, content);
    }

    private static Object array(Class<?> type, List<@Nullable Object> content) {
        Object array = Array.newInstance(type.getComponentType(), content.size());
        for (int i = 0; i < content.size(); i++) {
            Array.set(array, i, content.get(i));
        }
        return array;
    }

    @SuppressWarnings("unchecked")
    private static Object collection(Class<?> type, List<@Nullable Object> content) throws InvalidObjectException {
        Object empty = EMPTY.getOrDefault(type, ArrayList::new).get();
        if (empty instanceof Collection<?> collection) {
            ((Collection<@Nullable Object>) collection).addAll(content);
            return empty;
        }
        if (content.size() % 2 != 0) {
            throw new InvalidObjectException("a serialized map has a key without a value");
        }
        for (int i = 0; i < content.size(); i += 2) {
            ((Map<@Nullable Object, @Nullable Object>) empty).put(content.get(i), content.get(i + 1));
        }
        return empty;
    }

    private @Nullable Object readResolve() {
        return made;
    }
}
