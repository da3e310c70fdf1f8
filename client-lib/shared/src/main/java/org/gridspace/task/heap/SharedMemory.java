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
 * What woven code calls instead of touching shared objects by itself. Not for programs. An object may turn out to be any: each method does what
 * Java does for those that aren't shared objects. Thread-safe.
 */
public final class SharedMemory {
    /** How often arrays have become old, in all heaps. Woven code reads it as a plain field: in a loop it may look once. */
    @SuppressWarnings({"checkstyle:VisibilityModifier", "checkstyle:StaticVariableName", "NonFinalStaticField"})
    public static int arrivals = 1;
    /** Nobody else's, and positive also as an int. */
    private static final long FIRST_THREAD = ThreadLocalRandom.current().nextLong() & 0x7fff_ffff_3fff_ffffL;

    /** Collections that stay as they are when they're asked something. */
    private static final Set<Class<?>> STEADY = Set.of(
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

    /** Before a field of an object is read, or one that isn't volatile is written, if the object is old. */
    public static void read(HeapObject object) {
        ObjectNode node = object.node;
        if (node != null) {
            node.heap.fetching().refresh(node);
        }
    }

    /** After a field was read whose value may be changed in place: it isn't null. */
    public static void lent(HeapObject object, int field) {
        ObjectNode node = object.node;
        if (node == null) {
            return;
        }
        Touch touch = node.recent;
        long bit = Touch.bit(field);
        if (touch != null && touch.thread == Thread.currentThread()) {
            if ((touch.written & bit) != 0 || (touch.lent & bit) != 0 && touch.arrivals == node.heap.arrivals()) {
                return;
            }
        }
        Object value = object.fields().sharedField(field);
        if (value != null && value.getClass().isArray()) {
            node.heap.lent(node, field, value);
        } else if (value != null && !(value instanceof HeapObject)) {
            node.heap.handedOut(node, field);
        }
    }

    /** After a field was read whose collection is only asked something: it isn't null. Some change by that, as a map in the order of use does. */
    public static void asked(HeapObject object, int field) {
        if (object.node != null) {
            Object value = object.fields().sharedField(field);
            if (value != null && !STEADY.contains(value.getClass())) {
                lent(object, field);
            }
        }
    }

    /** After a field was read whose array nobody gets hold of, if arrays have become old since that was done last: only an element of it, or its length, is read. */
    public static void looked(HeapObject object) {
        int now = arrivals();
        ObjectNode node = object.node;
        if (node != null && node.looked != node.heap.arrivals()) {
            node.heap.fetching().look(node);
        }
        object.gridspace$looked = now;
    }

    /** Before a volatile field is written: what others write to it comes before that from now on. */
    public static void writes(HeapObject object, int field) {
        ObjectNode node = object.node;
        if (node != null) {
            node.heap.writes(node, field);
        }
    }

    /** After a field was written. */
    public static void wrote(HeapObject object, int field) {
        ObjectNode node = object.node;
        if (node == null) {
            return;
        }
        Touch touch = node.recent;
        if (touch == null || touch.thread != Thread.currentThread() || (touch.written & Touch.bit(field)) == 0) {
            node.heap.wrote(node, field);
        }
    }

    /** After a volatile field was written. */
    public static void wroteVolatile(HeapObject object, int field) {
        ObjectNode node = object.node;
        if (node != null) {
            node.heap.writes(node, field); // it may have become shared meanwhile
            node.heap.release(java.util.List.of());
        }
    }

    /**
     * Before a monitor is entered.
     *
     * @return the object whose monitor the JVM is to enter, and to leave, in place of this one
     */
    public static Object enter(Object object) {
        if (object instanceof HeapObject shared) {
            shared.monitor().enter();
            return new Hold(shared.monitor());
        }
        return object;
    }

    /** Before a monitor is left; never throws twice for one {@link #enter}. */
    public static void exit(Object entered) {
        if (entered instanceof Hold hold && !hold.over) {
            hold.over = true;
            if (hold.monitor.isMine()) { // else it was lost in a wait, which has said so
                hold.monitor.exit();
            }
        }
    }

    /** For {@link Object#wait()}. */
    public static void await(Object object) throws InterruptedException {
        await(object, 0, 0);
    }

    /** For {@link Object#wait(long)}. */
    public static void await(Object object, long millis) throws InterruptedException {
        await(object, millis, 0);
    }

    /** For {@link Object#wait(long, int)}. */
    public static void await(Object object, long millis, int nanos) throws InterruptedException {
        if (!(object instanceof HeapObject shared)) {
            object.wait(millis, nanos);
        } else if (millis < 0 || nanos < 0 || nanos >= TimeUnit.MILLISECONDS.toNanos(1)) {
            throw new IllegalArgumentException("timeout value is negative, or nanoseconds out of range");
        } else {
            shared.monitor().await(TimeUnit.MILLISECONDS.toNanos(millis) + nanos);
        }
    }

    /** For {@link Object#notify}. */
    public static void signal(Object object) {
        if (object instanceof HeapObject shared) {
            shared.monitor().signal(false);
        } else {
            object.notify();
        }
    }

    /** For {@link Object#notifyAll}. */
    public static void signalAll(Object object) {
        if (object instanceof HeapObject shared) {
            shared.monitor().signal(true);
        } else {
            object.notifyAll();
        }
    }

    /** In a loop that ends when others have written something, before it looks again. */
    public static void spins() {
        Spin.turn();
    }

    /** For {@link Thread#holdsLock}. */
    public static boolean holds(Object object) {
        return object instanceof HeapObject shared ? shared.monitor().isMine() : Thread.holdsLock(object);
    }

    /** For {@link System#identityHashCode}: programs enter monitors in the order of these. */
    public static int identityHash(Object object) {
        return object instanceof HeapObject shared ? shared.identityHash() : System.identityHashCode(object);
    }

    /** For {@link Thread#getId}: programs note in shared objects which thread has them, and each process counts its own from 1. */
    public static long threadId(Thread thread) {
        return FIRST_THREAD + thread.getId();
    }

    /** What the JVM locks instead of a shared object: nobody else has it. */
    private static final class Hold {
        final Monitor monitor;
        boolean over;

        Hold(Monitor monitor) {
            this.monitor = monitor;
        }
    }
}
