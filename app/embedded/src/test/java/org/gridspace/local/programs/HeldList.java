package org.gridspace.local.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import org.gridspace.task.GridRunnable;
import org.gridspace.task.SharedObject;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridReadWriteLock;

/** Changes a list of a shared object after other releases have happened since the list was read from its field. */
public final class HeldList implements Function<ExecutorService, String> {
    private static final int RELEASES = 20;

    private static final class Box extends SharedObject {
        private static final long serialVersionUID = 1L;

        private final GridReadWriteLock lock = new GridReadWriteLock();
        private final GridAtomicLong ticket = new GridAtomicLong();
        private final List<Long> tickets = new ArrayList<>();
        private long calls;

        synchronized void count() {
            calls++;
        }

        synchronized void addInMonitor() {
            List<Long> held = tickets;
            for (int i = 0; i < RELEASES; i++) {
                ticket.incrementAndGet();
            }
            held.add(ticket.incrementAndGet());
        }

        void addUnderLock() {
            lock.writeLock().lock();
            try {
                List<Long> held = tickets;
                for (int i = 0; i < RELEASES; i++) {
                    count();
                }
                held.add(calls);
            } finally {
                lock.writeLock().unlock();
            }
        }

        synchronized String describe() {
            return tickets.toString();
        }
    }

    @Override
    public String apply(ExecutorService pool) {
        var box = new Box();
        try {
            pool.submit((GridRunnable) () -> box.addInMonitor()).get();
            pool.submit((GridRunnable) () -> box.addUnderLock()).get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return box.describe();
    }
}
