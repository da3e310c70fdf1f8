package org.gridspace.client;

import java.rmi.RemoteException;
import net.jini.core.transaction.CannotNestException;
import net.jini.core.transaction.Transaction;
import net.jini.core.transaction.TransactionException;
import net.jini.core.transaction.UnknownTransactionException;
import net.jini.core.transaction.server.NestableServerTransaction;
import net.jini.core.transaction.server.ServerTransaction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the number that identifies a Jini transaction in a space. If necessary, it first makes the space a participant
 * in the transaction. Stateless.
 */
final class TransactionEnlister {
    private TransactionEnlister() {}

    /**
     * Returns the number of a transaction in a space, making the space join the transaction first if necessary. A
     * transaction of the space's own manager needs no request. A transaction of another manager needs one request the
     * first time that a client uses it.
     *
     * @return the number, or 0 if {@code transaction} is null
     * @throws CannotNestException if the transaction is nested in another
     * @throws TransactionException if the transaction can no longer be joined, or is of a kind that the space cannot
     *     join
     * @throws RemoteException if the space or the transaction manager is unreachable
     */
    static long numberOf(@Nullable Transaction transaction, SpaceClient client)
            throws RemoteException, TransactionException {
        if (transaction == null) {
            return 0;
        }
        if (!(transaction instanceof ServerTransaction known) || known.mgr == null) {
            throw new UnknownTransactionException("a space can join only a ServerTransaction that has a manager; got "
                    + transaction.getClass().getName());
        }
        if (transaction instanceof NestableServerTransaction nested && nested.parent != null) {
            throw new CannotNestException("a space cannot join a nested transaction; use the top-level transaction");
        }
        if (known.mgr instanceof SpaceTransactions ours && ours.isOf(client.address())) {
            if (known.id < SpaceTransactions.FIRST_NUMBER) {
                throw new UnknownTransactionException("the space's transaction manager has no transaction " + known.id);
            }
            ours.awaitBegun(known.id, client);
            return known.id;
        }
        return BlockingCalls.awaitTransaction(client.transactions().enlist(known));
    }
}
