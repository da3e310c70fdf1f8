package org.gridspace.spring;

import java.sql.Connection;
import java.sql.SQLException;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.Write;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.UncategorizedSQLException;

/**
 * Inserts a row for each call, and wakes the relay once that row is committed. A call joins a transaction only if its manager has
 * reported that it has begun on the outbox's connection, and not yet that it has ended. Any other call commits by itself, or throws if
 * a transaction may be open. Thread-safe.
 */
final class JdbcOutbox implements SpaceOutbox {
    private final OutboxTable table;
    private final OutboxRelay relay;
    private final ObservedTransactions transactions;
    private final BoundConnection bound;

    JdbcOutbox(OutboxTable table, OutboxRelay relay, ObservedTransactions transactions) {
        this.table = table;
        this.relay = relay;
        this.transactions = transactions;
        this.bound = new BoundConnection(table.source());
    }

    @Override
    public void write(Write write) {
        insert(SpaceClients.storeWrite(write, relay.nowMillis()));
    }

    @Override
    public void remove(Query<?> query) {
        insert(SpaceClients.storeRemoval(query));
    }

    private void insert(byte[] payload) {
        ObservedTransaction own = transactions.controlling(bound.holder());
        if (own != null && !own.isOver()) {
            table.insertInTransaction(payload);
            own.onRow(relay::wake);
        } else if (own == null && bound.hasTransaction()) {
            throw new IllegalStateException(
                    "the outbox cannot tell whether the current transaction will commit, because"
                            + " it has not seen that transaction begin. Use a transaction manager that is a bean of this"
                            + " application context");
        } else if (transactions.mayOneBeOpen()) {
            throw new IllegalStateException("the current transaction does not include the outbox's DataSource, or has"
                    + " already ended. Call the outbox in a JDBC or JPA transaction on the primary DataSource. After a"
                    + " commit or rollback, such a transaction needs the propagation REQUIRES_NEW");
        } else {
            insertAlone(own, payload);
            relay.wake();
        }
    }

    /** Prefers a connection that the thread holds, because threads that each wait for a second one can exhaust the pool. */
    private void insertAlone(@Nullable ObservedTransaction ended, byte[] payload) {
        try {
            Connection held = ended == null ? bound.idleConnection() : ended.freeConnection();
            if (held == null) {
                table.insertAlone(payload);
            } else {
                table.insertAlone(held, payload);
            }
        } catch (SQLException e) {
            throw new UncategorizedSQLException("inserting into the outbox " + table, null, e);
        }
    }
}
