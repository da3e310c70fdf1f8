package org.gridspace.verify.processes;

import java.io.IOException;
import java.rmi.ConnectException;
import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import net.jini.core.entry.UnusableEntryException;
import net.jini.core.lease.Lease;
import net.jini.core.transaction.TransactionException;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.session.SpaceRoutes;
import org.gridspace.verify.client.CustomLeaseEnvironment;
import org.gridspace.verify.client.TestEntry;

/**
 * A test client in the verifying process. It uses one space before, during and after an outage, and records which
 * entries were written and taken.
 */
final class OutageSpaceClient {
    static final String SURVIVING_CLIENT = "a client that survived the outage";
    static final String LATER_CLIENT = "a client that connected after the outage";
    private static final int POLL_MILLIS = 250;
    private static final int CONCURRENT_POLLS = 20;
    private static final int TIMEOUT_SECONDS = 120;

    private final SpaceAddress address;
    private final RemoteSpace space;
    private volatile EntryLedger ledger = new EntryLedger();

    OutageSpaceClient(SpaceAddress address, long leaseMillis) {
        this.address = address;
        this.space = new RemoteSpace(address);
        SpaceRoutes.registerSimulated(address.spaceId(), new CustomLeaseEnvironment(leaseMillis));
    }

    String name() {
        return address.name();
    }

    EntryLedger ledger() {
        return ledger;
    }

    /**
     * Writes {@code count} entries, numbered from {@code first}. From then on, taking an earlier entry is a violation.
     */
    void fill(long first, int count) throws IOException {
        List<TestEntry> things = new ArrayList<>();
        for (long number = first; number < first + count; number++) {
            var thing = new TestEntry();
            thing.id = number;
            things.add(thing);
        }
        try {
            space.write(things, null, Collections.nCopies(count, Lease.FOREVER));
        } catch (TransactionException e) {
            throw new IllegalStateException("unexpected transaction error in a write without a transaction", e);
        }
        var fresh = new EntryLedger();
        things.forEach(thing -> fresh.written(thing.id));
        ledger = fresh;
    }

    /**
     * Starts threads that take entries, and returns one future per thread that completes when its last call has
     * returned.
     *
     * @param count the number of threads. A single thread takes one entry; several threads continue until
     *     {@code shouldStop} returns true, no entry is left or the space is down
     * @param beginNanos the {@link System#nanoTime} at which the threads start to take
     * @param returned called when the first take returns
     */
    List<CompletableFuture<Void>> take(
            int count, long beginNanos, Executor threads, Runnable returned, BooleanSupplier shouldStop) {
        var isFirst = new AtomicBoolean(true);
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(CompletableFuture.runAsync(
                    () -> {
                        LockSupport.parkNanos(beginNanos - System.nanoTime());
                        boolean more = true;
                        while (more) {
                            more = takeOne() && count > 1 && !shouldStop.getAsBoolean();
                            if (isFirst.getAndSet(false)) {
                                returned.run();
                            }
                        }
                    },
                    threads));
        }
        return all;
    }

    private boolean takeOne() {
        try {
            TestEntry taken = (TestEntry) space.take(new TestEntry(), null, 0);
            if (taken != null) {
                ledger.delivered(taken.id, SURVIVING_CLIENT);
            }
            return taken != null;
        } catch (RemoteException e) { // Even if the space executed the take, no client received the entry.
            return false;
        } catch (UnusableEntryException | TransactionException | InterruptedException e) {
            throw new IllegalStateException("cannot take an entry that the test wrote", e);
        }
    }

    /** Connects with retries, because a space that has just restarted on a busy machine may drop a connection. */
    private SpaceClient connect() throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (true) {
            try {
                return SpaceClient.connect(address);
            } catch (ConnectException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
            }
        }
    }

    /**
     * Takes all available entries for at least the given time, and then until every entry has been received or a
     * timeout expires.
     */
    void sweep(long minMillis) {
        long began = System.nanoTime();
        try (SpaceClient other = connect()) {
            for (long passed = 0;
                    passed < minMillis
                            || ledger.hasUndelivered()
                                    && passed < minMillis + TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS);
                    passed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began)) {
                List<CompletableFuture<Optional<TestEntry>>> some = new ArrayList<>();
                for (int i = 0; i < CONCURRENT_POLLS; i++) {
                    some.add(other.take(new TestEntry(), POLL_MILLIS).future());
                }
                for (CompletableFuture<Optional<TestEntry>> one : some) {
                    one.get(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                            .ifPresent(thing -> ledger.delivered(thing.id, LATER_CLIENT));
                }
            }
        } catch (IOException | InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException("space " + name() + " was restarted but does not serve requests: " + e, e);
        }
    }
}
