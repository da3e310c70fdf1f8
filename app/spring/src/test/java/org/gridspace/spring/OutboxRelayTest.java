package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import net.jini.core.entry.Entry;
import org.aopalliance.intercept.MethodInterceptor;
import org.gridspace.bookkeeping.OutboxReceipt;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.RequestDenied;
import org.gridspace.grid.Grid;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.gridspace.spring.ObservedDatabase.Point;
import org.gridspace.spring.OutboxRelay.Times;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests instances that share a table and a space, and that fail or pause at each step. */
public class OutboxRelayTest {
    private static final Query<Mail> MAILS = Query.of(Mail.class);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Times PATIENT = new Times(DAY, DAY, Duration.ZERO);
    private static final Times SHORT_TURN = new Times(DAY, Duration.ofMillis(300), Duration.ZERO);

    private final DataSource database = ObservedDatabase.inMemory();
    private final JdbcTemplate sql = new JdbcTemplate(database);
    private final List<Instance> instances = new ArrayList<>();
    private Grid grid;
    private TypedSpace space;

    record Mail(String to) {}

    record Attachment(int number, byte[] data) {}

    private final class Instance {
        final ObservedDatabase source;
        final OutboxRelay relay;
        final SpaceOutbox outbox;
        final TransactionTemplate transactions;

        Instance(DataSource target, Times times) {
            source = new ObservedDatabase(target);
            var table = new OutboxTable(new OutboxDatabase(source), "gridspace_outbox", false);
            table.prepare(OutboxProperties.Initialization.EMBEDDED);
            relay = new OutboxRelay(table, GridConnection.to("test", grid, false), times);
            var observed = new ObservedTransactions();
            outbox = new JdbcOutbox(table, relay, observed);
            transactions = new TransactionTemplate(observed.observe(new JdbcTransactionManager(source)));
            instances.add(this);
        }

        void commit(Runnable calls) {
            transactions.executeWithoutResult(status -> calls.run());
        }

        /** Commits the calls, and ends this instance when its relay reaches a point. */
        void crashAt(Point point, Runnable calls) {
            var crashed = new CompletableFuture<Void>();
            source.at(point, () -> {
                relay.close();
                crashed.complete(null);
                throw new IllegalStateException("crashed");
            });
            commit(calls);
            crashed.join();
        }

        /** Commits the calls, and returns a future that the relay awaits at a point. */
        CompletableFuture<Void> pauseAt(Point point, Runnable calls) {
            var paused = new CompletableFuture<Void>();
            var resumed = new CompletableFuture<Void>();
            source.at(point, () -> {
                paused.complete(null);
                resumed.join();
            });
            commit(calls);
            paused.join();
            return resumed;
        }
    }

    @BeforeEach
    void useGrid(Grid ofTheRun) {
        grid = ofTheRun;
        space = grid.typedSpace();
    }

    @AfterEach
    void close() {
        instances.forEach(each -> each.relay.close());
        sql.execute("SHUTDOWN");
    }

    private List<String> mails() {
        return space.contents(MAILS).map(Mail::to).toList();
    }

    private List<String> states() {
        return sql.queryForList("SELECT state FROM gridspace_outbox ORDER BY seq", String.class);
    }

    private void awaitEmptyTable() {
        await().pollInterval(Duration.ofMillis(5)).until(() -> states().isEmpty());
    }

    private long receipts() {
        return space.count(Query.of(OutboxReceipt.class)).total();
    }

    @GridTest
    void calls_ofATransaction_takeEffectInOrderAfterItsCommit(GridClock clock) throws Exception {
        var one = new Instance(database, PATIENT);
        one.commit(() -> {
            one.outbox.write(new Mail("ada"));
            one.outbox.write(new Mail("bob"));
            one.outbox.remove(MAILS.where("to").lessThan("b"));
            one.outbox.write((Object) Write.of(new Mail("ada")));
            one.relay.wake();
            clock.advance(DAY); // waits for the relay
            assertThat(mails()).isEmpty();
        });
        clock.awaitIdle();

        assertThat(mails()).containsExactly("bob", "ada");
        assertThat(states()).isEmpty();
        assertThat(receipts()).isZero();
    }

    @GridTest
    void calls_rolledBack_haveNoEffect(GridClock clock) throws Exception {
        var one = new Instance(database, PATIENT);
        one.outbox.write(new Mail("ada"));
        one.transactions.executeWithoutResult(status -> {
            one.outbox.remove(MAILS);
            one.outbox.write(new Mail("bob"));
            status.setRollbackOnly();
        });
        one.outbox.write(new Mail("eve"));
        clock.awaitIdle();

        assertThat(mails()).containsExactly("ada", "eve");
    }

