package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Synchronization;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.gridspace.client.Query;
import org.gridspace.grid.Grid;
import org.gridspace.testkit.RandomizedTestRuns;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Calls the outbox in each phase of a transaction, and among the transactions of another database. */
class OutboxTransactionsTest {
    private final Grid grid = Grid.inProcess();
    private final HikariDataSource pool = new HikariDataSource();
    private final ObservedTransactions observed = new ObservedTransactions();
    private final TransactionTemplate foreign =
            new TransactionTemplate(observed.observe(new JdbcTransactionManager(ObservedDatabase.inMemory())));
    private final String work = "work_" + UUID.randomUUID().toString().replace('-', '_');
    private final JdbcTemplate sql = new JdbcTemplate(pool);
    private AbstractPlatformTransactionManager manager;
    private TransactionTemplate own;
    private OutboxRelay relay;
    private SpaceOutbox outbox;

    record Mail(String to) {}

    enum Setup {
        JDBC,
        JPA,
        JDBC_AUTO_COMMIT,
        JPA_AUTO_COMMIT
    }

    String url() {
        return "jdbc:h2:mem:" + UUID.randomUUID();
    }

    private void start(Setup setup, int connections) {
        pool.setJdbcUrl(url());
        pool.setAutoCommit(setup.name().endsWith("AUTO_COMMIT"));
        pool.setMaximumPoolSize(connections);
        pool.setConnectionTimeout(5_000);
        manager = setup.name().startsWith("JPA")
                ? new JpaTransactionManager(OutboxService.entityManagers(pool))
                : new JdbcTransactionManager(pool);
        own = new TransactionTemplate(observed.observe(manager));
        var table = new OutboxTable(
                new OutboxDatabase(pool),
                "outbox_" + UUID.randomUUID().toString().replace('-', '_'),
                false);
        table.prepare(OutboxProperties.Initialization.ALWAYS);
        relay = new OutboxRelay(table, GridConnection.to("test", grid, false), OutboxRelay.Times.DEFAULT);
        outbox = new JdbcOutbox(table, relay, observed);
    }

    @AfterEach
    void stop() {
        relay.close();
        pool.close();
        grid.close();
    }

    private void write(String to) {
        outbox.write(new Mail(to));
    }

