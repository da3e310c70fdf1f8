package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.gridspace.testkit.PortReservations;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests the outbox as a bean of an application. */
class SpaceOutboxTest {
    private static final String ENABLED = "gridspace.outbox.enabled=true";
    private static final String REAL_DATABASE = "url=jdbc:h2:mem:real;DB_CLOSE_DELAY=-1";
    private static final Query<Mail> MAILS = Query.of(Mail.class);

    @TempDir
    private Path folder;

    record SignedUp(String account) {}

    record Mail(String to) {}

    @ImportAutoConfiguration({GridspaceAutoConfiguration.class, OutboxAutoConfiguration.class})
    static class WithoutDatabase {}

    static class Service extends WithoutDatabase {
        /** Without auto-commit, a statement that nobody commits is lost. */
        @Bean
        static DataSource dataSource(@Value("${url:}") String url) {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(url.isEmpty() ? "jdbc:h2:mem:" + UUID.randomUUID() : url);
            pool.setAutoCommit(false);
            return pool;
        }

        @Bean
        static TransactionTemplate transactions(DataSource source) {
            return new TransactionTemplate(new JdbcTransactionManager(source));
        }

        @Bean
        static MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }
    }

    private static ConfigurableApplicationContext start(String... properties) {
        return Applications.inMemory(Service.class, properties);
    }

    private String fileDatabase() {
        return "url=jdbc:h2:" + folder.resolve("database");
    }

    private static double gauge(ApplicationContext context, String state) {
        return context.getBean(MeterRegistry.class)
                .get("gridspace.outbox")
                .tag("state", state)
                .gauge()
                .value();
    }

    private static void awaitMails(ApplicationContext context, String... addressees) {
        await().untilAsserted(() -> assertThat(
                        context.getBean(TypedSpace.class).contents(MAILS).map(Mail::to))
                .containsExactly(addressees));
    }

    @Test
    void bean_withoutThePropertyOrADatabase_isAbsent() {
        try (var disabled = start();
                var without = Applications.inMemory(WithoutDatabase.class, ENABLED)) {
            assertThat(disabled.getBeansOfType(SpaceOutbox.class)).isEmpty();
            assertThat(without.getBeansOfType(SpaceOutbox.class)).isEmpty();
        }
    }

    @Test
    void start_withoutTheTable_isRefusedWithItsDefinition() {
        for (String setting : List.of(fileDatabase(), "gridspace.outbox.initialize-schema=never")) {
            assertThatThrownBy(() -> start(ENABLED, setting))
                    .hasMessageContainingAll("initialize-schema=always", "CREATE TABLE gridspace_outbox");
        }
    }

    @Test
    void start_onADatabaseThatRefusesAStatementOfTheRelay_isRefusedWithTheTestedOnes() {
        assertThatThrownBy(() -> start(ENABLED, "url=jdbc:h2:mem:" + UUID.randomUUID() + ";MODE=MSSQLServer"))
                .hasMessageContainingAll("PostgreSQL, MariaDB and H2", "LIMIT");
    }

    private static SpaceHealth health(ApplicationContext context, long nowNanos) {
        return SpaceHealth.of(
                context.getBean(GridConnection.class),
                context.getBean(Declarations.class),
                context.getBean(OutboxRelay.class),
                nowNanos);
    }

    @Test
    void health_afterAMinuteWithoutProgress_isDownUntilTheRelayGoesOn() {
        try (var context = start(ENABLED)) {
            var sql = new JdbcTemplate(context.getBean(DataSource.class));
            SpaceOutbox outbox = context.getBean(SpaceOutbox.class);
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                sql.execute("ALTER TABLE gridspace_outbox ADD CONSTRAINT stuck CHECK (state = 'waiting')");
                outbox.write(new Mail("ada"));
            });
            awaitMails(context, "ada"); // its row cannot be marked
            long minuteLater = System.nanoTime() + Duration.ofMinutes(1).toNanos();

            assertThat(health(context, minuteLater).status()).isEqualTo("DOWN");
            assertThat(health(context, minuteLater).details()).containsKey("outbox");
            sql.execute("ALTER TABLE gridspace_outbox DROP CONSTRAINT stuck");
            await().until(() -> health(context, minuteLater).status().equals("UP"));
        }
    }

    @Test
    void start_withSqlInTheTablesName_isRefused() {
        assertThatThrownBy(() -> start(ENABLED, "gridspace.outbox.table=a; DROP TABLE b"))
                .rootCause()
                .hasMessageContaining("gridspace.outbox.table");
    }

    @Test
    void rows_committedWhileTheSpaceIsDown_areCountedAndRelayedAtTheNextStart() {
        String table = "gridspace.outbox.table=public.Mails";
        try (var context = Applications.of(Service.class)
                .properties(ENABLED, fileDatabase(), table, "gridspace.outbox.initialize-schema=always")
                .properties("gridspace.uri=jini://127.0.0.1:" + PortReservations.reserve() + "/down")
                .properties("gridspace.write-timeout=10ms")
                .run()) {
            SpaceOutbox outbox = context.getBean(SpaceOutbox.class);
            List.of("ada", "bob", "eve").forEach(name -> outbox.write(new Mail(name)));
            context.getBean(TransactionTemplate.class)
                    .executeWithoutResult(status -> new JdbcTemplate(context.getBean(DataSource.class))
                            .update("UPDATE mails SET payload = X'00' WHERE seq = 2"));
            await().until(() -> gauge(context, "waiting") == 3);
        }
        try (var context = start(ENABLED, fileDatabase(), table, "spring.main.lazy-initialization=true")) {
            awaitMails(context, "ada", "eve");
            await().until(() -> gauge(context, "waiting") == 0 && gauge(context, "failed") == 1);
        }
    }

    static class WithManager {
        @Bean
        static JdbcTransactionManager manager(DataSource source) {
            return new JdbcTransactionManager(source);
        }
    }

    @Test
    void calls_underTheManagerOfABeanOrOfATemplateBean_joinItsTransactions() {
        try (var context = Applications.of(Applications.InMemory.class, Service.class, WithManager.class)
                .properties(ENABLED)
                .run()) {
            SpaceOutbox outbox = context.getBean(SpaceOutbox.class);
            new TransactionTemplate(context.getBean(JdbcTransactionManager.class))
                    .executeWithoutResult(status -> outbox.write(new Mail("ada")));
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> outbox.write(new Mail("bob")));

            awaitMails(context, "ada", "bob");
        }
    }

    @Test
    void directChanges_inATransaction_throwUnlessTheyAreImmediate() {
        try (var context = start()) {
            TypedSpace space = context.getBean(TypedSpace.class);
            Write ada = Write.of(new Mail("ada"));
            List<ThrowingCallable> changes = List.of(
                    () -> space.write(ada),
                    () -> space.writeAll(List.of(ada)),
                    () -> space.writeAsync(new Mail("ada"), TypedSpace.FOREVER).join(),
                    () -> space.remove(MAILS),
                    () -> space.takeIfExists(MAILS, Duration.ZERO),
                    () -> space.removeDead(MAILS));
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                Immediately.run(() -> assertThat(Immediately.call(() -> space.write(Write.of(new Mail("bob")))))
                        .isTrue());
                changes.forEach(change -> assertThatThrownBy(change)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContainingAll("a transaction", "SpaceOutbox", "Immediately"));
                assertThat(space.count(MAILS).total()).isOne();
                status.setRollbackOnly();
            });

            awaitMails(context, "bob");
        }
    }

    /** A plain test on a database in which the real application has left a row. */
    @SpringBootTest(
            classes = Service.class,
            properties = {ENABLED, REAL_DATABASE})
    @DirtiesContext
    static class OnTheRealDatabase {
        @Test
        void relaysOnlyItsOwnRows(@Autowired ApplicationContext context) {
            context.getBean(SpaceOutbox.class).write(new Mail("test"));
            awaitMails(context, "test");
        }
    }

    @SpringBootTest(
            classes = Service.class,
            properties = {ENABLED, REAL_DATABASE, "gridspace.private-test-folder=false"})
    @DirtiesContext
    static class GridTestOnTheRealDatabase {
        @Autowired
        ApplicationContext context;

        @GridTest
        void relaysOnlyItsOwnRows() {
            context.getBean(SpaceOutbox.class).write(new Mail("test"));
            awaitMails(context, "test");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {OnTheRealDatabase.class, GridTestOnTheRealDatabase.class})
    void rows_ofTheApplicationAndOfTests_stayApart(Class<?> test) {
        var database = new DriverManagerDataSource(REAL_DATABASE.substring("url=".length()));
        var real = new OutboxTable(new OutboxDatabase(database), "gridspace_outbox", false);
        real.prepare(OutboxProperties.Initialization.ALWAYS);
        new OutboxTable(new OutboxDatabase(database), "gridspace_outbox", true)
                .insertAlone(SpaceClients.storeWrite(Write.of(new Mail("old test")), 0));
        real.insertAlone(SpaceClients.storeWrite(Write.of(new Mail("real")), 0));

        var summary = GridTestSupportTest.run(test);

        assertThat(summary.getFailures().stream().map(each -> each.getException()))
                .isEmpty();
        assertThat(summary.getTestsSucceededCount()).isOne();
        try (var context = start(ENABLED, REAL_DATABASE)) {
            awaitMails(context, "real");
        } finally {
            new JdbcTemplate(database).execute("SHUTDOWN");
        }
    }

    static class Reminders {
        private final SpaceOutbox outbox;

        Reminders(SpaceOutbox outbox) {
            this.outbox = outbox;
        }

        @SpaceListener
        void plan(SignedUp event) {
            outbox.write(Write.of(new Mail(event.account()))
                    .after(Duration.ofDays(3))
                    .once("k", Duration.ofDays(1)));
        }
    }

    @Nested
    @SpringBootTest(
            classes = {Service.class, Reminders.class},
            properties = ENABLED)
    class InAGridTest {
        @Autowired
        SpaceOutbox outbox;

        @GridTest(faultRuns = 10)
        void awaitIdle_coversTheOutboxOfTheTestAndOfListeners(TypedSpace space, GridClock clock) throws Exception {
            outbox.write(Write.of(new SignedUp("ada")).after(Duration.ofDays(1)));
            clock.advance(Duration.ofDays(1));
            clock.awaitIdle();

            assertThat(space.count(MAILS).delayed()).isOne();
            outbox.write(new Mail("not for the next run"));
        }
    }
}
