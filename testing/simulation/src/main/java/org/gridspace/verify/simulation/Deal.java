package org.gridspace.verify.simulation;

import java.time.Duration;
import net.jini.core.transaction.server.ServerTransaction;
import net.jini.core.transaction.server.TransactionManager;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceTransactions;
import org.gridspace.client.TypedTransaction;

/** A transaction that a client has begun, by one of the client library's ways. */
interface Deal {
    /** The space under it. */
    Face face();

    /** Makes it permanent. */
    void commit() throws Exception;

    /** Undoes it; whether that was waited for. */
    boolean abort() throws Exception;

    /** One of the client's session. */
    static Deal typed(RemoteSpace space, SimulatedMachine machine, long leaseMillis) {
        TypedTransaction transaction = space.typed().begin(Duration.ofMillis(leaseMillis));
        return new Deal() {
            @Override
            public Face face() {
                return new TypedFace(transaction.space(), machine, false);
            }

            @Override
            public void commit() {
                transaction.commit();
            }

            @Override
            public boolean abort() {
                transaction.close();
                return false;
            }
        };
    }

    /** One of the space's transaction manager, who doesn't wait for its beginning. */
    static Deal standard(RemoteSpace space, long leaseMillis) throws Exception {
        var manager = new SpaceTransactions(space.address());
        TransactionManager.Created created = manager.create(leaseMillis);
        return new Deal() {
            @Override
            public Face face() {
                return new StandardFace(space, new ServerTransaction(manager, created.id));
            }

            @Override
            public void commit() throws Exception {
                manager.commit(created.id);
            }

            @Override
            public boolean abort() throws Exception {
                manager.abort(created.id);
                return true;
            }
        };
    }
}
