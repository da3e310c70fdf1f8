package org.gridspace.client;

import java.rmi.MarshalException;
import java.rmi.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import net.jini.core.transaction.server.ServerTransaction;
import net.jini.core.transaction.server.TransactionParticipant;
import org.gridspace.client.session.Session;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Sends a client's requests that begin, enlist, join and end transactions. A space assigns its own number to each
 * transaction of an external transaction manager. This class caches that number for as long as the program refers to
 * the transaction. Thread-safe.
 */
final class TransactionCalls {
    private final SpaceClient client;
    private final Map<ServerTransaction, CompletableFuture<Long>> enlisted = new WeakHashMap<>();
    private final Map<Long, CompletableFuture<Void>> beginning = new ConcurrentHashMap<>();

    TransactionCalls(SpaceClient client) {
        this.client = client;
    }

    /** Returns a random transaction number that cannot be guessed and is practically unique. */
    private long number() {
        long number;
        do {
            number = client.environment().secureRandomLong() & Long.MAX_VALUE;
        } while (number < SpaceTransactions.FIRST_NUMBER);
        return number;
    }

    /**
     * Begins a transaction of the space's own manager without waiting for the reply. This is safe because later
     * requests in the session are processed after it.
     */
    long begin(long leaseMillis) {
        long number = number();
        var begun = SimpleCall.withoutResult(Reply.Begun.class);
        beginning.put(number, begun.future());
        begun.future().whenComplete((done, problem) -> beginning.remove(number));
        begun.send(client.session(), 0, sequence -> new Request.Begin(sequence, number, leaseMillis));
        return number;
    }

    /**
     * Waits until the space knows the transaction, if this client has just begun it. A failure is reported only when
     * the transaction is used.
     */
    void awaitBegun(long number) {
        CompletableFuture<Void> begun = beginning.get(number);
        if (begun != null) {
            client.environment().await(begun, Long.MAX_VALUE);
        }
    }

    /** Waits until the space knows every transaction that this client has begun. */
    void awaitAllBegun() {
        List.copyOf(beginning.keySet()).forEach(this::awaitBegun);
    }

    /** Begins a transaction that is aborted if the session ends, and returns its number. */
    CompletableFuture<Long> beginInSession(long leaseMillis) {
        return new SimpleCall<>(Reply.Begun.class, (Reply.Begun begun, long sent) -> begun.transaction())
                .send(client.session(), 0, sequence -> new Request.Begin(sequence, 0, leaseMillis));
    }

    /** Commits or aborts a transaction from {@link #beginInSession}. */
    CompletableFuture<Void> end(long transaction, boolean commit) {
        return commit
                ? SimpleCall.withoutResult(Reply.Committed.class)
                        .send(client.session(), 0, sequence -> new Request.Commit(sequence, transaction, List.of()))
                : SimpleCall.withoutResult(Reply.Done.class)
                        .send(client.session(), 0, sequence -> new Request.Abort(sequence, transaction));
    }

    /** Returns the space's number for a transaction of an external manager. Fails as described in {@link RefusalTranslator}. */
    CompletableFuture<Long> enlist(ServerTransaction transaction) throws RemoteException {
        CompletableFuture<Long> call;
        synchronized (enlisted) {
            CompletableFuture<Long> known = enlisted.get(transaction);
            if (known != null && !known.isCompletedExceptionally()) {
                return known;
            }
            call = new CompletableFuture<>();
            enlisted.put(transaction, call);
        }
        long id = transaction.id;
        boolean sent = false;
        try {
            byte[] manager = TransactionRelayRegistry.serializeForSpace(transaction.mgr, client);
            new SimpleCall<>(Reply.Enlisted.class, (Reply.Enlisted reply, long at) -> reply.transaction())
                    .send(client.session(), 0, sequence -> new Request.Enlist(sequence, number(), id, manager))
                    .whenComplete((number, problem) -> {
                        if (problem == null) {
                            call.complete(number);
                        } else {
                            call.completeExceptionally(problem);
                        }
                    });
            sent = true;
        } finally {
            if (!sent) {
                call.completeExceptionally(new MarshalException("cannot send the transaction manager to the space"));
            }
        }
        return call;
    }

    /** Adds an external participant to a transaction of the space's own manager. */
    CompletableFuture<Void> join(long number, TransactionParticipant participant, long crashCount)
            throws RemoteException {
        byte[] bytes = TransactionRelayRegistry.serializeForSpace(participant, client);
        return SimpleCall.withoutResult(Reply.Done.class)
                .send(client.session(), 0, sequence -> new Request.Join(sequence, number, crashCount, bytes));
    }

    /** Returns the state of a transaction of the space's own manager. */
    CompletableFuture<Reply.StateIs> state(long number) {
        return new SimpleCall<>(Reply.StateIs.class, (Reply.StateIs reply, long sent) -> reply)
                .send(client.session(), 0, sequence -> new Request.GetState(sequence, number));
    }

    /**
     * Commits or aborts a transaction of the space's own manager. The caller must immediately wait for the result using
     * {@link BlockingCalls}.
     */
    CompletableFuture<Reply.Settled> settle(long number, boolean commit, long waitMillis) {
        Session session = client.session();
        return new SimpleCall<>(Reply.Settled.class, (Reply.Settled reply, long sent) -> reply)
                .awaitedIn(session)
                .send(session, 0, sequence -> new Request.Settle(sequence, number, commit, waitMillis));
    }
}
