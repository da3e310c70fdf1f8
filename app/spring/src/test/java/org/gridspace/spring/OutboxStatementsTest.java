package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.aopalliance.intercept.MethodInterceptor;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.failure.RequestDenied;
import org.gridspace.grid.Grid;
import org.gridspace.spring.ObservedDatabase.Point;
import org.gridspace.spring.OutboxTable.Span;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests how the relay's statements behave in a database. */
class OutboxStatementsTest {
    private static final Query<Mail> MAILS = Query.of(Mail.class);

    private final Grid grid = Grid.inProcess();
    private final HikariDataSource pool = new HikariDataSource();
    private final String name = "outbox_" + UUID.randomUUID().toString().replace('-', '_');
    private final ObservedDatabase source = new ObservedDatabase(pool);
    private OutboxTable table;
    private OutboxRelay relay;

    record Mail(int number) {}

    String url() {
        return "jdbc:h2:mem:" + UUID.randomUUID();
    }

    private void start(Duration patience) {
        pool.setJdbcUrl(url());
        new OutboxTable(new OutboxDatabase(source), name, false).prepare(OutboxProperties.Initialization.ALWAYS);
        table = new OutboxTable(new OutboxDatabase(source, patience), name, false);
        relay = new OutboxRelay(table, GridConnection.to("test", grid, false), OutboxRelay.Times.DEFAULT);
    }

    @AfterEach
    void stop() {
        relay.close();
        pool.close();
        grid.close();
    }

    private static byte[] mail(int number) {
        return SpaceClients.storeWrite(Write.of(new Mail(number)), 0);
    }

    private List<Integer> mails() {
        return grid.typedSpace().contents(MAILS).map(Mail::number).toList();
    }

    private void awaitEmptyTable() {
        await().until(() -> new JdbcTemplate(pool).queryForObject("SELECT COUNT(*) FROM " + name, Long.class) == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRANSACTION_REPEATABLE_READ", "TRANSACTION_SERIALIZABLE"})
    void relay_whileATransactionWithACallStaysOpen_movesTheOtherRows(String isolation) {
        pool.setTransactionIsolation(isolation);
        start(Duration.ofMinutes(1));
        IntStream.range(0, 10).forEach(number -> table.insertAlone(mail(number)));
        new TransactionTemplate(new JdbcTransactionManager(source)).executeWithoutResult(open -> {
            table.insertInTransaction(mail(-1));
            CompletableFuture.runAsync(() -> IntStream.range(10, 20).forEach(number -> table.insertAlone(mail(number))))
                    .join();
            relay.start();
            await().until(() -> table.firstPosition() == OutboxTable.NONE);
            open.setRollbackOnly();
        });

        assertThat(mails())
                .containsExactlyElementsOf(IntStream.range(0, 20).boxed().toList());
    }

    /** To the relay, a statement that waits for a lock looks like a connection whose server has vanished. */
    @Test
    void relay_onAConnectionThatDoesNotAnswer_warnsAndGoesOnWithAnother() throws Exception {
        start(Duration.ofSeconds(2));
        table.insertAlone(mail(1));
        try (var warnings = new Warnings(OutboxRelay.class);
                Connection other = pool.getConnection()) {
            other.setAutoCommit(false);
            other.createStatement().execute("UPDATE " + name + " SET failure = 'locked'");
            relay.start();
            await().atMost(Duration.ofSeconds(40)) // MariaDB would end the wait after 50 seconds
                    .until(() -> !warnings.records.isEmpty());
            other.rollback();
        }

        awaitEmptyTable();
        assertThat(mails()).containsExactly(1);
    }

    @Test
    void insert_ofACaller_getsNoTimeoutAfterWhichItCouldStillCommit() {
        start(Duration.ofMinutes(1));
        ConnectionCallback<Integer> timeoutMillis = Connection::getNetworkTimeout;
        Integer ofACaller = new OutboxDatabase(source).changeForCaller(sql -> sql.execute(timeoutMillis));

        assertThat(ofACaller).isZero();
    }

    /** Runs a round of one row on a space that refuses all writes, and returns whether it has fetched more rows. */
    private boolean fetchesTheBacklog(AtomicReference<Span> examined) {
        var hasFetched = new CompletableFuture<Void>();
        var full = new ProxyFactory(TypedSpace.class, (MethodInterceptor) call -> {
            if (call.getMethod().getName().equals("writeAll")) {
                source.at(Point.AFTER_READING, () -> hasFetched.complete(null));
                throw new RequestDenied("the space is full", null);
            }
            return call.proceed();
        });
        full.setTarget(grid.typedSpace());
        assertThatThrownBy(() ->
                        new OutboxRound(table, (TypedSpace) full.getProxy(), examined).relayUpTo(table.firstPosition()))
                .isInstanceOf(RequestDenied.class);
        return hasFetched.isDone();
    }

    @Test
    void retry_inAFullSpace_fetchesTheBacklogOnlyIfARemovalCanMakeRoom() {
        start(Duration.ofMinutes(1));
        var examined = new AtomicReference<Span>();
        table.insertAlone(mail(1));
        table.insertAlone(mail(2));
        assertThat(fetchesTheBacklog(examined)).as("without a removal").isFalse();

        table.insertAlone(SpaceClients.storeRemoval(MAILS));
        assertThat(fetchesTheBacklog(examined)).as("with a new removal").isTrue();

        table.insertAlone(mail(3));
        assertThat(fetchesTheBacklog(examined)).as("with a later write").isFalse();

        table.delete(
                List.of(table.rows(OutboxTable.NONE, Long.MAX_VALUE).getFirst().id()));
        assertThat(fetchesTheBacklog(examined)).as("after a write has passed").isTrue();
    }
}
