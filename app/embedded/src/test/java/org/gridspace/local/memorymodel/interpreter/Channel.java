package org.gridspace.local.memorymodel.interpreter;

import java.io.Serializable;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.gridspace.local.memorymodel.interpreter.ObjectFactory.Atomic;
import org.gridspace.local.memorymodel.interpreter.ObjectFactory.Blocker;
import org.gridspace.local.memorymodel.program.Kind;
import org.jspecify.annotations.Nullable;

/** Passes numbered signals from one thread to another through a synchronizer. */
record Channel(Operation send, Operation receive) implements Serializable {
    interface Operation extends Serializable {
        void run(Site site, int number) throws Exception;
    }

    /**
     * Creates a channel.
     *
     * @param name the name of a lock, shared value or entry
     * @param heap the name of an object; null if it is in the job's heap
     */
    static Channel of(Kind kind, ObjectFactory objects, String name, @Nullable String heap) {
        return switch (kind) {
            case MONITOR -> ofMonitor(objects.sharedObject(heap, Gate.class, Gate::new));
            case VOLATILE_FIELD -> ofVolatile(objects.sharedObject(heap, Gate.class, Gate::new));
            case READ_WRITE_LOCK ->
                ofCondition(objects.readWriteLock(heap).writeLock(), objects.sharedObject(heap, Gate.class, Gate::new));
            case SEMAPHORE -> of(objects.semaphore(heap, 0));
            case LATCH -> of(objects.latch(heap));
            case ATOMIC_LONG -> of(objects.atomicLong(heap));
            case ATOMIC_REFERENCE -> of(objects.atomicReference(heap));
            case MAP -> of(objects.map(heap));
            case QUEUE -> of(objects.queue(heap, Integer.MAX_VALUE));
            case GRID_LOCK -> ofGridLock(name, objects.sharedObject(heap, Gate.class, Gate::new));
            case JOB_LOCK -> ofJobLock(name, objects.sharedObject(heap, Gate.class, Gate::new));
            case JOB_SHARED ->
                new Channel(
                        (site, number) -> site.shared(name).set(number),
                        (site, number) -> Action.poll(() -> site.shared(name).get() >= number));
            case READ_ENTRY, TAKEN_ENTRY, COMMITTED_ENTRY, CLAIMED_ENTRY ->
                new Channel(
                        (site, number) -> site.writeEntry(name, number, kind == Kind.COMMITTED_ENTRY),
                        (site, number) -> site.awaitEntry(name, number, kind));
            case BARRIER, CHECKPOINT -> throw new IllegalArgumentException(kind + " needs more than a name");
        };
    }

    static Channel of(Blocker blocker) {
        return new Channel(
                (site, number) -> blocker.release().run(),
                (site, number) -> blocker.acquire().run());
    }

    private static Channel of(Atomic atomic) {
        return new Channel(
                (site, number) -> atomic.setter().set(number),
                (site, number) -> Action.poll(() -> atomic.getter().get() >= number));
    }

    private static Channel of(ConcurrentMap<Integer, Integer> map) {
        return new Channel(
                (site, number) -> map.put(number, number),
                (site, number) -> Action.poll(() -> (number % 2 == 0 ? map.remove(number) : map.get(number)) != null));
    }

    private static Channel of(BlockingQueue<Integer> queue) {
        return new Channel((site, number) -> queue.put(number), (site, number) -> queue.take());
    }

    private static Channel ofMonitor(Gate gate) {
        return new Channel((site, number) -> gate.openAndNotify(number), (site, number) -> gate.await(number));
    }

    private static Channel ofVolatile(Gate gate) {
        return new Channel((site, number) -> gate.openVolatile(number), (site, number) -> gate.spin(number));
    }

    private static Channel ofCondition(Lock lock, Gate gate) {
        Condition opened = lock.newCondition();
        return new Channel(
                (site, number) -> open(lock, opened, gate, number),
                (site, number) -> await(lock, opened, gate, number));
    }

    private static Channel ofGridLock(String name, Gate gate) {
        return new Channel(
                (site, number) -> open(site.lock(name), site.condition(name), gate, number),
                (site, number) -> await(site.lock(name), site.condition(name), gate, number));
    }

    private static Channel ofJobLock(String name, Gate gate) {
        return new Channel(
                (site, number) -> Action.locked(site.lock(name), () -> gate.open(number)),
                (site, number) -> Action.poll(() -> isOpen(site.lock(name), gate, number)));
    }

    private static void open(Lock lock, Condition opened, Gate gate, int number) throws Exception {
        Action.locked(lock, () -> {
            gate.open(number);
            opened.signalAll();
        });
    }

    private static void await(Lock lock, Condition opened, Gate gate, int number) throws Exception {
        Action.locked(lock, () -> {
            while (!gate.isOpen(number)) {
                opened.await();
            }
        });
    }

    private static boolean isOpen(Lock lock, Gate gate, int number) {
        lock.lock();
        try {
            return gate.isOpen(number);
        } finally {
            lock.unlock();
        }
    }
}
