package org.gridspace.task.heap;

import java.util.Hashtable;
import java.util.List;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * Lists the JDK's thread-safe collections. A shared object cannot hold one, because each process would update its own
 * copy, and the last to publish would overwrite the updates of the others. Stateless.
 */
public final class ThreadSafeCollections {
    /** Explains the refusal, and what to use instead. */
    public static final String REMEDY =
            "its operations are atomic within one process only, so updates would be lost. Use"
                    + " a GridMap or a GridQueue, or a plain collection that only synchronized methods of the shared class access";

    /** The types that count together with their subtypes. */
    public static final List<Class<?>> CONCURRENT = List.of(
            ConcurrentMap.class,
            ConcurrentHashMap.KeySetView.class,
            ConcurrentLinkedQueue.class,
            ConcurrentLinkedDeque.class,
            ConcurrentSkipListSet.class,
            CopyOnWriteArrayList.class,
            CopyOnWriteArraySet.class);

    /** Matched exactly, because their subclasses are not usually chosen for their synchronization. */
    public static final List<Class<?>> SYNCHRONIZED = List.of(Vector.class, Hashtable.class);

    private static final ClassValue<Boolean> IS_REFUSED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return !type.getName().replace('.', '/').startsWith(ProcessLocalTypes.GRIDS_OWN)
                    && (SYNCHRONIZED.contains(type)
                            || type.getName().startsWith("java.util.Collections$Synchronized")
                            || CONCURRENT.stream().anyMatch(each -> each.isAssignableFrom(type)));
        }
    };

    private ThreadSafeCollections() {}

    /**
     * Checks the value of a field whose declared type, such as {@code Map}, has not told the weaver enough.
     *
     * @throws IllegalArgumentException if the value is a thread-safe collection
     */
    static void check(@Nullable Object value) {
        if (value != null && IS_REFUSED.get(value.getClass())) {
            throw new IllegalArgumentException(
                    "processes cannot share a " + value.getClass().getName() + ": " + REMEDY);
        }
    }
}
