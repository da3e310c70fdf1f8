package org.gridspace.verify.client;

import java.rmi.ConnectException;
import java.rmi.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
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
import org.gridspace.client.TypedSpace;
import org.gridspace.failure.GridException;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.failure.SessionLost;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridLock;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Executes a test client's requests through the JavaSpaces API, and converts their outcomes into the results that a
 * history records. Thread-safe.
 */
final class ActionExecutor {
    private final Grid grid;
    private final RemoteSpace space;
    private final SpaceTransactions manager;
    private CompletableFuture<Void> sessionEnd = CompletableFuture.completedFuture(null);
    private int sessions;
    private final Map<Long, Transaction> transactions = new ConcurrentHashMap<>();
    /** For each lock name, the space proxy that is guarded by the granted fencing token. */
    private final Map<String, RemoteSpace> guarded = new ConcurrentHashMap<>();

    ActionExecutor(Grid grid) {
        this.grid = grid;
        this.space = (RemoteSpace) grid.space();
        this.manager = new SpaceTransactions(space.address());
    }

    /**
     * Returns the number of sessions that this process's client has had. The client opens a new session when it loses
     * one.
     */
    synchronized int sessions() throws RemoteException {
        if (sessionEnd.isDone()) {
            sessionEnd = space.client().sessionEnd();
            sessions++;
        }
        return sessions;
    }

    /**
     * Waits up to a second for the session to end, because a failed call returns slightly before the end of the session
     * is published.
     */
    private void awaitSessionEnd() {
        CompletableFuture<Void> end;
        synchronized (this) {
            end = sessionEnd;
        }
        end.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
    }

    TypedSpace typed() {
        return TypedSpace.of(space);
    }

    /** Executes an action and returns its result. */
    OperationResult perform(RecordedRequest action) {
        return perform(() -> call(action));
    }

    /** Makes a call and returns its result. Exceptions are classified according to their documented meaning. */
    @SuppressWarnings("checkstyle:IllegalCatch") // Callable declares Exception
    OperationResult perform(Callable<OperationResult> call) {
        try {
            return call.call();
        } catch (RemoteException e) {
            if (e instanceof RequestRefused || e.getCause() instanceof RequestRefused) {
                return notDone(e);
            }
            awaitSessionEnd();
            return e instanceof ConnectException ? notDone(e) : new OperationResult.Unknown(e.toString());
        } catch (TransactionException | LeaseDeniedException | LeaseExpired e) {
            return notDone(e);
        } catch (GridException e) { // Thrown by locks and claims.
            if (e instanceof SessionLost) {
                awaitSessionEnd();
            }
            return e.happened() == GridException.Happened.NO ? notDone(e) : new OperationResult.Unknown(e.toString());
        } catch (Exception e) {
            throw new IllegalStateException("the client library threw an unexpected exception", e);
        }
    }

    private static OperationResult notDone(Exception reason) {
        return new OperationResult.NotDone(reason.toString());
    }

    private OperationResult call(RecordedRequest action)
            throws RemoteException, TransactionException, LeaseDeniedException {
        if (action instanceof RecordedRequest.Write write) {
            return write(space, write.items(), transactions.get(write.transaction()));
        } else if (action instanceof RecordedRequest.Match match) {
            return match(match, transactions.get(match.transaction()));
        } else if (action instanceof RecordedRequest.Begin begin) {
            transactions.put(begin.transaction(), TransactionFactory.create(manager, begin.leaseMillis()).transaction);
        } else if (action instanceof RecordedRequest.Commit commit) {
            removeTransaction(commit).commit();
        } else if (action instanceof RecordedRequest.Abort abort) {
            removeTransaction(abort).abort();
        } else if (action instanceof RecordedRequest.Lock lock) {
            return lock(grid.lock(lock.name()));
        } else if (action instanceof RecordedRequest.Guarded write) {
            return write(guardedBy(write.name()), List.of(write.item()), null);
        } else {
            throw new IllegalArgumentException("unsupported action: " + action);
        }
        return new OperationResult.Done();
    }

    private static OperationResult write(RemoteSpace to, List<RecordedEntry> items, @Nullable Transaction transaction)
            throws RemoteException, TransactionException {
        for (RecordedEntry item : items) {
            to.write(TestEntry.of(item.key(), item.id()), transaction, Lease.FOREVER);
        }
        return new OperationResult.Done();
    }

    private OperationResult match(RecordedRequest.Match match, @Nullable Transaction transaction)
            throws RemoteException, TransactionException {
        TestEntry template = TestEntry.template(match.keys().get(0));
        try {
            TestEntry found = (TestEntry)
                    (match.takes()
                            ? space.take(template, transaction, match.timeoutMillis())
                            : space.read(template, transaction, match.timeoutMillis()));
            return found == null ? new OperationResult.Nothing() : new OperationResult.Found(List.of(found.id));
        } catch (net.jini.core.entry.UnusableEntryException | InterruptedException e) {
            throw new IllegalStateException("cannot read an entry that the test wrote", e);
        }
    }

    private Transaction removeTransaction(RecordedRequest action) {
        Transaction transaction = transactions.remove(action.transaction());
        if (transaction == null) {
            throw new IllegalStateException(action + ": the transaction was never started");
        }
        return transaction;
    }

    private OperationResult lock(GridLock lock) {
        lock.lock();
        guarded.put(lock.name(), (RemoteSpace) lock.guard(space));
        return new OperationResult.Granted(lock.token());
    }

    private RemoteSpace guardedBy(String lock) {
        RemoteSpace under = guarded.get(lock);
        if (under == null) {
            throw new IllegalStateException("lock " + lock + " was never acquired");
        }
        return under;
    }
}
