package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serialized in place of a map iterator, as a list of the elements that the iterator has not yet returned. The
 * iterator's internal position would not be valid in the copy of the map.
 */
final class Remaining extends StandIn {
    private final List<@Nullable Object> elements = new ArrayList<>();

    /** @param iterator the iterator to copy; it is not advanced */
    Remaining(Object iterator) {
        Iterator<?> copy = (Iterator<?>) UnsafeAccess.copy(iterator, ClassLayout.of(iterator.getClass()));
        while (copy.hasNext()) {
            elements.add(copy.next());
        }
    }

    static boolean isMapIterator(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return Iterator.class.isAssignableFrom(type)
                && outer != null
                && outer.getClassLoader() == null
                && Map.class.isAssignableFrom(outer);
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) throws IOException {
        if (elements.getClass() != ArrayList.class) {
            throw new InvalidObjectException(
                    "cannot deserialize an iterator: its remaining elements were not sent as a plain list");
        }
    }

    @Override
    Object original() {
        return elements.iterator();
    }
}
