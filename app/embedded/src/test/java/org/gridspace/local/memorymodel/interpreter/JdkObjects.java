package org.gridspace.local.memorymodel.interpreter;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.gridspace.task.SharedObject;

/** Creates the JDK's synchronizers. */
final class JdkObjects implements ObjectFactory {
    @Override
    public <T extends SharedObject> T sharedObject(String name, Class<T> type, Supplier<T> constructor) {
        return constructor.get();
    }

    @Override
    public ReadWriteLock readWriteLock(String name) {
        return new ReentrantReadWriteLock();
    }

    @Override
    public Blocker semaphore(String name, int permits) {
        var semaphore = new Semaphore(permits);
        return new Blocker(semaphore::release, semaphore::acquire);
    }

    @Override
    public Blocker latch(String name) {
        var latch = new CountDownLatch(1);
        return new Blocker(latch::countDown, latch::await);
    }

    @Override
    public Action barrier(String name, int parties, Runnable action) {
        return new CyclicBarrier(parties, action)::await;
    }

    @Override
    public Atomic atomicLong(String name) {
        var number = new AtomicLong();
        return new Atomic(number::get, number::set, number::compareAndSet);
    }

    @Override
    public Atomic atomicReference(String name) {
        var reference = new AtomicReference<Long>();
        return new Atomic(
                () -> Atomic.unboxed(reference.get()),
                value -> reference.set(Atomic.boxed(value)),
                (expected, value) -> reference.compareAndSet(Atomic.boxed(expected), Atomic.boxed(value)));
    }

    @Override
    public ConcurrentMap<Integer, Integer> map(String name) {
        return new ConcurrentHashMap<>();
    }

    @Override
    public BlockingQueue<Integer> queue(String name, int capacity) {
        return new LinkedBlockingQueue<>(capacity);
    }
}
