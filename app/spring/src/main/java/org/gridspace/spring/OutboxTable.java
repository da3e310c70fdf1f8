package org.gridspace.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.gridspace.bookkeeping.OutboxReceipt;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClients;
import org.gridspace.common.Texts;
import org.gridspace.spring.OutboxProperties.Initialization;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.ResultSetExtractor;

/**
 * Runs the SQL of the outbox. Rows are changed only by their random IDs, because a position can be committed late or be used again.
 * Thread-safe.
 */
final class OutboxTable {
    /** A position before all rows. */
    static final long NONE = Long.MIN_VALUE;

    private static final System.Logger LOG = System.getLogger(OutboxTable.class.getName());
    private static final int PAGE_ROWS = 256;
    private static final int PAGE_BYTES = 4 << 20;
    private static final int FAILURE_CHARS = 500;
    private static final String CREATE = """
            CREATE TABLE %s (
                seq BIGINT %s PRIMARY KEY,
                id VARCHAR(36) NOT NULL UNIQUE,
                state VARCHAR(10) NOT NULL,
                payload %s NOT NULL,
                failure VARCHAR(1000)
            )""";

    private static final String TEST_PREFIX = "test";

    /** The first byte of a payload tells its kind. */
    private static final byte[] REMOVAL = Arrays.copyOf(SpaceClients.storeRemoval(Query.of(OutboxReceipt.class)), 1);

    private final OutboxDatabase database;
    private final String name;
    private final String idPrefix;

    /** Selects the rows that this instance relays. */
    private final String from;

    /** @param isWritten whether the row's entry is in the space, so that only the row's deletion is left */
    @SuppressWarnings("ArrayRecordComponent") // rows are never compared
    record Row(long position, String id, boolean isWritten, byte[] payload) {}

    /** The rows from the oldest one to the newest removal. Without a removal, there are none. */
    record Span(long first, long last, long rows) {}

    /** @param isOfATest whether this instance relays only its own rows, which all others then leave alone */
    OutboxTable(OutboxDatabase database, String name, boolean isOfATest) {
        this.database = database;
        this.name = name;
        this.idPrefix = isOfATest ? TEST_PREFIX + UUID.randomUUID().toString().substring(0, 8) : "";
        this.from =
                " FROM " + name + " WHERE id " + (isOfATest ? "LIKE '" + idPrefix : "NOT LIKE '" + TEST_PREFIX) + "%'";
    }

