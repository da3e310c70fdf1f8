package org.gridspace.task.heap;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The runtime methods through which a program accesses the fields and monitors of shared objects. Bytecode rewriting
 * (weaving) inserts the calls to these methods. For internal use only. Methods that accept any object behave like the
 * standard Java operation if the object is not a shared object. Thread-safe.
 */
public final class SharedMemory {
    /**
     * The number of times that an array has become stale, across all heaps. Woven code reads this as a non-volatile
     * field, so the JIT compiler may hoist the read out of a loop.
     */
    @SuppressWarnings({"checkstyle:VisibilityModifier", "checkstyle:StaticVariableName", "NonFinalStaticField"})
    public static int arrivals = 1;
    /** A random offset that makes this process's thread IDs unique. The IDs stay positive when cast to {@code int}. */
    private static final long THREAD_ID_OFFSET = ThreadLocalRandom.current().nextLong() & 0x7fff_ffff_3fff_ffffL;

    /** Collection classes whose query methods do not modify the collection. */
    private static final Set<Class<?>> READ_ONLY_ON_QUERY = Set.of(
            ArrayList.class,
            LinkedList.class,
            ArrayDeque.class,
            PriorityQueue.class,
            Vector.class,
            Stack.class,
            HashSet.class,
            LinkedHashSet.class,
            TreeSet.class,
            HashMap.class,
            TreeMap.class,
            EnumMap.class,
            Hashtable.class,
            ConcurrentHashMap.class,
            BitSet.class);

    private SharedMemory() {}

    static synchronized void arrived() {
        arrivals++;
    }

    private static synchronized int arrivals() {
        return arrivals;
    }

    /** Refreshes a stale object. Called before a field is read or a non-volatile field is written. */
    public static void read(HeapObject object) {
        ObjectNode node = object.node;
        if (node != null) {
            node.heap.refresher().refresh(node);
        }
    }

    /**
     * Called after a non-null, mutable value has been read from a field, because the program may modify it in place.
     */
    public static void lent(HeapObject object, int field) {
        ObjectNode node = object.node;
        if (node == null) {
            return;
        }
        DirtyFields dirtyFields = node.lastAccess;
        long bit = DirtyFields.bit(field);
        if (dirtyFields != null && dirtyFields.thread == Thread.currentThread()) {
            if ((dirtyFields.written & bit) != 0
                    || (dirtyFields.exposed & bit) != 0 && dirtyFields.invalidations == node.heap.invalidations()) {
                return;
            }
        }
        Object value = object.fields().sharedField(field);
        if (value != null && value.getClass().isArray()) {
            node.heap.dirtyMarker().exposed(node, field, value, node.heap.invalidations());
        } else if (!SlotCodec.hasFixedEncoding(value)) {
            node.heap.dirtyMarker().handedOut(node, field, value);
        }
    }

    /**
     * Called after a non-null collection has been read from a field only to query it. The field is still marked as
     * dirty if a query may modify the collection, as with an access-ordered map.
     */
    public static void asked(HeapObject object, int field) {
        if (object.node != null) {
            Object value = object.fields().sharedField(field);
            if (value != null && !READ_ONLY_ON_QUERY.contains(value.getClass())) {
                lent(object, field);
            }
        }
    }

    /**
     * Refreshes the arrays in an object's fields. Called when woven code reads only an element or the length of such an
     * array, and any array has become stale since the last call.
     */
    public static void looked(HeapObject object) {
        int now = arrivals();
        ObjectNode node = object.node;
        if (node != null && node.arraysCheckedAt != node.heap.invalidations()) {
            node.heap.refresher().refreshFieldArrays(node);
        }
        object.gridspace$looked = now;
    }

    /**
     * Called before a volatile field is written. From now on, remote writes to the field are ordered before this write.
     */
    public static void writes(HeapObject object, int field) {
        ObjectNode node = object.node;
        if (node != null) {
            node.heap.dirtyMarker().writes(node, field);
        }
    }

    /** Marks a field as dirty. Called after the field is written. */
    public static void wrote(HeapObject object, int field) {
        ObjectNode node = object.node;
        if (node == null) {
            return;
        }
        DirtyFields dirtyFields = node.lastAccess;
        if (dirtyFields == null
                || dirtyFields.thread != Thread.currentThread()
                || (dirtyFields.written & DirtyFields.bit(field)) == 0) {
            node.heap.dirtyMarker().wrote(node, field);
        }
    }

