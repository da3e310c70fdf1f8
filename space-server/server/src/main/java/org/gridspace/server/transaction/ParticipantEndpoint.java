package org.gridspace.server.transaction;

import java.rmi.RemoteException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.jini.core.transaction.UnknownTransactionException;
import net.jini.core.transaction.server.TransactionManager;
import net.jini.core.transaction.server.TransactionParticipant;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;

/**
 * The remote object through which one external transaction manager calls the space as a participant. Each manager has
 * its own instance, so the manager argument of the calls is ignored. Thread-safe.
 */
final class ParticipantEndpoint implements TransactionParticipant {
    private static final long TIMEOUT_SECONDS = 20;

    private final String manager;
    private final CommandSubmitter port;

    ParticipantEndpoint(String manager, CommandSubmitter port) {
        this.manager = manager;
        this.port = port;
    }

    @Override
    public int prepare(TransactionManager caller, long id) throws UnknownTransactionException, RemoteException {
        return prepare(id, false);
    }

    @Override
    public int prepareAndCommit(TransactionManager caller, long id)
            throws UnknownTransactionException, RemoteException {
        return prepare(id, true);
    }

    @Override
    public void commit(TransactionManager caller, long id) throws UnknownTransactionException, RemoteException {
        outcome(new TwoPhaseCommitCommand.EndForeign(manager, id, true));
    }

    @Override
    public void abort(TransactionManager caller, long id) throws UnknownTransactionException, RemoteException {
        outcome(new TwoPhaseCommitCommand.EndForeign(manager, id, false));
    }

    private int prepare(long id, boolean commit) throws UnknownTransactionException, RemoteException {
        if (!(outcome(new TwoPhaseCommitCommand.PrepareForeign(manager, id, commit))
                instanceof CommandOutcome.Promised promised)) {
            throw new RemoteException("the space did not answer whether it can commit the transaction");
        }
        return switch (promised.vote()) {
            case PREPARED -> PREPARED;
            case NOT_CHANGED -> NOTCHANGED;
            case COMMITTED -> COMMITTED;
            case ABORTED -> ABORTED;
        };
    }

    private CommandOutcome outcome(TwoPhaseCommitCommand command) throws UnknownTransactionException, RemoteException {
        var answer = new CompletableFuture<CommandOutcome>();
        port.submit(command, answer::complete);
        try {
            CommandOutcome outcome = answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (outcome instanceof CommandOutcome.Refused refused) {
                throw new UnknownTransactionException(refused.detail());
            }
            return outcome;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RemoteException("the space is closing", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new RemoteException("the space is not responding", e);
        }
    }
}
