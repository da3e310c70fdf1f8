package org.gridspace.verify.client;

import java.rmi.ConnectException;
import java.rmi.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import net.jini.core.lease.Lease;
import net.jini.core.lease.LeaseDeniedException;
import net.jini.core.transaction.Transaction;
import net.jini.core.transaction.TransactionException;
import net.jini.core.transaction.TransactionFactory;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceTransactions;
import org.gridspace.failure.GridException;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridLock;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Item;
import org.gridspace.verify.history.Result;
import org.jspecify.annotations.Nullable;

/** A history's actions as calls of the standard interface, and what comes of them as its results. Thread-safe. */
final class SpaceCalls {
    private final Grid grid;
    private final RemoteSpace space;
    private final SpaceTransactions manager;
    private CompletableFuture<Void> sessionEnd = CompletableFuture.completedFuture(null);
    private int sessions;
    private final Map<Long, Transaction> transactions = new ConcurrentHashMap<>();
    /** By lock: the space under the token that was granted. */
    private final Map<String, RemoteSpace> guarded = new ConcurrentHashMap<>();

    SpaceCalls(Grid grid) {
        this.grid = grid;
        this.space = (RemoteSpace) grid.space();
        this.manager = new SpaceTransactions(space.address());
    }

    /** How many sessions the process's client has had: a lost one is followed by another. */
    synchronized int sessions() throws RemoteException {
        if (sessionEnd.isDone()) {
            sessionEnd = space.client().sessionEnd();
            sessions++;
        }
        return sessions;
    }

    /** Whoever waited for an answer hears of the end a moment before others do. */
    private void awaitSessionEnd() {
        CompletableFuture<Void> end;
        synchronized (this) {
            end = sessionEnd;
        }
        end.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
    }

    /** Does it, and says what came of it as the exceptions' documentation has it. */
    Result perform(Action action) {
        try {
            return call(action);
        } catch (RemoteException e) {
            if (e instanceof RequestRefused || e.getCause() instanceof RequestRefused) {
                return notDone(e);
            }
            awaitSessionEnd();
            return e instanceof ConnectException ? notDone(e) : new Result.Unknown(e.toString());
        } catch (TransactionException | LeaseDeniedException | LeaseExpired e) {
            return notDone(e);
        } catch (GridException e) { // a lock's
            return e.happened() == GridException.Happened.NO ? notDone(e) : new Result.Unknown(e.toString());
        }
    }

    private static Result notDone(Exception reason) {
        return new Result.NotDone(reason.toString());
    }

    private Result call(Action action) throws RemoteException, TransactionException, LeaseDeniedException {
        if (action instanceof Action.Write write) {
            return write(space, write.items(), transactions.get(write.transaction()));
        } else if (action instanceof Action.Match match) {
            return match(match, transactions.get(match.transaction()));
        } else if (action instanceof Action.Begin begin) {
            transactions.put(begin.transaction(), TransactionFactory.create(manager, begin.leaseMillis()).transaction);
        } else if (action instanceof Action.Commit commit) {
            ending(commit).commit();
        } else if (action instanceof Action.Abort abort) {
            ending(abort).abort();
        } else if (action instanceof Action.Lock lock) {
            return lock(grid.lock(lock.name()));
        } else if (action instanceof Action.Guarded write) {
            return write(guardedBy(write.name()), List.of(write.item()), null);
        } else {
            throw new IllegalArgumentException("no call for " + action);
        }
        return new Result.Done();
    }

    private static Result write(RemoteSpace to, List<Item> items, @Nullable Transaction transaction)
            throws RemoteException, TransactionException {
        for (Item item : items) {
            to.write(Thing.of(item.key(), item.id()), transaction, Lease.FOREVER);
        }
        return new Result.Done();
    }

    private Result match(Action.Match match, @Nullable Transaction transaction)
            throws RemoteException, TransactionException {
        Thing template = Thing.template(match.keys().get(0));
        try {
            Thing found = (Thing)
                    (match.takes()
                            ? space.take(template, transaction, match.timeoutMillis())
                            : space.read(template, transaction, match.timeoutMillis()));
            return found == null ? new Result.Nothing() : new Result.Found(List.of(found.id));
        } catch (net.jini.core.entry.UnusableEntryException | InterruptedException e) {
            throw new IllegalStateException("an entry of our own that can't be used", e);
        }
    }

    private Transaction ending(Action action) {
        Transaction transaction = transactions.remove(action.transaction());
        if (transaction == null) {
            throw new IllegalStateException(action + ": it was never begun");
        }
        return transaction;
    }

    private Result lock(GridLock lock) {
        lock.lock();
        guarded.put(lock.name(), (RemoteSpace) lock.guard(space));
        return new Result.Granted(lock.token());
    }

    private RemoteSpace guardedBy(String lock) {
        RemoteSpace under = guarded.get(lock);
        if (under == null) {
            throw new IllegalStateException("lock " + lock + " was never taken");
        }
        return under;
    }
}
