package org.gridspace.spring;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Describes the connection of a data source that Spring has bound to the calling thread. This class manages no transaction; it extends
 * a manager because only those can ask whether a connection has one. Thread-safe.
 */
@SuppressWarnings("serial") // never serialized
final class BoundConnection extends DataSourceTransactionManager {
    private static final boolean HAS_HIBERNATE =
            isPresent("org.hibernate.Session") && isPresent("org.springframework.orm.jpa.EntityManagerHolder");

    BoundConnection(DataSource source) {
        super(source);
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, BoundConnection.class.getClassLoader());
    }

    /** Returns the data source without any {@code TransactionAwareDataSourceProxy}. */
    DataSource source() {
        return obtainDataSource();
    }

    @Nullable
    ConnectionHolder holder() {
        return (ConnectionHolder) TransactionSynchronizationManager.getResource(source());
    }

    /**
     * Returns whether a transaction manager has bound the connection. A {@code JdbcTemplate} also binds one, during a transaction of any
     * other resource, but nothing commits it. The managers of JPA and Hibernate bind theirs without synchronizing it.
     */
    boolean hasTransaction() {
        ConnectionHolder holder = holder();
        return holder != null && (!holder.isSynchronizedWithTransaction() || isExistingTransaction(doGetTransaction()));
    }

    /** Returns a connection that a thread without a transaction keeps for its next statement, or null. */
    @Nullable
    Connection idleConnection() throws SQLException {
        Connection connection = in(holder());
        return connection == null && HAS_HIBERNATE ? OpenSession.idleConnection(source()) : connection;
    }

    /** Returns a holder's connection, or null if it has none or has given it back. */
    static @Nullable Connection in(@Nullable ConnectionHolder holder) throws SQLException {
        ConnectionHandle handle = holder == null ? null : holder.getConnectionHandle();
        Connection connection = handle == null ? null : handle.getConnection();
        return connection == null || connection.isClosed() ? null : connection;
    }
}