    /** A last call shows that all earlier rows have been relayed. */
    private List<String> mails() {
        write("last");
        Query<Mail> mails = Query.of(Mail.class);
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(5))
                .until(() ->
                        grid.typedSpace().count(mails.where("to").is("last")).total() > 0);
        return grid.typedSpace()
                .contents(mails.where("to").isNot("last"))
                .map(Mail::to)
                .toList();
    }

    private void assertMails(String... expected) {
        assertThat(mails()).containsExactly(expected);
    }

    private void query() {
        sql.queryForList("SELECT 1");
    }

    private EntityManagerFactory entityManagers() {
        return ((JpaTransactionManager) manager).getEntityManagerFactory();
    }

    private void writeAfterCommit(String to) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                write(to);
            }
        });
    }

    /** Uses the callback in which a {@code TransactionalEventListener} runs. */
    private void listen(Runnable listener) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                listener.run();
            }
        });
    }

    private void writeAfterCompletion(String to) {
        listen(() -> {
            query();
            write(to);
        });
    }

    @ParameterizedTest
    @EnumSource
    void calls_inRandomPrograms_takeEffectOnceIfTheirWorkCommits(Setup setup) {
        start(setup, 12);
        own.executeWithoutResult(status -> sql.execute("CREATE TABLE " + work + " (name VARCHAR(99))"));
        var programs = new RandomTransactions(
                new RandomTransactions.Managers(
                        manager,
                        foreign.getTransactionManager(),
                        new JdbcTransactionManager(ObservedDatabase.inMemory())),
                this::write,
                name -> sql.update("INSERT INTO " + work + " VALUES (?)", name));
        Logger callbacks = Logger.getLogger("org.springframework.transaction");
        callbacks.setLevel(Level.OFF); // it would log each planned failure
        try {
            IntStream.range(0, RandomizedTestRuns.runs(500)).forEach(programs::run);
        } finally {
            callbacks.setLevel(null);
        }

        Set<String> committed = Set.copyOf(sql.queryForList("SELECT name FROM " + work, String.class));
        assertThat(committed).isNotEmpty();
        assertThat(programs.violations(committed, mails())).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void call_inAListenerAfterATransactionalRead_takesEffect(Setup setup) {
        start(setup, 1);
        own.executeWithoutResult(status -> listen(() -> {
            own.executeWithoutResult(joined -> query());
            write("ada");
        }));

        assertMails("ada");
    }

    @ParameterizedTest
    @EnumSource
    void call_inAMethodThatJoinsAnEndedTransaction_isRefused(Setup setup) {
        start(setup, 1);
        var failure = new AtomicReference<Throwable>();
        own.executeWithoutResult(status ->
                listen(() -> own.executeWithoutResult(joined -> failure.set(catchThrowable(() -> write("ada"))))));

        assertThat(failure.get()).hasMessageContaining("REQUIRES_NEW");
        assertMails();
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JDBC_AUTO_COMMIT"})
    void calls_beforeAnAfterCommitCallbackThatThrows_followTheirSavepoints(Setup setup) {
        start(setup, 1);
        Runnable transaction = () -> own.executeWithoutResult(status -> {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    throw new UnsupportedOperationException();
                }
            });
            write("committed");
            Object savepoint = status.createSavepoint();
            write("undone");
            status.rollbackToSavepoint(savepoint);
        });

        assertThatThrownBy(() -> foreign.executeWithoutResult(outer -> transaction.run()))
                .isInstanceOf(UnsupportedOperationException.class);
        assertMails("committed");
    }

    @ParameterizedTest
    @EnumSource
    void calls_underAManagerWithoutCallbacks_followItsTransactions(Setup setup) {
        start(setup, 1);
        manager.setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER);
        ((AbstractPlatformTransactionManager) foreign.getTransactionManager())
                .setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER);
        own.executeWithoutResult(status -> write("ada"));
        own.executeWithoutResult(status -> {
            write("rolled back");
            status.setRollbackOnly();
        });
        foreign.executeWithoutResult(
                status -> assertThatThrownBy(() -> write("foreign")).hasMessageContaining("DataSource"));

        assertMails("ada");
    }

    @ParameterizedTest
    @EnumSource(names = {"JDBC", "JDBC_AUTO_COMMIT"})
    void call_underAManagerThatIsNoBean_isRefused(Setup setup) {
        start(setup, 1);
        new TransactionTemplate(new JdbcTransactionManager(pool))
                .executeWithoutResult(
                        status -> assertThatThrownBy(() -> write("ada")).hasMessageContaining("is a bean"));

        assertMails();
    }

    @Test
    void calls_inHibernatesOwnCallbacks_takeEffect() {
        start(Setup.JPA, 1);
        own.executeWithoutResult(status -> EntityManagerFactoryUtils.getTransactionalEntityManager(entityManagers())
                .unwrap(Session.class)
                .getTransaction()
                .registerSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {
                        write("before");
                    }

                    @Override
                    public void afterCompletion(int outcome) {
                        write("after");
                    }
                }));

        assertMails("before", "after");
    }

    @ParameterizedTest
    @EnumSource(names = {"JPA", "JPA_AUTO_COMMIT"})
    void call_whileARequestKeepsItsSessionOpen_needsNoSecondConnection(Setup setup) {
        start(setup, 1);
        try (EntityManager session = entityManagers().createEntityManager()) {
            TransactionSynchronizationManager.bindResource(entityManagers(), new EntityManagerHolder(session));
            write("before");
            await().until(() ->
                    grid.typedSpace().count(Query.of(Mail.class)).total() == 1); // the relay got the connection
            own.executeWithoutResult(status -> query());
            write("after");
        } finally {
            TransactionSynchronizationManager.unbindResource(entityManagers());
        }

        assertMails("before", "after");
    }

    @ParameterizedTest
    @EnumSource
    void call_inATransactionOfAnotherDatabase_isRefusedAlsoAfterAQuery(Setup setup) {
        start(setup, 1);
        foreign.executeWithoutResult(status -> {
            assertThatThrownBy(() -> write("ada")).isInstanceOf(IllegalStateException.class);
            query();
            assertThatThrownBy(() -> write("bob"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("DataSource");
        });

        assertMails();
    }

    @ParameterizedTest
    @EnumSource
    void call_inNestedTransactionsOfTwoDatabases_followsItsOwn(Setup setup) {
        start(setup, 2);
        foreign.executeWithoutResult(outer -> {
            query();
            own.executeWithoutResult(inner -> write("inner"));
            outer.setRollbackOnly();
        });
        own.executeWithoutResult(outer -> foreign.executeWithoutResult(inner -> write("outer")));
        own.executeWithoutResult(outer -> {
            foreign.executeWithoutResult(inner -> write("rolled back"));
            outer.setRollbackOnly();
        });

        assertMails("inner", "outer");
    }

    @ParameterizedTest
    @EnumSource
    void call_afterAnInnerTransactionOfAnotherDatabase_followsTheOuterOne(Setup setup) {
        start(setup, 1);
        for (boolean commits : List.of(false, true)) {
            own.executeWithoutResult(outer -> {
                foreign.executeWithoutResult(inner -> writeAfterCommit("ada " + commits));
                foreign.executeWithoutResult(inner -> writeAfterCompletion("bob " + commits));
                if (!commits) {
                    outer.setRollbackOnly();
                }
            });
        }

        assertMails("ada true", "bob true");
    }

    @ParameterizedTest
    @EnumSource
    void call_afterATransaction_needsNoSecondConnection(Setup setup) {
        start(setup, 1);
        own.executeWithoutResult(status -> writeAfterCompletion("commit"));
        own.executeWithoutResult(status -> {
            write("rolled back");
            writeAfterCompletion("rollback");
            status.setRollbackOnly();
        });
        own.setReadOnly(true);
        own.executeWithoutResult(status -> writeAfterCompletion("read-only"));

        assertMails("commit", "rollback", "read-only");
    }

    @ParameterizedTest
    @EnumSource
    void call_inAScopeWithoutATransaction_needsNoSecondConnection(Setup setup) {
        start(setup, 1);
        own.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
        own.executeWithoutResult(status -> {
            query();
            write("ada");
        });

        assertMails("ada");
    }

    @ParameterizedTest
    @EnumSource
    void call_inAnAfterCommitCallback_takesEffectOnce(Setup setup) {
        start(setup, 1);
        Runnable transaction = () -> own.executeWithoutResult(status -> {
            write("ada");
            writeAfterCommit("bob");
            writeAfterCommit("eve");
        });
        transaction.run();
        foreign.executeWithoutResult(outer -> transaction.run());

        assertMails("ada", "bob", "eve", "ada", "bob", "eve");
    }
}
