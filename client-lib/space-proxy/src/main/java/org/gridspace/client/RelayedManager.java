package org.gridspace.client;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.rmi.RemoteException;
import net.jini.core.transaction.CannotJoinException;
import net.jini.core.transaction.UnknownTransactionException;
import net.jini.core.transaction.server.CrashCountException;
import net.jini.core.transaction.server.TransactionManager;
import net.jini.core.transaction.server.TransactionParticipant;
import org.gridspace.annotation.Internal;

/**
 * Stands in for an external transaction manager when a space does not have the classes of that manager's proxy. A
 * client that has these classes forwards the space's calls to the real manager. Only {@code join} and {@code getState}
 * are supported. Immutable.
 */
@Internal
public final class RelayedManager implements TransactionManager, Serializable {
    private static final long serialVersionUID = 1L;
    private static final String IDENTITY = "[0-9a-f]{64}";

    /** Identifies the manager with 64 hexadecimal digits, regardless of which client forwards the calls. */
    private final String identity;
    /** The stub of the relay in the client's process. */
    private final TransactionManager relay;

    RelayedManager(String identity, TransactionManager relay) {
        this.identity = identity;
        this.relay = relay;
    }

    /** Returns the identity of the manager, which is the same regardless of which client forwards the calls. */
    public String identity() {
        return identity;
    }

    @Override
    public void join(long id, TransactionParticipant participant, long crashCount)
            throws UnknownTransactionException, CannotJoinException, CrashCountException, RemoteException {
        relay.join(id, participant, crashCount);
    }

    @Override
    public int getState(long id) throws UnknownTransactionException, RemoteException {
        return relay.getState(id);
    }

    @Override
    public Created create(long lease) {
        throw notForwarded();
    }

    @Override
    public void commit(long id) {
        throw notForwarded();
    }

    @Override
    public void commit(long id, long waitFor) {
        throw notForwarded();
    }

    @Override
    public void abort(long id) {
        throw notForwarded();
    }

    @Override
    public void abort(long id, long waitFor) {
        throw notForwarded();
    }

    private static UnsupportedOperationException notForwarded() {
        return new UnsupportedOperationException(
                "this proxy forwards a space's calls to a transaction manager, and supports only join and getState");
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        if (identity == null || !identity.matches(IDENTITY) || relay == null) {
            throw new InvalidObjectException(
                    "cannot deserialize the proxy of a transaction manager: its identity or its forwarding address is missing or invalid");
        }
    }
}
