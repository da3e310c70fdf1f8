package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores objects under small integer keys, which start at 0 and are reused after they are released. */
final class IntKeyedObjectTable<T> {
    private final List<@Nullable T> slots = new ArrayList<>(0);
    private final IntArrayList free = new IntArrayList(0);

    /** Stores an object and returns its slot. */
    int add(T object) {
        if (free.isEmpty()) {
            slots.add(object);
            return slots.size() - 1;
        }
        int slot = free.popInt();
        slots.set(slot, object);
        return slot;
    }

    /** Returns the object in a slot, which must be in use. */
    T get(int slot) {
        T object = slots.get(slot);
        if (object == null) {
            throw new IllegalStateException(
                    "internal error: the engine looked up an object by a number that is not in use");
        }
        return object;
    }

    void release(int slot) {
        slots.set(slot, null);
        free.push(slot);
    }
}
