package org.gridspace.benchmarks.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import net.jini.core.event.EventRegistration;
import net.jini.core.event.RemoteEventListener;
import net.jini.core.lease.Lease;
import net.jini.core.transaction.Transaction;
import net.jini.core.transaction.TransactionFactory;
import net.jini.core.transaction.server.TransactionManager;
import net.jini.space.JavaSpace;
import net.jini.space.JavaSpace05;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.SpaceOperation;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.client.SpaceClient;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridLock;
import org.jspecify.annotations.Nullable;

/**
 * Repeats one {@link SpaceOperation} as often as the setting {@code times} specifies. The calls are spread over several
 * threads that each use their own entries. On a busy machine, a single thread would spend most of its time waiting to
 * be scheduled. The parent process measures the CPU time.
 */
final class OperationWorkload implements Workload {
    private static final int THREADS = 8;
    private static final int WINDOW = 200;
    private static final int BATCH = 100;
    private static final long TIMEOUT_MILLIS = TimeUnit.SECONDS.toMillis(60);
    private static final long TRANSACTION_MILLIS = TimeUnit.MINUTES.toMillis(5);

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private @Nullable Grid grid;

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        SpaceOperation operation = SpaceOperation.values()[request.getInt("operation")];
        int times = request.getInt("times") / THREADS;
        JavaSpace05 space = server.space();
        SpaceClient client = server.client();
        TransactionManager manager = server.transactions();
        Grid joined = grid(server);
        List<Future<?>> all = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            String key = i + "-";
            String next = (i ^ 1) + "-";
            boolean writesFirst = i % 2 == 0;
            all.add(threads.submit(() -> {
                switch (operation) {
                    case WRITE -> write(space, key, times);
                    case READ -> read(space, key, times);
                    case MISS -> miss(space, key, times);
                    case TAKE -> take(space, key, times);
                    case ASYNCHRONOUS -> asynchronous(client, key, times);
                    case BATCH -> batch(space, key, times);
                    case HAND_OFF -> handOff(space, key, next, writesFirst, times);
                    case EVENT -> event(space, key, times);
                    case TRANSACTION -> transaction(space, manager, key, times);
                    case LOCK -> lock(joined.lock(key), times);
                }
                return null;
            }));
        }
        for (Future<?> one : all) {
            one.get();
        }
        return Map.of();
    }

    private Grid grid(ServerEndpoint server) {
        if (grid == null) {
            grid = Grid.connect(server.address().toString());
        }
        return grid;
    }

    private static void write(JavaSpace05 space, String key, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            space.write(PayloadEntry.numbered(key, i), null, Lease.FOREVER);
        }
    }

    private static void read(JavaSpace05 space, String key, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            require(space.read(PayloadEntry.template(key, i), null, JavaSpace.NO_WAIT));
        }
    }

    private static void miss(JavaSpace05 space, String key, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            if (space.take(PayloadEntry.template("nobody's-" + key, i), null, JavaSpace.NO_WAIT) != null) {
                throw new IllegalStateException("took an entry that was never written");
            }
        }
    }

    private static void take(JavaSpace05 space, String key, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            require(space.take(PayloadEntry.template(key, i), null, JavaSpace.NO_WAIT));
        }
    }

    private static void require(@Nullable Entry found) {
        if (found == null) {
            throw new IllegalStateException("an entry that was written is missing from the space");
        }
    }

    private static void asynchronous(SpaceClient client, String key, int times) throws Exception {
        var window = new PipelinedWorkload.InFlightWindow(WINDOW);
        PayloadEntry entry = PayloadEntry.numbered(key, 0);
        PayloadEntry template = PayloadEntry.template(key, 0);
        for (int i = 0; i < times; i++) {
            window.enter(client.write(entry, Lease.FOREVER));
            window.enterMatch(client.take(template, JavaSpace.NO_WAIT).future());
        }
        window.drain();
    }

    private static void batch(JavaSpace05 space, String key, int times) throws Exception {
        List<Entry> entries = Collections.nCopies(BATCH, PayloadEntry.numbered(key, 0));
        List<Long> leases = Collections.nCopies(BATCH, Lease.FOREVER);
        List<Entry> templates = List.of(PayloadEntry.template(key, 0));
        for (int i = 0; i < times; i += BATCH) {
            space.write(entries, null, leases);
            int left = BATCH;
            while (left > 0) {
                Collection<?> taken = space.take(templates, null, TIMEOUT_MILLIS, left);
                left -= taken.size();
            }
        }
    }

    /** Passes an entry back and forth with a partner thread. One of the two threads is always blocked in a take. */
    private static void handOff(JavaSpace05 space, String me, String next, boolean writesFirst, int times)
            throws Exception {
        byte[] payload = PayloadEntry.payload(1);
        for (int i = 0; i < times; i++) {
            if (writesFirst) {
                space.write(new HandOffEntry(next, 0L, payload), null, Lease.FOREVER);
            }
            require(space.take(new HandOffEntry(me, null, null), null, TIMEOUT_MILLIS));
            if (!writesFirst) {
                space.write(new HandOffEntry(next, 0L, payload), null, Lease.FOREVER);
            }
        }
    }

    private static void event(JavaSpace05 space, String key, int times) throws Exception {
        var received = new Semaphore(0);
        RemoteEventListener listener = event -> received.release();
        PayloadEntry template = PayloadEntry.template(key, 0);
        EventRegistration registration = space.notify(template, null, listener, Lease.FOREVER, null);
        for (int i = 0; i < times; i++) {
            space.write(PayloadEntry.numbered(key, 0), null, Lease.FOREVER);
            require(space.take(template, null, JavaSpace.NO_WAIT));
        }
        if (!received.tryAcquire(times, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("timed out waiting for events");
        }
        registration.getLease().cancel();
    }

    private static void transaction(JavaSpace05 space, TransactionManager manager, String key, int times)
            throws Exception {
        PayloadEntry entry = PayloadEntry.numbered(key, 0);
        PayloadEntry template = PayloadEntry.template(key, 0);
        space.write(entry, null, Lease.FOREVER);
        for (int i = 0; i < times; i++) {
            Transaction transaction = TransactionFactory.create(manager, TRANSACTION_MILLIS).transaction;
            require(space.take(template, transaction, TIMEOUT_MILLIS));
            space.write(entry, transaction, Lease.FOREVER);
            transaction.commit();
        }
        require(space.take(template, null, TIMEOUT_MILLIS));
    }

    private static void lock(GridLock lock, int times) {
        for (int i = 0; i < times; i++) {
            lock.lock();
            lock.unlock();
        }
    }
}
