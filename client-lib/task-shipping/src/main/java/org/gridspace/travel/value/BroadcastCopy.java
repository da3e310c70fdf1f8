package org.gridspace.travel.value;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.GraphSnapshot.Change;
import org.jspecify.annotations.Nullable;

/** The copy of a broadcast value that the tasks of one process share, with its original state. Thread-safe. */
final class BroadcastCopy {
    private final @Nullable Object value;
    private final @Nullable GraphSnapshot snapshot;

    /** The number of tasks that have used the copy, by the label of their variable. Guarded by this. */
    private final Map<String, Long> uses = new HashMap<>();

    private Change change = Change.NONE; // guarded by this

    /** @param snapshot null if tasks may change the value */
    BroadcastCopy(@Nullable Object value, @Nullable GraphSnapshot snapshot) {
        this.value = value;
        this.snapshot = snapshot;
    }

    @Nullable
    Object value() {
        return value;
    }

    /**
     * Counts a task that has ended, and returns the greatest change found so far. A comparison reads the whole value,
     * so it follows only the first, second, fourth and so on of the tasks that use the same variable.
     */
    synchronized Change afterUse(String variable) {
        long count = uses.getOrDefault(variable, 0L) + 1;
        uses.put(variable, count);
        if (Long.bitCount(count) == 1) {
            compare();
        }
        return change;
    }

    /** Returns whether an object is one of those whose changes are looked for. */
    boolean contains(Object object) {
        return snapshot != null && snapshot.contains(object);
    }

    /** Looks for a change, which {@link #afterUse} then returns. */
    synchronized void compare() {
        if (snapshot != null) {
            change = change.or(snapshot.change());
        }
    }
}