    @GridTest
    void row_committedAfterALaterOne_isRelayedToo(GridClock clock) throws Exception {
        var one = new Instance(database, PATIENT);
        one.commit(() -> {
            one.outbox.write(new Mail("slow"));
            CompletableFuture.runAsync(() -> one.outbox.write(new Mail("quick")));
            await().until(() -> mails().contains("quick"));
        });
        clock.awaitIdle();

        assertThat(mails()).containsExactly("quick", "slow");
    }

    @GridTest
    void write_withOptions_keepsThem(GridClock clock) throws Exception {
        SpaceOutbox outbox = new Instance(database, PATIENT).outbox;
        outbox.write(Write.of(new Mail("first")).once("k\uD800", DAY));
        outbox.write(Write.of(new Mail("same key")).once("k\uD800", DAY));
        outbox.write(Write.of(new Mail("other key")).once("k\uD801", DAY).lease(DAY));
        outbox.write(Write.of(new Mail("unless")).unless(MAILS.where("to").startsWith("fi")));
        outbox.write(Write.of(new Mail("at")).at(clock.instant().plus(DAY.multipliedBy(3))));
        outbox.write(
                Write.of(new Mail("waiting")).unlessWaiting(MAILS.where("to").is("at")));

        clock.advance(DAY.multipliedBy(2));
        assertThat(mails()).containsExactly("first");
        clock.advance(DAY.multipliedBy(2));
        assertThat(mails()).containsExactly("first", "at");
    }

    @GridTest
    void delay_ofARowThatHasWaited_countsFromTheCall(GridClock clock) {
        var one = new Instance(database, PATIENT);
        one.commit(() -> {
            one.outbox.write(Write.of(new Mail("ada")).after(Duration.ofDays(14)));
            clock.advance(Duration.ofDays(10));
        });

        clock.advance(Duration.ofDays(3));
        assertThat(mails()).isEmpty();
        clock.advance(Duration.ofDays(2));
        assertThat(mails()).containsExactly("ada");
    }

    @GridTest
    void write_afterACrashAtAnyStepAndALongOutage_takesEffectOnce(GridClock clock) throws Exception {
        for (Point point : Point.values()) {
            var crashing = new Instance(database, PATIENT);
            crashing.crashAt(point, () -> {
                crashing.outbox.write(new Mail("plain"));
                crashing.outbox.write(Write.of(new Mail("keyed")).once(point.name(), DAY));
                crashing.outbox.write(Write.of(new Mail("skipped")).unless(MAILS));
            });
            List<Mail> taken = new ArrayList<>(space.takeAll(MAILS, 10, Duration.ZERO));
            clock.advance(Duration.ofDays(5_000));
            new Instance(database, PATIENT).relay.start();
            clock.awaitIdle();
            taken.addAll(space.takeAll(MAILS, 10, Duration.ZERO));

            assertThat(taken).as("%s", point).containsExactly(new Mail("plain"), new Mail("keyed"));
            assertThat(states()).isEmpty();
            assertThat(receipts()).isZero();
        }
    }

    @GridTest
    void relay_pausedAtAnyStep_neitherBlocksOthersNorActsLate(GridClock clock) throws Exception {
        var other = new Instance(database, PATIENT);
        for (Point point : Point.values()) {
            var slow = new Instance(database, SHORT_TURN);
            CompletableFuture<Void> pause = slow.pauseAt(point, () -> {
                slow.outbox.write(new Mail("old"));
                slow.outbox.remove(MAILS);
                slow.outbox.write(new Mail("new"));
            });
            other.outbox.write(new Mail("later"));
            awaitEmptyTable();
            pause.complete(null);
            clock.awaitIdle();

            assertThat(mails()).as("%s", point).containsExactly("new", "later");
            assertThat(receipts()).isZero();
        }
    }

    @GridTest
    void removal_ofAPausedRelay_sparesLaterEntries(GridClock clock) throws Exception {
        var slow = new Instance(database, SHORT_TURN);
        CompletableFuture<Void> pause = slow.pauseAt(Point.AFTER_READING, () -> slow.outbox.remove(MAILS));
        new Instance(database, PATIENT).outbox.write(new Mail("later"));
        awaitEmptyTable();
        pause.complete(null);
        clock.awaitIdle();

        assertThat(mails()).containsExactly("later");
    }

