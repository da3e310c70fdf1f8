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

/**
 * What a space gets instead of a transaction manager whose classes only its clients have: one of them passes on what the space asks it.
 * Of no use but for joining and asking. Immutable.
 */
public final class RelayedManager implements TransactionManager, Serializable {
    private static final long serialVersionUID = 1L;
    private static final String IDENTITY = "[0-9a-f]{64}";

    /** 64 hexadecimal digits: the same for one manager, whichever client passes on. */
    private final String identity;
    /** In the client's process. */
    private final TransactionManager relay;

    RelayedManager(String identity, TransactionManager relay) {
        this.identity = identity;
        this.relay = relay;
    }

    /** Which manager it is, whichever client passes on. */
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
        throw notPassedOn();
    }

    @Override
    public void commit(long id) {
        throw notPassedOn();
    }

    @Override
    public void commit(long id, long waitFor) {
        throw notPassedOn();
    }

    @Override
    public void abort(long id) {
        throw notPassedOn();
    }

    @Override
    public void abort(long id, long waitFor) {
        throw notPassedOn();
    }

    private static UnsupportedOperationException notPassedOn() {
        return new UnsupportedOperationException("only what a participant asks is passed on to this manager");
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        if (identity == null || !identity.matches(IDENTITY) || relay == null) {
            throw new InvalidObjectException("a relayed manager without an identity or a relay");
        }
    }
}
