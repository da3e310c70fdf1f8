package org.gridspace.task.heap;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Lists the JDK types that work only within one process, such as locks and threads, and an alternative for each. In a
 * shared field, an instance of such a type would be copied to each process and would no longer work.
 */
public final class ProcessLocalTypes {
    private static final String LOCKS = "each process would lock only its own copy. Use new GridReadWriteLock() and"
            + " its writeLock(), or synchronized, wait and notifyAll";
    private static final String ATOMIC = "each process would update only its own copy. Use new GridAtomicLong(value) or"
            + " new GridAtomicReference<>(value), or update a plain field in synchronized methods";
    private static final String THREADS = "threads belong to one process. Make the field transient so that each"
            + " process has its own, or submit tasks to the grid";
    private static final String STREAMS = "streams, files and sockets belong to one process. Make the field"
            + " transient and let each process open its own";

    /** The package of the grid's distributed counterparts of the JDK's concurrency classes. */
    public static final String GRIDS_OWN = "org/gridspace/task/sync/";

    private static final String GRIDS_PACKAGE = "org.gridspace.task.sync";

    /**
     * Maps the internal name of a class, or of a package (ending in a slash), to advice on what to use instead. The
     * first match applies.
     */
    public static final Map<String, String> REMEDIES = Collections.unmodifiableMap(refused());

    private static final ClassValue<Optional<String>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
            return remedyFor(type);
        }
    };

    private ProcessLocalTypes() {}

    private static Map<String, String> refused() {
        String concurrent = "java/util/concurrent/";
        var refused = new LinkedHashMap<String, String>();
        refused.put(concurrent + "locks/", LOCKS);
        refused.put(concurrent + "atomic/", ATOMIC);
        refused.put(
                concurrent + "Semaphore", "each process would have its own permits. Use new GridSemaphore(permits)");
        refused.put(
                concurrent + "CountDownLatch",
                "each process would count down only its own copy. Use new GridCountDownLatch(count)");
        refused.put(
                concurrent + "CyclicBarrier",
                "threads in different processes would wait at separate copies and never meet. Use new GridCyclicBarrier(parties)");
        refused.put(
                concurrent + "Phaser",
                "threads in different processes would wait at separate copies and never meet. Use new GridCyclicBarrier(parties)");
        refused.put(
                concurrent + "Exchanger",
                "threads in different processes would wait at separate copies and never meet. Use new GridQueue<>()");
        refused.put(
                concurrent + "BlockingQueue",
                "a copy cannot wake threads in other processes. Use new GridQueue<>(capacity), or a plain queue"
                        + " with synchronized, wait and notifyAll");
        refused.put(concurrent + "Executor", THREADS);
        refused.put(concurrent + "Future", THREADS);
        refused.put(
                "java/lang/Thread",
                "threads belong to one process. Store the thread's getId() to identify it,"
                        + " make the field transient, or submit tasks to the grid");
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
        refused.put(
                "java/util/stream/BaseStream",
                "a stream can be consumed only once. Store its source or a list instead");
        return refused;
    }

    /**
     * Checks the runtime class of a value, which the weaver could not infer from the field's declared type.
     *
     * @throws IllegalArgumentException if the value cannot be shared; the message names an alternative
     */
    static void check(Object value) {
        Optional<String> remedy = KNOWN.get(value.getClass());
        if (remedy.isPresent()) {
            throw new IllegalArgumentException(
                    "processes cannot share a " + value.getClass().getName() + ": " + remedy.get());
        }
    }

    /**
     * Returns advice on what to use instead if a task has captured a JDK lock, atomic variable or similar object.
     * Returns an empty result for all other objects.
     */
    public static Optional<String> remedyFor(Object captured) {
        Class<?> capturedType = captured.getClass();
        boolean isInternal = !Modifier.isPublic(capturedType.getModifiers()); // such as a ConcurrentHashMap segment
        return isInternal || !capturedType.getName().startsWith("java.util.concurrent.")
                ? Optional.empty()
                : KNOWN.get(capturedType);
    }

    /** Returns whether a class is a handle whose state is in cells, so that all its copies are the same synchronizer. */
    static boolean isGridSynchronizer(Class<?> type) {
        return type.getPackageName().equals(GRIDS_PACKAGE);
    }

    private static Optional<String> remedyFor(Class<?> type) {
        if (isGridSynchronizer(type)) {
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
