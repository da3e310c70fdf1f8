package org.gridspace.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Runs statements outside the application's transactions, whatever the pool's setting of auto-commit is. Thread-safe.
 *
 * @param patience the time after which a connection that does not answer is given up
 */
record OutboxDatabase(DataSource source, Duration patience) {
    /** The last step on a connection. Its failure does not hide an earlier one. */
    private interface Cleanup extends AutoCloseable {
        @Override
        void close() throws SQLException;
    }

    private interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    OutboxDatabase {
        source = new BoundConnection(source).source();
    }

    OutboxDatabase(DataSource source) {
        this(source, Duration.ofSeconds(20));
    }

    /** Commits each statement by itself, so that a paused process holds no lock on a row. */
    <T> T change(Function<JdbcTemplate, T> statements) {
        return withinPatience(connection -> change(connection, statements));
    }

    /** Waits as long as the application's own statements do, because a change that is given up can still commit. */
    <T> T changeForCaller(Function<JdbcTemplate, T> statements) {
        return connected(connection -> change(connection, statements));
    }

    /** @param connection a connection without a transaction, which its last one may have left read-only */
    static <T> T change(Connection connection, Function<JdbcTemplate, T> statements) throws SQLException {
        try (Cleanup _ = setAutoCommit(connection, true)) {
            connection.setReadOnly(false);
            return statements.apply(template(connection));
        }
    }

    /** Reads a table on the primary server. A balancer may send a query to a replica, unless its transaction has begun with a write. */
    <T> T read(String table, Function<JdbcTemplate, T> query) {
        return withinPatience(connection -> {
            try (Cleanup _ = setAutoCommit(connection, false);
                    Cleanup _ = connection::commit) {
                JdbcTemplate sql = template(connection);
                if (isMariaDb(sql)) { // other levels show uncommitted rows, or wait for them
                    sql.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
                }
                sql.update("UPDATE " + table + " SET state = state WHERE 1 = 0");
                return query.apply(sql);
            }
        });
    }

    /** Returns whether the server is MariaDB or MySQL. Each of their drivers can report the other's name. */
    static boolean isMariaDb(JdbcTemplate sql) {
        ConnectionCallback<String> product =
                connection -> connection.getMetaData().getDatabaseProductName();
        return List.of("MariaDB", "MySQL").contains(String.valueOf(sql.execute(product)));
    }

    private <T> T connected(Work<T> work) {
        try (Connection connection = connect()) {
            return work.on(connection);
        } catch (SQLException e) {
            throw new UncategorizedSQLException("using the outbox's database", null, e);
        }
    }

    private Connection connect() {
        try {
            return source.getConnection();
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("cannot reach the outbox's database", e);
        }
    }

    private <T> T withinPatience(Work<T> work) {
        return connected(connection -> {
            int earlier = connection.getNetworkTimeout();
            int millis = (int) patience.toMillis();
            connection.setNetworkTimeout(Runnable::run, earlier == 0 ? millis : Math.min(millis, earlier));
            try (Cleanup _ = () -> connection.setNetworkTimeout(Runnable::run, earlier)) {
                return work.on(connection);
            }
        });
    }

    private static Cleanup setAutoCommit(Connection connection, boolean isOn) throws SQLException {
        boolean wasOn = connection.getAutoCommit();
        connection.setAutoCommit(isOn);
        return () -> connection.setAutoCommit(wasOn);
    }

    private static JdbcTemplate template(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }
}