    @GridTest
    void receipt_ofAnotherDatabase_isLeftAlone(GridClock clock) throws Exception {
        var crashing = new Instance(database, PATIENT);
        crashing.crashAt(Point.BEFORE_MARKING, () -> crashing.outbox.write(new Mail("ours")));
        new Instance(ObservedDatabase.inMemory(), PATIENT).outbox.write(new Mail("theirs"));
        clock.awaitIdle();
        new Instance(database, PATIENT).relay.start();
        clock.awaitIdle();

        assertThat(mails()).containsExactly("ours", "theirs");
        assertThat(receipts()).isZero();
    }

    @GridTest
    void poll_findsTheRowsOfACrashedInstance(GridClock clock) throws Exception {
        new Instance(database, new Times(Duration.ofMillis(20), DAY, Duration.ZERO)).relay.start();
        clock.awaitIdle();
        new OutboxTable(new OutboxDatabase(database), "gridspace_outbox", false)
                .insertAlone(SpaceClients.storeWrite(Write.of(new Mail("ada")), 0));

        await().until(() -> mails().equals(List.of("ada")));
    }

    @GridTest
    void poll_afterTheHeapWasFull_goesOn(GridClock clock) throws Exception {
        var isFull = new AtomicBoolean();
        var source = new DelegatingDataSource(database) {
            @Override
            public Connection getConnection() throws SQLException {
                if (isFull.getAndSet(false)) {
                    throw new OutOfMemoryError("Java heap space");
                }
                return super.getConnection();
            }
        };
        new Instance(source, new Times(Duration.ofMillis(20), DAY, Duration.ZERO)).relay.start();
        clock.awaitIdle();
        isFull.set(true);
        await().untilFalse(isFull);
        clock.awaitIdle();
        new OutboxTable(new OutboxDatabase(database), "gridspace_outbox", false)
                .insertAlone(SpaceClients.storeWrite(Write.of(new Mail("ada")), 0));

        await().until(() -> mails().equals(List.of("ada")));
    }

    @GridTest
    void rows_thatCanNeverBeRelayed_areSetAside(GridClock clock) throws Exception {
        var jobEntry = new PackedEntry(
                new EntryType(List.of(new EntryType.Level("org.gridspace.job.Forged", List.of()))), new byte[0]);
        var one = new Instance(database, PATIENT);
        one.commit(() -> {
            one.outbox.write(new Mail("before"));
            one.outbox.write(new Mail("damaged"));
            one.outbox.write(jobEntry);
            one.outbox.write(new Mail("empty"));
            one.outbox.write(new Mail("after"));
            var inside = new JdbcTemplate(one.source);
            inside.update("UPDATE gridspace_outbox SET payload = payload || X'00' WHERE seq = 2");
            inside.update("UPDATE gridspace_outbox SET payload = X'' WHERE seq = 4");
        });
        clock.awaitIdle();

        assertThat(mails()).containsExactly("before", "after");
        assertThat(states()).containsExactly("failed", "failed", "failed");
        assertThat(sql.queryForList("SELECT failure FROM gridspace_outbox ORDER BY seq", String.class))
                .satisfiesExactly(
                        reason -> assertThat(reason).contains("checksum"),
                        reason -> assertThat(reason).contains("BAD_REQUEST"),
                        reason -> assertThat(reason).contains("checksum"));
    }

    /** Stores writes and removals, and runs a round in which the space refuses all writes. */
    private void relayToAFullSpace(List<?> calls) {
        var table = new OutboxTable(new OutboxDatabase(database), "gridspace_outbox", false);
        for (Object call : calls) {
            table.insertAlone(
                    call instanceof Write write
                            ? SpaceClients.storeWrite(write, 0)
                            : SpaceClients.storeRemoval((Query<?>) call));
        }
        var full = new ProxyFactory(TypedSpace.class, (MethodInterceptor) call -> {
            if (call.getMethod().getName().equals("writeAll")) {
                throw new RequestDenied("the space is full", null);
            }
            return call.proceed();
        });
        full.setTarget(space);

        assertThatThrownBy(() -> new OutboxRound(table, (TypedSpace) full.getProxy(), new AtomicReference<>())
                        .relayUpTo(table.endOfPage(OutboxTable.NONE)))
                .hasMessageContainingAll("seq 1", "full");
    }

    @GridTest
    void removal_ofTheClassOfARefusedWrite_makesRoomAndKeepsItsPlace(GridClock clock) throws Exception {
        var one = new Instance(database, PATIENT);
        space.write(Write.of(new Mail("old")));
        relayToAFullSpace(List.of(Write.of(new Mail("ada")), MAILS, Write.of(new Mail("bob"))));

        assertThat(mails()).isEmpty();
        assertThat(states()).containsExactly("waiting", "waiting", "waiting");
        one.relay.start();
        clock.awaitIdle();
        assertThat(mails()).containsExactly("bob");
    }

