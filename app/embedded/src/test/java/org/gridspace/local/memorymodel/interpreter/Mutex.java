package org.gridspace.local.memorymodel.interpreter;

import java.io.Serializable;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReadWriteLock;
import org.gridspace.local.memorymodel.interpreter.ObjectFactory.Atomic;
import org.gridspace.local.memorymodel.interpreter.ObjectFactory.Blocker;
import org.gridspace.local.memorymodel.program.Kind;
import org.jspecify.annotations.Nullable;

/** Runs critical sections under a synchronizer. Only a read-write lock admits several readers. */
record Mutex(Section writing, Section reading) implements Serializable {
    interface Section extends Serializable {
        void run(Site site, Action body) throws Exception;
    }

    /** Creates a mutex, with the parameters of {@link Channel#of(Kind, ObjectFactory, String, String)}. */
    static Mutex of(Kind kind, ObjectFactory objects, String name, @Nullable String heap) {
        return switch (kind) {
            case MONITOR -> of(objects.sharedObject(heap, Gate.class, Gate::new));
            case READ_WRITE_LOCK -> of(objects.readWriteLock(heap));
            case SEMAPHORE -> of(Channel.of(objects.semaphore(heap, 1)));
            case ATOMIC_LONG -> of(objects.atomicLong(heap));
            case ATOMIC_REFERENCE -> of(objects.atomicReference(heap));
            case MAP -> of(objects.map(heap));
            case QUEUE -> of(objects.queue(heap, 1));
            case GRID_LOCK, JOB_LOCK -> exclusive((site, body) -> Action.locked(site.lock(name), body));
            case JOB_SHARED -> exclusive((site, body) -> site.shared(name).update(value -> after(body, value)));
            case TAKEN_ENTRY, COMMITTED_ENTRY -> of(Channel.of(kind, objects, name, heap));
            default -> throw new IllegalArgumentException(kind + " cannot be a mutex");
        };
    }

    private static Mutex of(Gate gate) {
        return exclusive((site, body) -> gate.runExclusively(body));
    }

    private static Mutex of(ReadWriteLock lock) {
        return new Mutex(
                (site, body) -> Action.locked(lock.writeLock(), body),
                (site, body) -> Action.locked(lock.readLock(), body));
    }

    private static Mutex of(Atomic atomic) {
        Action acquire = () -> Action.poll(() -> atomic.swapper().compareAndSet(0, 1));
        return of(Channel.of(new Blocker(() -> atomic.setter().set(0), acquire)));
    }

    private static Mutex of(ConcurrentMap<Integer, Integer> map) {
        return exclusive((site, body) -> map.compute(0, (key, value) -> after(body, value == null ? 0 : value)));
    }

    private static Mutex of(BlockingQueue<Integer> queue) {
        return of(Channel.of(new Blocker(queue::take, () -> queue.put(0))));
    }

    /** Returns a mutex whose holder is the thread that has received the channel's only signal. */
    private static Mutex of(Channel token) {
        return exclusive((site, body) -> {
            token.receive().run(site, 1);
            try {
                body.run();
            } finally {
                token.send().run(site, 1);
            }
        });
    }

    private static Mutex exclusive(Section section) {
        return new Mutex(section, section);
    }

    private static int after(Action body, int value) {
        body.runUnchecked();
        return value + 1;
    }
}
