package org.gridspace.local.programs;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.gridspace.task.SharedObject;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridMap;

/** Programs that are right on threads, but whose updates would be lost between processes. */
public abstract class LostUpdates implements Function<ExecutorService, String> {
    static final class Stats extends SharedObject {
        final Map<String, Integer> hits = new ConcurrentHashMap<>();
    }

    static final class Counter extends SharedObject {
        static int created;
        int count;

        Counter() {
            created++;
        }
    }

    /** Counts in a concurrent map that only its value gives away. */
    public static final class InAConcurrentMap extends LostUpdates {
        @Override
        Callable<Integer> task() {
            var stats = new Stats();
            return () -> stats.hits.merge("/", 1, Integer::sum);
        }
    }

    /** Guards a shared object with a lock that each task would get a copy of. */
    public static final class UnderACopiedLock extends LostUpdates {
        @Override
        Callable<Integer> task() {
            var counter = new Counter();
            var lock = new ReentrantLock();
            return () -> {
                lock.lock();
                try {
                    return ++counter.count;
                } finally {
                    lock.unlock();
                }
            };
        }
    }

    /** Like {@link UnderACopiedLock}, without a direct call of the lock. */
    public static final class UnderALockByReference extends LostUpdates {
        @Override
        Callable<Integer> task() {
            var counter = new Counter();
            var lock = new ReentrantLock();
            return () -> {
                List.<Runnable>of(lock::lock, () -> counter.count++, lock::unlock)
                        .forEach(Runnable::run);
                return 0;
            };
        }
    }

    /** Guards a shared object with the monitor of an ordinary one. */
    public static final class InAnOrdinaryMonitor extends LostUpdates {
        private final Counter counter = new Counter();

        private synchronized int increment() {
            return ++counter.count;
        }

        @Override
        Callable<Integer> task() {
            return this::increment;
        }
    }

    /** Guards a shared object with the monitor of a class. */
    public static final class InAStaticMonitor extends LostUpdates {
        private static synchronized int increment(Counter counter) {
            return ++counter.count;
        }

        @Override
        Callable<Integer> task() {
            var counter = new Counter();
            return () -> increment(counter);
        }
    }

    /** Guards two operations of a map with its monitor. */
    public static final class InTheMonitorOfAMap extends LostUpdates {
        @Override
        Callable<Integer> task() {
            Map<String, Integer> hits = new GridMap<>();
            return () -> {
                synchronized (hits) {
                    return hits.put("/", hits.getOrDefault("/", 0) + 1);
                }
            };
        }
    }

    /** Like {@link InTheMonitorOfAMap}, with a counter in a field. */
    public static final class InTheMonitorOfACounter extends LostUpdates {
        private final GridAtomicLong hits = new GridAtomicLong();

        @Override
        Callable<Integer> task() {
            return () -> {
                synchronized (hits) {
                    return (int) hits.getAndSet(hits.get() + 1);
                }
            };
        }
    }

    /** Locks only a map of its own, which is harmless. */
    public static final class WithAnOwnMap extends LostUpdates {
        @Override
        Callable<Integer> task() {
            Map<String, Integer> hits = new GridMap<>();
            return () -> {
                Map<String, Integer> own = new HashMap<>();
                synchronized (own) {
                    own.put("/", 2);
                }
                return hits.merge("/", own.get("/"), Integer::sum);
            };
        }
    }

    /** Counts until the master sets a flag of an ordinary object. */
    public static final class UntilAFlagIsSet extends LostUpdates {
        private volatile boolean isStopped;

        @Override
        Callable<Integer> task() {
            return () -> {
                int count = 0;
                while (!isStopped) {
                    count++;
                }
                return count;
            };
        }
    }

    /** Reads a flag in a loop that ends by itself, which is harmless. */
    public static final class WithASetting extends LostUpdates {
        private volatile boolean skips;

        @Override
        Callable<Integer> task() {
            return () -> {
                int count = 0;
                int round = 0;
                while (round++ < 3) {
                    if (skips) {
                        continue;
                    }
                    count++;
                }
                return count;
            };
        }
    }

    /** Counts in a static field of a shared class. */
    public static final class InAStaticField extends LostUpdates {
        @Override
        Callable<Integer> task() {
            return () -> new Counter().count + Counter.created;
        }
    }

    abstract Callable<Integer> task();

    @Override
    public String apply(ExecutorService pool) {
        try {
            return "counted " + pool.submit(task()).get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
