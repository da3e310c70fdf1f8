package org.gridspace.local.programs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridRunnable;
import org.gridspace.task.SharedObject;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridReadWriteLock;

/** Programs that keep the list of a shared object in a variable, and add to it after another process has done so. */
public abstract class OutdatedReferences implements Function<ExecutorService, String> {
    static final class Box extends SharedObject {
        private static final long serialVersionUID = 1L;

        List<Integer> items = new ArrayList<>();
        final Lock lock = new GridReadWriteLock().writeLock();
        final GridCountDownLatch read = new GridCountDownLatch(1);
        final GridCountDownLatch changed = new GridCountDownLatch(1);

        synchronized List<Integer> items() {
            return items;
        }

        synchronized void add(int item) {
            items.add(item);
        }

        void awaitChange() throws InterruptedException {
            read.countDown();
            changed.await();
        }
    }

    abstract GridCallable<?> task(Box box);

    @Override
    public String apply(ExecutorService pool) {
        var box = new Box();
        try {
            run(pool, box);
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return box.items().toString();
    }

    void run(ExecutorService pool, Box box) throws InterruptedException, ExecutionException {
        Future<?> task = pool.submit(task(box));
        box.read.await();
        box.add(1);
        box.changed.countDown();
        task.get();
    }

    /** Adds under a lock of the grid. */
    public static class UnderALock extends OutdatedReferences {
        @Override
        GridCallable<?> task(Box box) {
            return () -> {
                List<Integer> held = box.items;
                box.awaitChange();
                box.lock.lock();
                try {
                    return held.add(2);
                } finally {
                    box.lock.unlock();
                }
            };
        }
    }

    /** Uses a list whose new contents the space sends only on request. */
    public static final class OfALargeList extends UnderALock {
        @Override
        void run(ExecutorService pool, Box box) throws InterruptedException, ExecutionException {
            box.items.addAll(Collections.nCopies(200_000, Integer.MAX_VALUE));
            super.run(pool, box);
        }
    }

    /** Adds in the object's monitor. */
    public static class InAMonitor extends OutdatedReferences {
        @Override
        GridCallable<?> task(Box box) {
            return () -> {
                List<Integer> held = box.items;
                box.awaitChange();
                synchronized (box) {
                    return held.add(2);
                }
            };
        }
    }

    /** Keeps a list that it has assigned to the field, and has never read from there. */
    public static final class AfterAssigning extends OutdatedReferences {
        @Override
        GridCallable<?> task(Box box) {
            return () -> {
                List<Integer> own = new ArrayList<>(List.of(0));
                synchronized (box) {
                    box.items = own;
                }
                box.awaitChange();
                synchronized (box) {
                    return own.add(2);
                }
            };
        }
    }

    /** Keeps the list in the master, which reads newer copies while tasks add to it. */
    public static final class AcrossSeveralChanges extends InAMonitor {
        @Override
        void run(ExecutorService pool, Box box) throws InterruptedException, ExecutionException {
            List<Integer> held = box.items;
            for (int i = 0; i < 4; i++) {
                pool.submit((GridRunnable) () -> box.add(1)).get();
                box.add(3);
            }
            synchronized (box) {
                held.add(2);
            }
        }
    }

    /** Changes the list only after the monitor in which it has read it, while no other process does. */
    public static final class FromAGetter extends OutdatedReferences {
        @Override
        GridCallable<?> task(Box box) {
            return () -> {
                box.awaitChange();
                return box.items().add(2);
            };
        }
    }

    /** Keeps the list in the master, while a task adds to it. */
    public static final class InTheMaster extends InAMonitor {
        @Override
        void run(ExecutorService pool, Box box) throws InterruptedException, ExecutionException {
            List<Integer> held = box.items;
            pool.submit((GridRunnable) () -> box.add(1)).get();
            synchronized (box) {
                held.add(2);
            }
        }
    }

    /** Reads the field again, as the manual says. */
    public static final class ReadAgain extends OutdatedReferences {
        @Override
        GridCallable<?> task(Box box) {
            return () -> {
                List<Integer> held = box.items;
                box.awaitChange();
                box.add(2);
                return held.size();
            };
        }
    }
}
