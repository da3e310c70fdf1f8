package org.gridspace.admin.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.queue.QueueAccount;
import org.gridspace.admin.queue.QueueSummary;
import org.gridspace.admin.queue.SpaceAccount;
import org.gridspace.client.Claim;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.client.Write;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Tests the account of a queue and its problem against a space in this process. */
class QueueAccountTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Query<Order> ORDERS = Query.of(Order.class);
    private static final Query<Page> PAGES = Query.of(Page.class);
    private static final Query<Page> NEW = PAGES.where("state").is("NEW");

    private SpaceServer server;
    private RemoteSpace remote;
    private TypedSpace space;
    private SpacePoller sight;

    record Order(int id) {}

    record Page(String tenant, String state) {}

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        remote = new RemoteSpace(server.address());
        space = remote.typed();
        sight = new SpacePoller("shop", new SingleSpaceDirectory(server.address(), Identity.ANONYMOUS, List::of));
        for (int id = 1; id <= 10; id++) {
            space.write(new Order(id), TypedSpace.FOREVER);
        }
    }

    @AfterEach
    void stop() throws Exception {
        sight.close();
        remote.client().close();
        server.close();
    }

    private void takeAndAbort(int times, int entries) throws Exception {
        for (int i = 0; i < times; i++) {
            try (TypedTransaction step = space.begin(LONG)) {
                for (int each = 0; each < entries; each++) {
                    step.space().take(ORDERS, LONG).orElseThrow();
                }
            }
        }
    }

    /** Runs an action in a session that ends afterwards. */
    private void inProgram(ThrowingConsumer<SpaceClient> action) throws Throwable {
        try (SpaceClient client = SpaceClient.connect(server.address())) {
            action.accept(client);
        }
    }

    private static PackedEntry anyOrder() throws Exception {
        return new PackedEntry(new EntryCodec().packObject(new Order(0)).type(), PackedFields.pack(new byte[1][]));
    }

    private void takeOneAndLeave() throws Throwable {
        inProgram(client -> client.takePacked(anyOrder(), 0).future().get());
        await().until(() -> sight.refresh().figures().clients() == 2);
    }

    /** Returns the account as it will be if nothing happens for some time. */
    private SpaceAccount after(Duration time) throws Exception {
        Answer.Accounts now = sight.space().queries().accounts().get();
        SpaceAccount account = SpaceAccount.of(
                new CommandHints("shop", ""),
                new Answer.Accounts(now.nowMillis() + time.toMillis(), 0, 0, now.classes(), 0, now.shortage(), "", 0));
        for (AccountFigures each : now.classes()) {
            AccountFigures.Sizes sizes = each.sizes();
            assertThat(each.parts().stream()
                            .mapToLong(AccountFigures.Part::count)
                            .sum())
                    .isEqualTo(sizes.ready() + sizes.held() + sizes.delayed() + sizes.dead());
        }
        return account;
    }

    private void assertProblem(String cause, String... facts) throws Exception {
        assertThat(after(LONG).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.cause()).isEqualTo(cause);
            assertThat(problem.toString()).contains(facts);
        });
    }

    private QueueAccount account(Class<?> type) throws Exception {
        return after(Duration.ZERO).queues().stream()
                .filter(each -> each.className().equals(type.getName()))
                .findFirst()
                .orElseThrow();
    }

    private List<String> statesOf(Class<?> type) throws Exception {
        return account(type).states().stream()
                .map(share -> (share.count() + " " + share.state() + " " + share.ahead()).strip())
                .toList();
    }

    private void writePages(int count, IntFunction<Page> page) {
        for (int from = 0; from < count; from += 10_000) {
            space.writeAll(
                    IntStream.range(from, Math.min(count, from + 10_000))
                            .mapToObj(page)
                            .toList(),
                    TypedSpace.FOREVER);
        }
    }

    private <T> Claim<T> claim(Query<T> query) throws InterruptedException {
        return space.claim(query, Retry.attempts(9), LONG).orElseThrow();
    }

    /** Handles one entry, and ends the session. The next call starts another. */
    private void finishOneAndLeave(Query<Page> query) throws Exception {
        claim(query).commit(List.of());
        remote.client().close();
        await().until(() -> account(Page.class).consumers().stream().noneMatch(QueueAccount.Consumer::present));
    }

    @Test
    void entries_inEveryState_areAccountedForWithEvidence() throws Exception {
        writePages(15, i -> new Page("t" + i % 5, "NEW"));
        writePages(2, i -> new Page("t9", "ODD"));
        space.write(Write.of(new Page("t8", "NEW")).after(Duration.ofHours(2)));
        Query<Page> inOrder = NEW.oneAtATime("tenant");
        claim(inOrder).reject("no street");
        claim(inOrder).retryIn(Duration.ofHours(1), "no stock");
        claim(inOrder).postpone(Duration.ofHours(1), "closed");
        try (Claim<Page> running = claim(inOrder)) {
            assertThat(statesOf(Page.class))
                    .containsExactly(
                            "1 running",
                            "1 planned",
                            "1 postponed",
                            "1 retrying",
                            "1 dead",
                            "2 behind running",
                            "2 behind postponed",
                            "2 behind retrying",
                            "2 behind dead",
                            "3 busy",
                            "2 unwanted");
            assertThat(account(Page.class).toString())
                    .contains("exact=true", "“no street”", "“no stock”", "“closed”", "due in 1 h 59 min", "tenant “t0”")
                    .contains("state = “NEW”, one at a time per tenant", "match the query of no consumer");
            assertThat(account(Page.class).keys().get(0)).isEqualTo(new QueueAccount.Key("“t4”", 3, 0));
            assertThat(sight.refresh().queues().get(0))
                    .extracting(QueueSummary::ready, QueueSummary::behind)
                    .containsExactly(7L, 6L);
            assertThat(sight.seen().classes().getFirst().held()).isOne();
        }
    }

    @Test
    void stage_thatHasLeftWhileAnotherRuns_isNamedWithItsQuery() throws Exception {
        writePages(6, i -> new Page("ada", i < 5 ? "NEW" : "DONE"));
        finishOneAndLeave(NEW);
        claim(PAGES.where("state").is("DONE")).commit(List.of());

        assertThat(after(Duration.ofSeconds(50)).problems()).isEmpty();
        assertProblem(
                "unwanted",
                "4 Page entries with state = “NEW”",
                "process " + ProcessHandle.current().pid());
        assertThat(account(Page.class).consumers())
                .extracting(QueueAccount.Consumer::present)
                .containsExactly(true, false);
    }

    @Test
    void results_thatStayInTheirClass_areData() throws Exception {
        writePages(1, i -> new Page("ada", "NEW"));
        claim(NEW).commit(List.of(new Page("ada", "DONE")));

        assertThat(statesOf(Page.class)).containsExactly("1 data");
    }

    @Test
    void table_fromWhichAProgramTakesByKey_isData() throws Exception {
        writePages(40, i -> new Page("t" + i, "NEW"));
        for (int i = 0; i < 30; i++) {
            space.write(space.take(PAGES.where("tenant").is("t" + i), LONG).orElseThrow(), TypedSpace.FOREVER);
        }

        assertThat(statesOf(Page.class)).containsExactly("40 data");
    }

    @Test
    void entries_thatAProgramHasUpdatedById_areData() throws Exception {
        writePages(12, i -> new Page("t" + i, "NEW"));
        for (int i = 0; i < 7; i++) {
            try (TypedTransaction update = space.begin(LONG)) {
                Page old = update.space()
                        .take(PAGES.where("tenant").is("t" + i), LONG)
                        .orElseThrow();
                update.space().write(new Page(old.tenant(), "PAID"), TypedSpace.FOREVER);
                update.commit();
            }
        }
        assertThat(statesOf(Page.class)).containsExactly("12 data");

        remote.client().close();
        await().until(() -> account(Page.class).consumers().stream().noneMatch(QueueAccount.Consumer::present));

        assertThat(after(LONG).problems()).isEmpty();
    }

    @Test
    void entries_thatATakerHasWrittenForItself_areNoUpdates() throws Exception {
        writePages(1, _ -> new Page("ada", "NEW"));
        space.take(NEW, LONG).orElseThrow();

        writePages(5, _ -> new Page("ada", "NEW"));

        assertThat(statesOf(Page.class)).containsExactly("5 busy");
    }

    @Test
    void stages_thatHaveBothLeft_areNotCountedUnderOneQuery() throws Exception {
        writePages(9, i -> new Page("ada", i < 5 ? "NEW" : "PAID"));
        finishOneAndLeave(NEW);
        finishOneAndLeave(PAGES.where("state").is("PAID"));

        assertProblem("unwanted", "7 Page entries have had no consumer", "some of these", "state = “NEW”");
    }

    @Test
    void keysAndReasons_ofThousandsOfEntries_areExact() throws Exception {
        writePages(6_057, i -> new Page(i >= 10 && i % 100 == 0 && i <= 4_700 ? "small" : "big", "NEW"));
        for (int i = 0; i < 10; i++) {
            claim(NEW).retryIn(Duration.ofHours(1), i < 4 ? "no stock" : "no tax rate");
        }
        claim(NEW.atATime(2, "tenant")).commit(List.of());
        space.pause(Page.class);

        QueueAccount account = account(Page.class);

        assertThat(account.exact()).isTrue();
        assertThat(account.keys())
                .containsExactly(new QueueAccount.Key("“big”", 5_999, 0), new QueueAccount.Key("“small”", 47, 0));
        assertThat(account.reasons()).extracting(QueueAccount.Reason::count).containsExactly(6L, 4L);
    }

    @Test
    void failures_ofOnePlaceWithDifferentMessages_areNotCalledEqual() throws Exception {
        for (int i = 0; i < 8; i++) {
            claim(ORDERS)
                    .reject("IOException: " + (i < 6 ? "503: unavailable" : "400: card is invalid")
                            + ", at Pay.java:7");
        }

        assertProblem("failing", "503: unavailable", "6 of them failed like this");
    }

    @Test
    void deadEntry_besideMoreClassesThanOnePage_isAProblemAndComesFirst() throws Exception {
        claim(ORDERS).reject("no street");
        byte[] fields = PackedFields.pack(new byte[0][]);
        var queries = remote.client().queries();
        var written = new ArrayList<CompletableFuture<Long>>();
        for (int i = 0; i < 1_100; i++) {
            var entry =
                    new PackedEntry(new EntryType(List.of(new EntryType.Level("shop.Other" + i, List.of()))), fields);
            IntStream.range(0, 11).forEach(_ -> written.add(queries.write(entry, Long.MAX_VALUE)));
        }
        written.forEach(CompletableFuture::join);

        SpaceOverview seen = sight.refresh();

        assertThat(seen.figures().entries()).isEqualTo(12_110);
        assertThat(seen.queues())
                .hasSize(1_101)
                .first()
                .extracting(QueueSummary::dead)
                .isEqualTo(1L);
        assertThat(seen.alerts()).singleElement().asString().contains("Order #1 is dead");
    }

    @Test
    void query_ofThePreviousRelease_isRefusedAndTheSessionGoesOn() throws Exception {
        Claim<Order> held = claim(ORDERS);

        assertThatThrownBy(() -> remote.client()
                        .queries()
                        .look(new Question.Retired(20, List.of()), Answer.class)
                        .get())
                .hasMessageContaining("start it with the current jars");

        held.commit(List.of());
    }

    @Test
    void program_withVeryManyQueries_wantsEveryEntry() throws Exception {
        writePages(80, i -> new Page("t" + i % 40, "NEW"));
        for (int i = 0; i < 40; i++) {
            claim(PAGES.where("tenant").is("t" + i)).commit(List.of());
        }

        assertThat(statesOf(Page.class)).containsExactly("40 busy");
    }

    @Test
    void largeBacklog_isEstimatedWithoutLosingItsEnds() throws Exception {
        writePages(4, i -> new Page("old", "OLD"));
        writePages(60_000, i -> new Page(i % 4 == 0 ? "t" + i % 3 : "big", "NEW"));
        finishOneAndLeave(PAGES.where("state").is("OLD"));
        claim(NEW.atATime(2, "tenant")).retryIn(Duration.ofHours(1), "no stock");

        QueueAccount account = account(Page.class);
        assertThat(account.exact()).isFalse();
        assertThat(statesOf(Page.class)).containsExactly("1 retrying", "60000 busy", "3 unwanted");
        assertThat(account.keys().get(0).value()).isEqualTo("“big”");
        assertThat(account.keys().get(0).count())
                .isCloseTo(44_999, within(account.keys().get(0).error()));
        assertThat(account.keys().get(0).error()).isBetween(1L, 7_000L);
    }

    @Test
    void entry_thatRetriesAmongManyPlannedOnes_isFound() throws Exception {
        List<Write> planned =
                Collections.nCopies(3_000, Write.of(new Page("ada", "NEW")).after(Duration.ofDays(1)));
        space.writeAll(planned);
        writePages(1, i -> new Page("bob", "NEW"));
        claim(NEW).retryIn(Duration.ofHours(1), "no stock");
        space.writeAll(planned);

        assertThat(statesOf(Page.class)).containsExactly("6000 planned", "1 retrying");
        assertProblem("poison", "keeps failing", "no stock");
    }

    @Test
    void reason_ofAFailureBeforeAPostponement_isShownAlone() throws Exception {
        claim(ORDERS).retryIn(Duration.ofHours(1), "no tax office" + ".".repeat(400) + "; then postponed: no worker");

        assertThat(account(Order.class).reasons())
                .singleElement()
                .satisfies(reason ->
                        assertThat(reason.text()).startsWith("no tax office").hasSizeLessThan(310));
    }

    @Test
    void entry_abortedAgainAndAgain_isNamedAfterAMinuteUntilItIsFinished() throws Exception {
        takeAndAbort(200, 1);
        assertThat(sight.refresh().alerts()).isEmpty();
        assertProblem("poison", "Order #1 ", "aborted");

        space.take(ORDERS, LONG).orElseThrow();
        assertThat(after(LONG).problems()).isEmpty();
    }

    @Test
    void batch_largerThanTheTableOfReturns_isStillNoticed() throws Exception {
        space.writeAll(IntStream.range(0, 1100).mapToObj(Order::new).toList(), TypedSpace.FOREVER);
        takeAndAbort(3, 1100);
        assertProblem("poison", "aborted");
    }

    @Test
    void entry_whoseTransactionsExpire_isNamed() throws Exception {
        var bell = new SpacePollerTest.Bell();
        remote.client().write(bell, Long.MAX_VALUE).get();
        for (int i = 0; i < 3; i++) {
            remote.client().takeHeld(bell, LONG.toMillis(), 1).future().get();
        }
        remote.client().read(bell, LONG.toMillis()).future().get();
        assertProblem("poison", "Bell #11 ", "expired");
    }

    @Test
    void entry_whoseSessionsEnd_isNamed() throws Throwable {
        var bell = new SpacePollerTest.Bell();
        remote.client().write(bell, Long.MAX_VALUE).get();
        for (int i = 0; i < 3; i++) {
            inProgram(client -> client.takeHeld(bell, LONG.toMillis(), LONG.toMillis())
                    .future()
                    .get());
        }
        remote.client()
                .takeHeld(bell, LONG.toMillis(), LONG.toMillis())
                .future()
                .get();
        assertProblem("poison", "Bell #11 ", "program that had taken it ended");
    }

    @Test
    void claim_thatKeepsFailing_isNamedThenDeadThenForgotten() throws Exception {
        for (int i = 0; i < 3; i++) {
            claim(ORDERS).retryIn(Duration.ZERO, "no stock");
        }
        assertProblem("poison", "Order #1 ", "no stock");

        claim(ORDERS).reject("no \033[2Jstreet" + "x".repeat(900));
        assertThat(sight.refresh().alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.title()).contains("Order #1 is dead", "street").hasSizeLessThan(120);
            assertThat(alert.more()).contains("Order' --revive").doesNotContain("\033");
            assertThat(alert.page()).isEqualTo("dead/" + Order.class.getName());
        });

        assertThat(space.revive(ORDERS)).isOne();
        assertThat(after(LONG).problems()).isEmpty();
    }

    @Test
    void deadEntry_thatMakesWritesSkip_isNamedWithThem() throws Exception {
        Write nightly = Write.of(new Page("ada", "NEW")).unless(PAGES);
        assertThat(space.write(nightly)).isTrue();
        assertThat(space.write(nightly)).isFalse();
        claim(PAGES).reject("no paper");
        assertThat(space.write(nightly)).isFalse();
        assertThat(space.write(nightly)).isFalse();

        assertProblem("dead", "no paper", "2 writes", "skipped");
    }

    @Test
    void class_thatNobodyHasEverTaken_isData() throws Exception {
        assertThat(space.take(ORDERS.where("id").is(0), Duration.ZERO)).isEmpty();

        assertThat(after(Duration.ofDays(1)).problems()).isEmpty();
        assertThat(statesOf(Order.class)).containsExactly("10 data");
    }

    @Test
    void entries_whoseConsumerHasGone_areAProblemUnlessTheyAreMostlyRead() throws Throwable {
        takeOneAndLeave();
        space.read(ORDERS, LONG).orElseThrow();
        assertProblem("unwanted", "9 Order entries", "Start their consumer");

        space.read(ORDERS, LONG).orElseThrow();
        assertThat(after(LONG).problems()).isEmpty();
    }

    @Test
    void entries_ofAPausedClass_areAProblemAfterAMinute() throws Exception {
        space.pause(Order.class);

        assertThat(after(Duration.ofSeconds(50)).problems()).isEmpty();
        assertProblem("paused", "Order is paused", "10 entries", "queues resume shop '" + Order.class.getName() + "'");
        assertThat(after(LONG).problems().toString()).containsOnlyOnce("is paused");
    }

    @Test
    void states_ofSeveralWithAProblem_eachHaveTheirRemedyAndTheLargestIsFirst() throws Exception {
        writePages(9, i -> new Page("ada", "NEW"));
        finishOneAndLeave(NEW);
        space.write(new Page("bob", "DONE"), TypedSpace.FOREVER);
        claim(PAGES.where("state").is("DONE")).reject("no street");

        assertThat(after(LONG).problems())
                .satisfiesExactly(
                        first -> assertThat(first.toString())
                                .contains("unwanted", "8 Page entries", "Start their consumer"),
                        second -> assertThat(second.toString()).contains("is dead", "--revive"));
    }

    private void failAll(int entries) throws InterruptedException {
        for (int i = 0; i < entries; i++) {
            claim(ORDERS).retryIn(Duration.ofHours(1), "no answer");
        }
    }

    private void retryOneWithSuccess() throws InterruptedException {
        claim(ORDERS).retryIn(Duration.ZERO, "no answer");
        claim(ORDERS).commit(List.of());
    }

    @Test
    void failures_afterWhichOnlyOtherEntriesSucceed_haveNotEnded() throws Exception {
        failAll(8);
        claim(ORDERS).commit(List.of());
        assertProblem("failing", "8 of the last 9");
        for (int id = 11; id < 40; id++) {
            space.write(new Order(id), TypedSpace.FOREVER);
            claim(ORDERS).commit(List.of());
        }
        claim(ORDERS).commit(List.of());
        assertProblem("poison", "8 Order entries", "no answer");
    }

    @Test
    void entries_ofAnOutageThatIsOver_onlyWaitForTheirRetry() throws Exception {
        failAll(8);
        assertProblem("failing", "no answer");
        assertThat(after(LONG).problems().toString()).containsOnlyOnce("no answer");
        retryOneWithSuccess();

        assertThat(after(Duration.ofSeconds(50)).problems()).isEmpty();
        assertProblem("backoff", "8 Order entries still wait for a retry", "no answer", "queues retry");
        assertProblem("backoff", "wait up to 5");
        assertThat(after(Duration.ofSeconds(3_550)).problems()).isEmpty();
    }

    @Test
    void entries_ofAnOutageThatIsOver_waitForAConsumerOnceTheyAreDue() throws Exception {
        for (int round = 0; round < 2; round++) {
            var claims = new ArrayList<Claim<Order>>();
            for (int i = 0; i < 10; i++) {
                claims.add(claim(ORDERS));
            }
            claims.forEach(claim -> claim.retryIn(Duration.ZERO, "no answer"));
        }
        assertThat(statesOf(Order.class)).containsExactly("10 retrying");

        claim(ORDERS).commit(List.of());

        assertThat(statesOf(Order.class)).containsExactly("9 busy");
    }

    @Test
    void badRelease_thatIsBeingReplaced_remainsTheCause() throws Exception {
        writePages(9, i -> new Page("ada", "NEW"));
        finishOneAndLeave(NEW);
        for (int i = 0; i < 8; i++) {
            claim(NEW).retryIn(Duration.ofHours(1), "unknown format");
        }
        assertProblem("release", "unknown format");

        remote.client().close();
        await().until(() -> account(Page.class).consumers().stream().noneMatch(QueueAccount.Consumer::present));

        assertProblem("release", "unknown format");
    }

    @Test
    void entries_whoseFailingConsumerWasReplaced_onlyWaitForTheirRetry() throws Exception {
        failAll(10);
        remote.client().close();
        await().until(() -> account(Order.class).consumers().stream().noneMatch(QueueAccount.Consumer::present));
        assertThat(space.claim(ORDERS, Retry.attempts(9), Duration.ZERO)).isEmpty();

        assertProblem("backoff", "10 Order entries");
    }

    @Test
    void entry_thatExceedsASandboxsLimit_hasTheLimitInItsTitle() throws Exception {
        claim(ORDERS).reject("the sandbox process exceeded the limit memory: 256 MB");

        assertThat(after(LONG).problems().get(0).title()).contains("the limit memory");
    }

    @Test
    void deadEntry_withAShortReason_hasItQuotedOnce() throws Exception {
        claim(ORDERS).reject("no street");

        assertThat(after(LONG).problems().toString()).containsOnlyOnce("no street");
    }

    @Test
    void program_withVeryManyQueries_keepsItsGroups() throws Exception {
        writePages(80, i -> new Page("t" + i % 40, "S" + i % 40));
        for (int i = 0; i < 40; i++) {
            claim(PAGES.where("state").is("S" + i).oneAtATime("tenant")).reject("no street");
        }

        assertThat(statesOf(Page.class)).containsExactly("40 dead", "40 behind dead");
        assertThat(account(Page.class).keyField()).isEqualTo("tenant");
    }
}
