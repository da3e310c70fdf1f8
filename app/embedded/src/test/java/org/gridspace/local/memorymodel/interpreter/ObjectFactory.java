package org.gridspace.local.memorymodel.interpreter;

import java.io.Serializable;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Supplier;
import org.gridspace.task.SharedObject;
import org.jspecify.annotations.Nullable;

/**
 * Creates either the JDK's synchronizers or those of a grid. Where their classes have no common interface, a method
 * returns references to their methods. A null name stands for an object in the job's heap.
 */
interface ObjectFactory {
    <T extends SharedObject> T sharedObject(@Nullable String name, Class<T> type, Supplier<T> constructor);

    ReadWriteLock readWriteLock(@Nullable String name);

    Blocker semaphore(@Nullable String name, int permits);

    Blocker latch(@Nullable String name);

    Action barrier(@Nullable String name, int parties, @Nullable Runnable action);

    Atomic atomicLong(@Nullable String name);

    Atomic atomicReference(@Nullable String name);

    ConcurrentMap<Integer, Integer> map(@Nullable String name);

    BlockingQueue<Integer> queue(@Nullable String name, int capacity);

    record Blocker(Action release, Action acquire) implements Serializable {}

    /** An atomic number, which is 0 at first. */
    record Atomic(Getter getter, Setter setter, Swapper swapper) implements Serializable {
        interface Getter extends Serializable {
            long get();
        }

        interface Setter extends Serializable {
            void set(long value);
        }

        interface Swapper extends Serializable {
            boolean compareAndSet(long expected, long value);
        }

        /** Maps small numbers to references that are equal only if they are identical, and 0 to null. */
        static @Nullable Long boxed(long value) {
            return value == 0 ? null : Long.valueOf(value);
        }

        static long unboxed(@Nullable Long value) {
            return value == null ? 0 : value;
        }
    }
}
