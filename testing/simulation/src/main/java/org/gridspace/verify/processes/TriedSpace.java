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
import org.gridspace.client.session.Routes;
import org.gridspace.verify.client.LeasedMachine;
import org.gridspace.verify.client.Thing;

/** A space that has an outage, what was written there, and a client in this process that lives through it. */
final class TriedSpace {
    static final String TAKER = "a client that lives";
    static final String FINDER = "a client that came later";
    private static final int LOOK_MILLIS = 250;
    private static final int LOOKS_TOGETHER = 20;
    private static final int PATIENCE_SECONDS = 120;

    private final SpaceAddress address;
    private final RemoteSpace space;
    private volatile Ledger ledger = new Ledger();

    TriedSpace(SpaceAddress address, long leaseMillis) {
        this.address = address;
        this.space = new RemoteSpace(address);
        Routes.simulate(address.spaceId(), new LeasedMachine(leaseMillis));
    }

    String name() {
        return address.name();
    }

    Ledger ledger() {
        return ledger;
    }

    /** Writes so many entries, the first one with this number; nobody may meet an earlier one from then on. */
    void fill(long first, int count) throws IOException {
        List<Thing> things = new ArrayList<>();
        for (long number = first; number < first + count; number++) {
            var thing = new Thing();
            thing.id = number;
            things.add(thing);
        }
        try {
            space.write(things, null, Collections.nCopies(count, Lease.FOREVER));
        } catch (TransactionException e) {
            throw new IllegalStateException("there is none", e);
        }
        var fresh = new Ledger();
        things.forEach(thing -> fresh.written(thing.id));
        ledger = fresh;
    }

    /**
     * Has threads take entries; each is completed when its last call has returned.
     *
     * @param count how many; one alone takes a single entry, several go on until it's enough, none is left or the space has gone
     * @param beginNanos when they begin, as {@link System#nanoTime} has it
     * @param returned run when the first one has something
     */
    List<CompletableFuture<Void>> take(
            int count, long beginNanos, Executor threads, Runnable returned, BooleanSupplier enough) {
        var isFirst = new AtomicBoolean(true);
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(CompletableFuture.runAsync(
                    () -> {
                        LockSupport.parkNanos(beginNanos - System.nanoTime());
                        boolean more = true;
                        while (more) {
                            more = takeOne() && count > 1 && !enough.getAsBoolean();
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
            Thing taken = (Thing) space.take(new Thing(), null, 0);
            if (taken != null) {
                ledger.given(taken.id, TAKER);
            }
            return taken != null;
        } catch (RemoteException e) { // whatever it took, nobody has it
            return false;
        } catch (UnusableEntryException | TransactionException | InterruptedException e) {
            throw new IllegalStateException("an entry of our own that can't be taken", e);
        }
    }

    /** A space that has only just come back, on a machine that is busy with that, may drop a connection. */
    private SpaceClient connect() throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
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

    /** Takes what is to be had for so long at least, and until somebody has every entry, if that comes to pass. */
    void sweep(long leastMillis) {
        long began = System.nanoTime();
        try (SpaceClient other = connect()) {
            for (long passed = 0;
                    passed < leastMillis
                            || ledger.misses() && passed < leastMillis + TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS);
                    passed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began)) {
                List<CompletableFuture<Optional<Thing>>> some = new ArrayList<>();
                for (int i = 0; i < LOOKS_TOGETHER; i++) {
                    some.add(other.take(new Thing(), LOOK_MILLIS).future());
                }
                for (CompletableFuture<Optional<Thing>> one : some) {
                    one.get(PATIENCE_SECONDS, TimeUnit.SECONDS).ifPresent(thing -> ledger.given(thing.id, FINDER));
                }
            }
        } catch (IOException | InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException(name() + " is back and doesn't serve: " + e, e);
        }
    }
}
