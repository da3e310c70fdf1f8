package org.gridspace.client;

import java.io.IOException;
import java.rmi.ConnectException;
import java.rmi.RemoteException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import net.jini.core.lease.UnknownLeaseException;
import net.jini.core.transaction.TransactionException;
import net.jini.core.transaction.UnknownTransactionException;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.failure.GridException;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.keys.Identity;

/**
 * Waits for asynchronous requests and converts their failures to the checked exceptions that Jini's interfaces declare.
 */
final class BlockingCalls {
    private static final String NESTED = "; nested exception is: ";

    private BlockingCalls() {}

    /** Returns an exception's message without the text of its cause, which {@link RemoteException} appends. */
    static String text(Throwable problem) {
        String message = String.valueOf(problem.getMessage());
        int nested = problem instanceof RemoteException ? message.indexOf(NESTED) : -1;
        return nested < 0 ? message : message.substring(0, nested);
    }

    /** Returns an identity's shared client for a space. */
    static SpaceClient shared(SpaceAddress address, Identity identity) throws RemoteException {
        try {
            return SpaceClients.shared(address, identity);
        } catch (RemoteException e) {
            throw e;
        } catch (IOException e) {
            throw new ConnectException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Waits for the result, ignoring interrupts. The interrupt status is restored afterwards. */
    static <T> T await(CompletableFuture<T> future) throws RemoteException {
        try {
            readUntilDone(future);
            return future.join();
        } catch (CompletionException e) {
            throw toRemoteException(e.getCause() == null ? e : e.getCause());
        }
    }

    /** Waits for the result of a lease operation. */
    static <T> T awaitLease(CompletableFuture<T> future) throws UnknownLeaseException, RemoteException {
        try {
            readUntilDone(future);
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UnknownLeaseException || e.getCause() instanceof HoldLost) {
                throw new UnknownLeaseException(e.getCause().getMessage());
            }
            throw toRemoteException(e.getCause() == null ? e : e.getCause());
        }
    }

    /** Waits for the result of an operation on a transaction itself, such as join, commit or abort. */
    static <T> T awaitTransaction(CompletableFuture<T> future) throws TransactionException, RemoteException {
        try {
            readUntilDone(future);
            return future.join();
        } catch (CompletionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof HoldLost) {
                throw new UnknownTransactionException(cause.getMessage());
            } else if (cause instanceof TransactionException ended) {
                ended.setStackTrace(Thread.currentThread().getStackTrace());
                throw ended;
            }
            throw toRemoteException(cause);
        }
    }

    /** Waits for the result of an operation that may run under a transaction. */
    static <T> T awaitUnderTransaction(CompletableFuture<T> future) throws TransactionException, RemoteException {
        try {
            readUntilDone(future);
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof HoldLost) {
                throw new UnknownTransactionException(e.getCause().getMessage());
            }
            throw toRemoteException(e.getCause() == null ? e : e.getCause());
        }
    }

    /**
     * Waits for a read or take that may run under a transaction, for methods that cannot throw
     * {@code InterruptedException}. An interrupt that leaves nothing to return causes a {@code RemoteException}.
     */
    static <T> Optional<T> awaitUnderTransaction(PendingMatch<T> match) throws TransactionException, RemoteException {
        try {
            return awaitMatch(match);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RemoteException("interrupted while waiting; nothing was taken", e);
        }
    }

    /**
     * Waits for a read or take that may run under a transaction. An interrupt withdraws the request. If an entry was
     * found anyway, it is returned with the interrupt status set.
     */
    static <T> Optional<T> awaitMatch(PendingMatch<T> match)
            throws InterruptedException, TransactionException, RemoteException {
        try {
            return await(match);
        } catch (RemoteException e) {
            if (e.getCause() instanceof HoldLost lost) {
                throw new UnknownTransactionException(lost.getMessage());
            }
            throw e;
        }
    }

    /**
     * Waits for a read or take. An interrupt withdraws the request. If an entry was found anyway, it is returned with
     * the interrupt status set.
     */
    static <T> Optional<T> await(PendingMatch<T> match) throws InterruptedException, RemoteException {
        try {
            if (match.future() instanceof ReplyFuture<?> answer) {
                answer.await();
            }
            return match.future().get();
        } catch (ExecutionException e) {
            throw toRemoteException(e.getCause() == null ? e : e.getCause());
        } catch (InterruptedException e) {
            Optional<T> outcome;
            try {
                outcome = await(match.withdraw());
            } finally {
                Thread.currentThread().interrupt();
            }
            if (outcome.isEmpty()) {
                Thread.interrupted();
                throw e;
            }
            return outcome;
        }
    }

    /** Waits for the reply, reading the connection on this thread if no other thread is reading it. */
    private static void readUntilDone(CompletableFuture<?> future) {
        if (future instanceof ReplyFuture<?> answer) {
            answer.awaitUninterruptibly();
        }
    }

    /**
     * Wraps a failure in the exception type that Jini's interfaces declare, with the caller's stack trace.
     *
     * @throws LeaseExpired if the failure is a {@code LeaseExpired}
     */
    private static RemoteException toRemoteException(Throwable problem) {
        SpaceClients.awaitExit();
        if (problem instanceof LeaseExpired lost) {
            throw new LeaseExpired(String.valueOf(lost.getMessage()), lost);
        }
        if (problem instanceof ConnectException connect) {
            return new ConnectException(connect.getMessage(), connect);
        } else if (problem instanceof RemoteException || problem instanceof GridException) {
            return new RemoteException(problem.getMessage(), problem);
        }
        return new RemoteException("cannot process the reply from the space", problem);
    }
}
