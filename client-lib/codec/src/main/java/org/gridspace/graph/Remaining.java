package org.gridspace.graph;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An iterator of a map: what it has still to tell. The places that it knows aren't those of the map's copy. */
final class Remaining extends StandIn {
    private final List<@Nullable Object> elements = new ArrayList<>();

    /** @param iterator stays where it is */
    Remaining(Object iterator) {
        Iterator<?> copy = (Iterator<?>) Memory.copy(iterator, Shape.of(iterator.getClass()));
        while (copy.hasNext()) {
            elements.add(copy.next());
        }
    }

    static boolean isOfMap(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return Iterator.class.isAssignableFrom(type)
                && outer != null
                && outer.getClassLoader() == null
                && Map.class.isAssignableFrom(outer);
    }

    @Override
    Object original() {
        return elements.iterator();
    }
}