    /** Returns the name that is the same in all instances, however they spell the table. */
    String plainName() {
        return name.substring(name.indexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    /**
     * Creates the table if it is missing and the mode allows that, and tries the relay's statements.
     *
     * @throws StartRefused if the table is missing afterwards, or the database refuses a statement
     */
    void prepare(Initialization mode) {
        try {
            createIfMissing(mode);
            tryStatements();
        } catch (CannotGetJdbcConnectionException e) {
            if (mode == Initialization.ALWAYS) {
                throw e;
            }
            LOG.log(System.Logger.Level.DEBUG, "Cannot check the table; the relay will report that", e);
        } catch (DataAccessException e) {
            throw new StartRefused(
                    "the outbox cannot create or use its table " + name + ". It works with PostgreSQL, MariaDB and H2,"
                            + " and needs the rights to read and change the table. The database said: "
                            + e.getMostSpecificCause().getMessage(),
                    e);
        }
    }

    private void createIfMissing(Initialization mode) {
        try {
            check();
        } catch (BadSqlGrammarException e) {
            if (mode == Initialization.NEVER || (mode == Initialization.EMBEDDED && !isInMemory())) {
                throw new StartRefused(
                        "the outbox cannot use its table " + name + ". Set gridspace.outbox.initialize-schema=always,"
                                + " or create the table:\n" + database.change(this::definition)
                                + "\nThe database said: "
                                + e.getMostSpecificCause().getMessage(),
                        e);
            }
            create();
        }
    }

    private void check() {
        read(sql -> sql.queryForList("SELECT seq, id, state, payload, failure FROM " + name + " WHERE 1 = 0"));
    }

    private boolean isInMemory() {
        ConnectionCallback<String> url = connection -> connection.getMetaData().getURL();
        return database.change(sql -> String.valueOf(sql.execute(url)).startsWith("jdbc:h2:mem:"));
    }

    private String definition(JdbcTemplate sql) {
        return OutboxDatabase.isMariaDb(sql)
                ? CREATE.formatted(name, "AUTO_INCREMENT", "LONGBLOB") + " ENGINE = InnoDB"
                : CREATE.formatted(name, "GENERATED BY DEFAULT AS IDENTITY", "BYTEA");
    }

    private void create() {
        try {
            database.change(sql -> sql.update(definition(sql)));
        } catch (DataAccessException e) {
            try {
                check(); // another instance may have been first
            } catch (BadSqlGrammarException stillMissing) {
                throw e;
            }
        }
    }

    /** Runs each statement of the relay, without changing a row or fetching a payload. */
    private void tryStatements() {
        firstPosition();
        endOfPage(Long.MAX_VALUE);
        rows(NONE, NONE);
        spanOfRemovals(NONE);
        markWritten(List.of(""));
        delete(List.of(""));
        setAside(new Row(NONE, "", false, REMOVAL), "");
    }

    DataSource source() {
        return database.source();
    }

    /** Inserts a row on the connection of the current transaction. */
    void insertInTransaction(byte[] payload) {
        var sql = new JdbcTemplate(source());
        if (Boolean.TRUE.equals(sql.execute((ConnectionCallback<Boolean>) Connection::getAutoCommit))) {
            throw new IllegalStateException("the transaction's connection is in auto-commit mode, so a rollback would"
                    + " not undo this call of the outbox. Call it before the commit, or in a new transaction");
        }
        insert(sql, payload);
    }

    void insertAlone(byte[] payload) {
        database.changeForCaller(sql -> insert(sql, payload));
    }

    void insertAlone(Connection held, byte[] payload) throws SQLException {
        OutboxDatabase.change(held, sql -> insert(sql, payload));
    }

    private int insert(JdbcTemplate sql, byte[] payload) {
        String id = idPrefix + UUID.randomUUID().toString().substring(idPrefix.length());
        return sql.update("INSERT INTO " + name + " (id, state, payload) VALUES (?, 'waiting', ?)", id, payload);
    }

    /** Returns the position up to which the oldest rows after a position should be in memory at once, or {@link #NONE} if there are none. */
    long endOfPage(long after) {
        ResultSetExtractor<Long> end = rows -> {
            long position = NONE;
            for (long bytes = 0; bytes < PAGE_BYTES && rows.next(); bytes += rows.getLong(2)) {
                position = rows.getLong(1);
            }
            return position;
        };
        return read(sql ->
                Objects.requireNonNull(sql.query(oldest("seq, OCTET_LENGTH(payload)"), end, after, Long.MAX_VALUE)));
    }

    /** Returns the position of the oldest row, or {@link #NONE}. */
    long firstPosition() {
        String query = "SELECT MIN(seq)" + from + " AND state <> 'failed'";
        return read(sql -> Objects.requireNonNullElse(sql.queryForObject(query, Long.class), NONE));
    }

    /** Looks for removals up to a position, without fetching a payload. */
    Span spanOfRemovals(long last) {
        String rows = from + " AND state <> 'failed' AND seq <= ";
        String query = "SELECT MIN(seq), MAX(seq), COUNT(*)" + rows + "(SELECT MAX(seq)" + rows
                + "? AND SUBSTRING(payload FROM 1 FOR 1) = ?)";
        return read(sql -> Objects.requireNonNull(sql.queryForObject(
                query, (row, number) -> new Span(row.getLong(1), row.getLong(2), row.getLong(3)), last, REMOVAL)));
    }

    /** Returns the oldest rows after a position, up to another. */
    List<Row> rows(long after, long last) {
        return read(sql -> sql.query(
                oldest("seq, id, state, payload"),
                (row, number) ->
                        new Row(row.getLong(1), row.getString(2), "written".equals(row.getString(3)), row.getBytes(4)),
                after,
                last));
    }

    private String oldest(String columns) {
        return "SELECT " + columns + from + " AND state <> 'failed' AND seq > ? AND seq <= ? ORDER BY seq LIMIT "
                + PAGE_ROWS;
    }

    /** Records that the entries of rows are in the space, and returns whether this table has any of these rows. */
    boolean markWritten(List<String> ids) {
        return change("UPDATE " + name + " SET state = 'written'", ids) > 0;
    }

    void delete(List<String> ids) {
        change("DELETE FROM " + name, ids);
    }

    /** For several IDs, MariaDB may scan the table despite any hint, and then waits for the rows of open transactions. */
    private int change(String statement, List<String> ids) {
        return database.change(sql -> OutboxDatabase.isMariaDb(sql)
                ? ids.stream()
                        .mapToInt(id -> change(sql, statement, List.of(id)))
                        .sum()
                : change(sql, statement, ids));
    }

    private static int change(JdbcTemplate sql, String statement, List<String> ids) {
        String marks = String.join(", ", Collections.nCopies(ids.size(), "?"));
        return sql.update(statement + " WHERE id IN (" + marks + ")", ids.toArray());
    }

    void setAside(Row row, String failure) {
        database.change(sql -> sql.update(
                "UPDATE " + name + " SET state = 'failed', failure = ? WHERE id = ? AND state <> 'written'",
                Texts.cleaned(failure, FAILURE_CHARS),
                row.id()));
    }

    long count(String state) {
        return read(sql -> Objects.requireNonNull(
                sql.queryForObject("SELECT COUNT(*)" + from + " AND state = ?", Long.class, state)));
    }

    private <T> T read(Function<JdbcTemplate, T> query) {
        return database.read(name, query);
    }

    @Override
    public String toString() {
        return name;
    }
}