    @GridTest
    void removal_pagesBehindRefusedWritesOfAnotherClass_isDoneAtOnce(GridClock clock) throws Exception {
        var one = new Instance(database, PATIENT);
        space.write(Write.of(new Mail("old")));
        List<Object> calls = new ArrayList<>(Collections.nCopies(600, Write.of(new Attachment(0, new byte[0]))));
        calls.add(MAILS);
        relayToAFullSpace(calls);

        assertThat(mails()).isEmpty();
        space.write(Write.of(new Mail("direct")));
        one.relay.start();
        clock.awaitIdle();
        assertThat(mails()).containsExactly("direct");
        assertThat(space.count(Query.of(Attachment.class)).total()).isEqualTo(600);
    }

    @GridTest
    void removal_thatDecidesTheConditionOfARefusedWrite_waits(GridClock clock) throws Exception {
        var one = new Instance(database, PATIENT);
        space.write(Write.of(new Mail("old")));
        relayToAFullSpace(List.of(Write.of(new Attachment(0, new byte[0])).unless(MAILS), MAILS));

        assertThat(mails()).containsExactly("old");
        one.relay.start();
        clock.awaitIdle();
        assertThat(mails()).isEmpty();
        assertThat(space.count(Query.of(Attachment.class)).total()).isZero();
    }

    @GridTest
    void relay_behindABalancerWithAStaleReplica_readsFromThePrimary(GridClock clock) throws Exception {
        DataSource replica = ObservedDatabase.inMemory();
        var stale = new OutboxTable(new OutboxDatabase(replica), "gridspace_outbox", false);
        stale.prepare(OutboxProperties.Initialization.ALWAYS);
        stale.insertAlone(SpaceClients.storeWrite(Write.of(new Mail("relayed long ago")), 0));
        new Instance(new ReadBalancer(database, replica), PATIENT).outbox.write(new Mail("ada"));
        await().until(() -> !mails().isEmpty());

        assertThat(mails()).containsExactly("ada");
        clock.awaitIdle();
        assertThat(receipts()).isZero();
    }

    public static class Message implements Entry {
        private static final long serialVersionUID = 1L;
    }

    public static class Sms extends Message {
        private static final long serialVersionUID = 1L;
    }

    @GridTest
    void removal_ofTheSuperclassOfARefusedWrite_stillRemovesItsEntry(GridClock clock) throws Exception {
        var one = new Instance(database, PATIENT);
        relayToAFullSpace(List.of(Write.of(new Sms()), Query.of(Message.class)));
        one.relay.start();
        clock.awaitIdle();

        assertThat(states()).isEmpty();
        assertThat(space.count(Query.of(Sms.class)).total()).isZero();
    }

    @GridTest
    void write_ofAnInvalidEntry_failsInTheCaller() {
        SpaceOutbox outbox = new Instance(database, PATIENT).outbox;

        assertThatThrownBy(() -> outbox.write("no entry")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> outbox.write(new Attachment(0, new byte[9 << 20])))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(states()).isEmpty();
    }

    @GridTest
    void backlog_largerThanAPageAndARequest_arrivesInOrder(GridClock clock) throws Exception {
        var one = new Instance(database, PATIENT);
        one.commit(() -> IntStream.range(0, 600)
                .forEach(number -> one.outbox.write(Write.of(new Attachment(number, new byte[number < 6 ? 3 << 20 : 0]))
                        .unless(Query.of(Attachment.class).where("number").atLeast(number)))));
        clock.awaitIdle();

        assertThat(space.contents(Query.of(Attachment.class)).map(Attachment::number))
                .containsExactlyElementsOf(IntStream.range(0, 600).boxed().toList());
    }

    /** Rows that a release has stored must stay readable. */
    @GridTest
    void payloads_ofTheFirstFormat_areRelayed(GridClock clock) throws Exception {
        var one = new Instance(database, PATIENT);
        space.write(Write.of(new Mail("bob")));
        String type = "01296f72672e6772696473706163652e737072696e672e4f7574626f7852656c617954657374244d61696c"
                + "0102746f106a6176612e6c616e672e537472696e67";
        String removal = "02" + type + "0100010004031062003668735c";
        String write = "01" + type + "0606106164610000000000000003e80000000005265c0000ffffffffffffffff7f01" + type
                + "0100000001016b80b8992929ffb81a";
        for (String payload : List.of(removal, write)) {
            new OutboxTable(new OutboxDatabase(database), "gridspace_outbox", false)
                    .insertAlone(HexFormat.of().parseHex(payload));
        }
        one.relay.start();
        clock.awaitIdle();

        assertThat(mails()).containsExactly("ada");
    }
}