    /** Publishes the calling thread's changes. Called after a volatile field is written. */
    public static void wroteVolatile(HeapObject object, int field) {
        ObjectNode node = object.node;
        if (node != null) {
            node.heap.dirtyMarker().writes(node, field); // the object may have become shared in the meantime
            node.heap.releaseAll(List.of(), false);
            node.heap.acquireOthers(); // a later read in another heap must not appear to precede this write
        }
    }

    /** Makes the changes that preceded a remote write visible in all heaps. Called after a volatile field is read. */
    public static void readVolatile(HeapObject object) {
        if (MemoryOrder.OF_PROCESS.size() > 1) {
            ObjectNode node = object.node;
            if (node != null) {
                node.heap.acquireOthersIfChanged(node);
            }
        }
    }

    /**
     * Enters the distributed monitor if the object is a shared object. Called before a {@code monitorenter}
     * instruction.
     *
     * @return the object whose monitor the JVM must enter and exit instead
     */
    public static Object enter(Object object) {
        if (object instanceof HeapObject shared) {
            shared.monitor().enter();
            return new MonitorEntry(shared.monitor());
        }
        return object;
    }

    /**
     * Exits the distributed monitor, if there is one. Called before a {@code monitorexit} instruction. Throws at most
     * once per call to {@link #enter}.
     */
    public static void exit(Object entered) {
        if (entered instanceof MonitorEntry hold && !hold.exited) {
            hold.exited = true;
            if (hold.monitor.isHeldByCurrentThread()) { // otherwise it was lost in a wait, which has already thrown
                hold.monitor.exit();
            }
        }
    }

    /** Replaces {@link Object#wait()}. */
    public static void await(Object object) throws InterruptedException {
        await(object, 0, 0);
    }

    /** Replaces {@link Object#wait(long)}. */
    public static void await(Object object, long millis) throws InterruptedException {
        await(object, millis, 0);
    }

    /** Replaces {@link Object#wait(long, int)}. */
    public static void await(Object object, long millis, int nanos) throws InterruptedException {
        if (!(object instanceof HeapObject shared)) {
            object.wait(millis, nanos);
        } else if (millis < 0 || nanos < 0 || nanos >= TimeUnit.MILLISECONDS.toNanos(1)) {
            throw new IllegalArgumentException("timeout value is negative, or nanoseconds out of range");
        } else {
            shared.monitor().await(TimeUnit.MILLISECONDS.toNanos(millis) + nanos);
        }
    }

    /** Replaces {@link Object#notify}. */
    public static void signal(Object object) {
        if (object instanceof HeapObject shared) {
            shared.monitor().signal(false);
        } else {
            object.notify();
        }
    }

    /** Replaces {@link Object#notifyAll}. */
    public static void signalAll(Object object) {
        if (object instanceof HeapObject shared) {
            shared.monitor().signal(true);
        } else {
            object.notifyAll();
        }
    }

    /** Called before each iteration of a loop that waits for another thread or process to write a shared field. */
    public static void spins() {
        SpinWaiter.onSpin();
    }

    /** Replaces {@link Thread#holdsLock}. */
    public static boolean holds(Object object) {
        return object instanceof HeapObject shared
                ? shared.monitor().isHeldByCurrentThread()
                : Thread.holdsLock(object);
    }

    /**
     * Replaces {@link System#identityHashCode}. Programs use these hash codes to order locks, so all processes must
     * agree on them.
     */
    public static int identityHash(Object object) {
        return object instanceof HeapObject shared ? shared.identityHash() : System.identityHashCode(object);
    }

    /**
     * Replaces {@link Thread#getId} with an ID that is unique across processes. Programs store thread IDs in shared
     * objects to record ownership, but every JVM numbers its threads from 1.
     */
    public static long threadId(Thread thread) {
        return THREAD_ID_OFFSET + thread.getId();
    }

    /** The object that the JVM locks in place of a shared object. No other thread has a reference to it. */
    private static final class MonitorEntry {
        final Monitor monitor;
        boolean exited;

        MonitorEntry(Monitor monitor) {
            this.monitor = monitor;
        }
    }
}
