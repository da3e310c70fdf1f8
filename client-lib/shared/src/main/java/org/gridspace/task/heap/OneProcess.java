package org.gridspace.task.heap;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What only works within one process: as a value of a shared field it would be copied and lose its meaning. */
public final class OneProcess {
    private static final String LOCKS =
            "a copy of a lock excludes nobody. Use synchronized, wait and notifyAll, or the grid's own: grid.readWriteLock, and outside of tasks grid.lock";
    private static final String ATOMIC =
            "a copy of it counts for itself. Change a plain field in synchronized methods, or use the grid's own: grid.atomicLong, grid.atomicReference";
    private static final String THREADS =
            "threads belong to one process. Make the field transient, then each process has its own, or hand tasks to the grid";
    private static final String STREAMS =
            "it belongs to one process. Make the field transient, and let each process open its own";

    /** Where the classes are that do for all processes what their namesakes do for one. */
    public static final String GRIDS_OWN = "org/gridspace/task/sync/";

    /** Internal names of classes, or of packages with a slash at the end, and what to use instead; the first that fits counts. */
    public static final Map<String, String> REMEDIES = Collections.unmodifiableMap(refused());

    private static final ClassValue<Optional<String>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
            return remedyFor(type);
        }
    };

    private OneProcess() {}

    private static Map<String, String> refused() {
        String concurrent = "java/util/concurrent/";
        var refused = new LinkedHashMap<String, String>();
        refused.put(concurrent + "locks/", LOCKS);
        refused.put(concurrent + "atomic/", ATOMIC);
        refused.put(concurrent + "Semaphore", "a copy of it excludes nobody. Use grid.semaphore");
        refused.put(concurrent + "CountDownLatch", "nobody else counts a copy down. Use grid.countDownLatch");
        refused.put(concurrent + "CyclicBarrier", "nobody else comes to a copy of it. Use grid.cyclicBarrier");
        refused.put(concurrent + "Phaser", "nobody else comes to a copy of it. Use grid.cyclicBarrier");
        refused.put(concurrent + "Exchanger", "nobody else comes to a copy of it. Use grid.queue");
        refused.put(
                concurrent + "BlockingQueue",
                "a copy of it wakes nobody else. Use a plain queue with synchronized, wait and notifyAll, or grid.queue");
        refused.put(concurrent + "Executor", THREADS);
        refused.put(concurrent + "Future", THREADS);
        refused.put(
                "java/lang/Thread",
                "threads belong to one process. Keep its getId() to know which one it is, or make the field transient, or hand tasks to the grid");
        for (String each : new String[] {"ThreadGroup", "ThreadLocal", "Process"}) {
            refused.put("java/lang/" + each, THREADS);
        }
        refused.put("java/util/Timer", THREADS);
        for (String each : new String[] {"InputStream", "OutputStream", "Reader", "Writer", "RandomAccessFile"}) {
            refused.put("java/io/" + each, STREAMS);
        }
        refused.put("java/nio/channels/Channel", STREAMS);
        refused.put("java/net/Socket", STREAMS);
        refused.put("java/net/ServerSocket", STREAMS);
        refused.put("java/util/stream/BaseStream", "a stream is used once. Keep what it comes from, or a list");
        return refused;
    }

    /**
     * Looks at a value whose class no declaration told.
     *
     * @throws IllegalArgumentException if it can't be shared; the message says what to use instead
     */
    static void check(Object value) {
        Optional<String> remedy = KNOWN.get(value.getClass());
        if (remedy.isPresent()) {
            throw new IllegalArgumentException(
                    "processes can't share a " + value.getClass().getName() + ": " + remedy.get());
        }
    }

    /** What to use in place of a lock, a counter or the like of the JDK's, of which a task has captured a copy; empty for all else. */
    public static Optional<String> remedyFor(Object captured) {
        Class<?> its = captured.getClass();
        boolean isInside = !Modifier.isPublic(its.getModifiers()); // as what a ConcurrentHashMap has for older Javas
        return isInside || !its.getName().startsWith("java.util.concurrent.") ? Optional.empty() : KNOWN.get(its);
    }

    private static Optional<String> remedyFor(Class<?> type) {
        if (type.getName().replace('.', '/').startsWith(GRIDS_OWN)) {
            return Optional.empty();
        }
        Deque<Class<?>> left = new ArrayDeque<>();
        left.add(type);
        while (!left.isEmpty()) {
            Class<?> each = left.remove();
            String name = each.getName().replace('.', '/');
            for (Map.Entry<String, String> one : REMEDIES.entrySet()) {
                if (one.getKey().endsWith("/") ? name.startsWith(one.getKey()) : name.equals(one.getKey())) {
                    return Optional.of(one.getValue());
                }
            }
            if (each.getSuperclass() != null) {
                left.add(each.getSuperclass());
            }
            Collections.addAll(left, each.getInterfaces());
        }
        return Optional.empty();
    }
}
