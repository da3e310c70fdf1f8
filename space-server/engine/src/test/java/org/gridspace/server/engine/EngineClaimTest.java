package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.TypePartition;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClaimRequest.Release.Kind;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Tests the rules for claims, delayed entries and dead entries by example. */
class EngineClaimTest extends EngineScenario {
    private static final EncodedTemplate ANY = new EncodedTemplate(0, new byte[0]);
    private static final RetryPolicy TWICE = new RetryPolicy(2, 100, 100);

    @BeforeEach
    void raiseLevel(TestInfo test) {
        boolean isBelow = test.getDisplayName().contains("belowTheirLevel");
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONSUMERS - (isBelow ? 1 : 0)));
    }

    private CommandOutcome ask(LongFunction<Operation> request) {
        return apply(origin().asks(request));
    }

    private List<AttemptedEntry> claim(int count, int ahead) {
        CommandOutcome outcome = ask(n -> new ClaimRequest.Claim(n, ANY, 0, TWICE, count, ahead));
        return outcome instanceof CommandOutcome.NothingFound
                ? List.of()
                : ((CommandOutcome.Attempted) outcome).entries();
    }

    private AttemptedEntry claimOne() {
        return claim(1, 0).get(0);
    }

    private void release(AttemptedEntry claim, Kind kind, long delay) {
        release(claim, kind, delay, "because");
    }

    private void release(AttemptedEntry claim, Kind kind, long delay, String reason) {
        assertThat(ask(n -> new ClaimRequest.Release(n, claim.transaction(), kind, delay, reason)))
                .isEqualTo(new CommandOutcome.Done());
    }

    private long writeAfter(long delay, long lease, String value) {
        return ((CommandOutcome.Written)
                        ask(n -> new ClaimRequest.WriteAfter(n, entry(lease, base, value, "b"), delay)))
                .entryId();
    }

    private List<AttemptedEntry> dead() {
        return ((CommandOutcome.Attempted) ask(n -> new ClaimRequest.ListDead(n, ANY, 0))).entries();
    }

    @Test
    void equalReasons_areStoredOnce_alsoAfterASnapshot() throws Exception {
        writeAfter(0, FOREVER, "a");
        writeAfter(0, FOREVER, "b");
        release(claimOne(), Kind.REJECTED, 0, "x".repeat(1_000));
        long once = new SpaceUsage(engine).reasonBytes();
        release(claimOne(), Kind.REJECTED, 0, "x".repeat(1_000));
        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(1), EngineLimits.DEFAULT);

        for (SpaceEngine each : List.of(engine, restored)) {
            assertThat(new SpaceUsage(each).reasonBytes()).isEqualTo(once).isGreaterThan(2_000);
            var rows = List.copyOf(each.state().store().attempts().freeze().values());
            assertThat(rows.get(0).reason()).isSameAs(rows.get(1).reason());
        }
        ask(n -> new ClaimRequest.Revive(n, ANY, 0, Long.MAX_VALUE, true));
        assertThat(new SpaceUsage(engine).attemptBytes()).isZero();
    }

    private void assertRefused(int type, String text) {
        EncodedTemplate template = template(type, null, null);
        long stored =
                ((CommandOutcome.Written) ask(n -> new Request.Write(n, 0, entry(FOREVER, type, "j", "0")))).entryId();
        assertThat(Stream.of(
                        ask(n -> new ClaimRequest.Replace(n, stored, template.fields())),
                        ask(n -> new ClaimRequest.Claim(n, template, 0, TWICE, 1, 0)),
                        ask(n -> new ClaimRequest.WriteAfter(n, entry(FOREVER, type, "a", "b"), 1)),
                        ask(n -> new ClaimRequest.ListDead(n, template, 0)),
                        ask(n -> new ClaimRequest.Revive(n, template, 0, FOREVER, false))))
                .allSatisfy(outcome -> assertThat(outcome).asString().contains("BAD_REQUEST", text));
    }

    @Test
    void requests_belowTheirLevel_areRefused() {
        assertRefused(base, "feature level 6");
        long transaction = begin(FOREVER);
        assertThat(ask(n -> new ClaimRequest.Release(n, transaction, Kind.FAILED, 0, "because")))
                .hasFieldOrPropertyWithValue("reason", Refusal.UNKNOWN_TRANSACTION);
    }

    @Test
    void requests_forJobEntries_areRefusedOrSkipThem() {
        int jobEntry = define(new EntryType(List.of(level("org.gridspace.job.JobEntry", "job", "name"))));
        write(jobEntry, "j", "1");
        assertRefused(jobEntry, "runs jobs");
        assertThat(ask(n -> new ClaimRequest.Claim(n, ANY, FOREVER, TWICE, 1, 0)))
                .isEqualTo(new CommandOutcome.Blocked());
        write(jobEntry, "j", "2");
        assertThat(completed).isEmpty();
    }

    @Test
    void claim_ofAnEntryThatHasFailed_hasTheStartOfTheReasonFromLevel7() {
        write(base, "a", "b");
        release(claimOne(), Kind.FAILED_WITH_DELAY, 0, "x".repeat(79) + "\uD83D\uDE00 and more");
        AttemptedEntry before = claimOne();
        ask(n -> new Request.Abort(n, before.transaction()));

        apply(new ServiceCommand.RaiseLevel(FeatureLevel.REASONS_IN_CLAIMS));

        assertThat(before.reason()).isEmpty();
        assertThat(claimOne().reason()).isEqualTo("x".repeat(79));
    }

    @Test
    void ifExists_whileAnEntryWaitsForItsRetry_waitsFromLevel7AndAlsoAfterASnapshot() throws Exception {
        write(base, "early", "b");
        release(claimOne(), Kind.FAILED_WITH_DELAY, 5_000);
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.WAITING_ENTRIES));
        assertThat(ifExists("early")).isEqualTo(new CommandOutcome.NothingFound());

        write(base, "a", "b");
        AttemptedEntry claim = claimOne();
        assertThat(ifExists("a")).isEqualTo(new CommandOutcome.Blocked());
        release(claim, Kind.FAILED, 0);
        assertThat(ifExists("a")).isEqualTo(new CommandOutcome.Blocked());
        assertThat(ifExists("other")).isEqualTo(new CommandOutcome.NothingFound());
        assertThat(completed).isEmpty();
        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(1), EngineLimits.DEFAULT);
        assertThat(restored.state().store().attempts().retrying().toLongArray())
                .containsExactly(claim.entry().entryId());

        now += 100;
        claimOne();
        assertThat(completed).hasSize(2).noneMatch(each -> each.contains("nothing"));
    }

    @Test
    void ifExists_whenAnEntryIsPostponedDelayedDeadOrGone_doesNotWait() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.WAITING_ENTRIES));
        writeAfter(5_000, FOREVER, "a");
        write(base, "a", "postponed");
        release(claimOne(), Kind.FAILED_WITH_DELAY, 0);
        release(claimOne(), Kind.POSTPONED, 5_000);
        write(base, "a", "dead");
        release(claimOne(), Kind.REJECTED, 0);
        assertThat(ifExists("a")).isEqualTo(new CommandOutcome.NothingFound());

        write(50, base, "a", "expiring");
        release(claimOne(), Kind.FAILED, 0);
        assertThat(ifExists("a")).isEqualTo(new CommandOutcome.Blocked());
        now += 50;
        dead();
        assertThat(completed).singleElement().asString().contains("nothing");
    }

    @Test
    void retryNow_endsOnlyTheDelaysAfterAFailure_andKeepsTheAttempts() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONDITIONS));
        writeAfter(5_000, FOREVER, "later");
        write(base, "a", "postponed");
        release(claimOne(), Kind.POSTPONED, 5_000);
        write(sub, "a", "failed", "c");
        AttemptedEntry failed = claimOne();
        release(failed, Kind.FAILED_WITH_DELAY, 5_000);

        ask(n -> new ClaimRequest.Throttle(n, "Other", ClaimRequest.Throttle.Kind.RETRY, 0, 0));
        assertThat(claim(9, 0)).isEmpty();
        ask(n -> new ClaimRequest.Throttle(n, "Base", ClaimRequest.Throttle.Kind.RETRY, 0, 0));

        assertThat(engine.nextDeadlineMillis()).isEqualTo(now);
        assertThat(claim(9, 0)).singleElement().satisfies(again -> {
            assertThat(again.entry().entryId()).isEqualTo(failed.entry().entryId());
            assertThat(again.failedAttempts()).isOne();
        });
    }

    @Test
    void endDelay_ofEachKind_changesOnlyItsEntries() {
        apply(new ServiceCommand.RaiseLevel(ClaimRequest.EndDelay.SINCE - 1));
        long planned = writeAfter(5_000, FOREVER, "planned");
        long postponed = writeAfter(0, FOREVER, "postponed");
        release(claimOne(), Kind.POSTPONED, 5_000, "not yet");
        long failed = writeAfter(0, FOREVER, "failed");
        release(claimOne(), Kind.FAILED_WITH_DELAY, 5_000);
        assertThat(endDelay(ClaimRequest.EndDelay.Kind.RETRY)).asString().contains("BAD_REQUEST");
        apply(new ServiceCommand.RaiseLevel(ClaimRequest.EndDelay.SINCE));

        assertThat(changedBy(ClaimRequest.EndDelay.Kind.RETRY)).containsExactly(failed);
        AttemptedEntry again = claimOne();
        assertThat(again.failedAttempts()).isOne();
        release(again, Kind.FAILED_WITH_DELAY, 0);
        assertThat(changedBy(ClaimRequest.EndDelay.Kind.GIVE_UP)).containsExactly(postponed);
        assertThat(dead()).extracting(AttemptedEntry::reason).containsExactly("not yet", "because");
        assertThat(changedBy(ClaimRequest.EndDelay.Kind.ADVANCE)).containsExactly(planned);
        assertThat(claimOne().entry().entryId()).isEqualTo(planned);
    }

    private CommandOutcome endDelay(ClaimRequest.EndDelay.Kind kind) {
        return ask(n -> new ClaimRequest.EndDelay(n, ANY, 0, Long.MAX_VALUE, kind));
    }

    private long[] changedBy(ClaimRequest.EndDelay.Kind kind) {
        return ((CommandOutcome.Committed) endDelay(kind)).entryIds();
    }

    @Test
    void retryNow_withALargeBacklog_offersEveryEntryInOrder() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONDITIONS));
        var failed = new ArrayList<Long>();
        for (int i = 0; i < 3 * RequestLimits.CLAIMED_ENTRIES; i++) {
            write(sub, "a", "b", "c");
            AttemptedEntry claim = claimOne();
            release(claim, Kind.FAILED_WITH_DELAY, 1_000_000 - i % 1_000);
            failed.add(claim.entry().entryId());
        }

        ask(n -> new ClaimRequest.Throttle(n, "Base", ClaimRequest.Throttle.Kind.RETRY, 0, 0));

        assertThat(Stream.generate(() -> claim(RequestLimits.CLAIMED_ENTRIES, 0))
                        .takeWhile(batch -> !batch.isEmpty())
                        .flatMap(List::stream)
                        .map(again -> again.entry().entryId())
                        .toList())
                .isEqualTo(failed);
    }

    private CommandOutcome ifExists(String value) {
        return apply(match(MatchKind.READ_IF_EXISTS, 0, FOREVER, 0, base, value, null));
    }

    @Test
    void renewal_ofAnEntryWrittenWithADelay_countsFromItsDueTimeFromLevel7() {
        long delayed = writeAfter(4_000, 1_000, "a");
        assertThat(renew(delayed, 6_000)).isEqualTo(new CommandOutcome.Granted(now + 6_000));
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.WAITING_ENTRIES));
        assertThat(renew(delayed, 2_000)).isEqualTo(new CommandOutcome.Granted(now + 6_000));

        long postponed = writeAfter(0, FOREVER, "b");
        release(claimOne(), Kind.POSTPONED, 4_000);
        assertThat(renew(postponed, 5_000)).isEqualTo(new CommandOutcome.Granted(now + 5_000));
    }

    private CommandOutcome renew(long entry, long leaseMillis) {
        return ask(n -> new Request.RenewLease(n, LeaseKind.ENTRY, entry, leaseMillis));
    }

    @Test
    void entry_thatKeepsFailing_isDelayedThenDeadUntilRevived() {
        write(base, "a", "b");
        release(claimOne(), Kind.FAILED, 0);
        now += 99;
        assertThat(claim(1, 0)).isEmpty();
        now++;
        AttemptedEntry second = claimOne();
        assertThat(second.failedAttempts()).isOne();
        release(second, Kind.FAILED, 0);
        now += 1_000;
        assertThat(take(base, null, null)).isEqualTo("nothing");
        assertThat(dead())
                .extracting(each -> each.failedAttempts() + each.reason())
                .containsExactly("2because");

        ask(n -> new ClaimRequest.Revive(n, ANY, 0, FOREVER, false));
        assertThat(claimOne().failedAttempts()).isZero();
    }

    @Test
    void claim_endedOnPurposeOrByANewLeader_countsNoAttempt() {
        write(base, "a", "b");
        release(claimOne(), Kind.POSTPONED, 0);
        long aborted = claimOne().transaction();
        ask(n -> new Request.Abort(n, aborted));
        claimOne();
        apply(new IdempotentCommand.CloseSession(session));
        session = open(2, 10_000);
        claimOne();
        now += 60_000;
        apply(new ServiceCommand.BeginTerm(1));
        assertThat(claim(1, 0)).as("the claim outlasts the change of leader").isEmpty();
        apply(new IdempotentCommand.AbandonSession(session));
        session = open(3, 10_000);
        assertThat(claimOne().failedAttempts()).isZero();
    }

    private String reasonOf(long id) {
        return engine.state().store().attempts().get(id).reason();
    }

    @Test
    void postponements_afterAFailure_keepItsReasonAndAddOnlyTheLatest() {
        long id = writeAfter(0, FOREVER, "a");
        release(claimOne(), Kind.FAILED_WITH_DELAY, 0, "no tax office");
        release(claimOne(), Kind.POSTPONED, 0, "the space is full");
        release(claimOne(), Kind.POSTPONED, 0, "no worker");
        assertThat(reasonOf(id)).isEqualTo("no tax office; then postponed: no worker");

        apply(new IdempotentCommand.CutShort(0, false, claimOne().transaction()));
        assertThat(reasonOf(id)).endsWith("aborted its claim; before that: no tax office");
    }

    @Test
    void postponement_withTwoLongReasons_keepsTheStartOfEach() {
        long id = writeAfter(0, FOREVER, "a");
        release(claimOne(), Kind.FAILED_WITH_DELAY, 0, "f".repeat(RequestLimits.REASON_CHARS));
        release(claimOne(), Kind.POSTPONED, 0, "p".repeat(RequestLimits.REASON_CHARS));
        assertThat(reasonOf(id)).hasSize(RequestLimits.REASON_CHARS).contains("f".repeat(400), "p".repeat(400));
    }

    @Test
    void claim_endedByExpiryOrAnAdministrator_countsAnAttempt() {
        write(base, "a", "b");
        apply(new IdempotentCommand.CutShort(0, false, claimOne().transaction()));
        now += 100;
        assertThat(claimOne().failedAttempts()).isOne();
        now += 10_000;
        session = open(2, 10_000);
        assertThat(dead()).singleElement().asString().contains("failedAttempts=2", "crashed");
    }

    @Test
    void entry_dueWhenTheSessionOfABlockedClaimHasExpired_losesNoAttempt() {
        writeAfter(10_001, FOREVER, "a");
        ask(n -> new ClaimRequest.Claim(n, ANY, FOREVER, TWICE, 1, 0));
        now += 10_001;
        session = open(2, 10_000);
        assertThat(claim(1, 0)).extracting(AttemptedEntry::failedAttempts).containsExactly(0);
    }

    @Test
    void claimAhead_atAnEntryThatHasFailed_ends() {
        Stream.of("1", "2", "3").forEach(value -> write(base, value, "b"));
        List<AttemptedEntry> all = claim(1, 2);
        release(all.get(0), Kind.POSTPONED, 0);
        release(all.get(1), Kind.FAILED_WITH_DELAY, 0);
        release(all.get(2), Kind.POSTPONED, 0);
        assertThat(claim(1, 2)).hasSize(1);
        assertThat(claim(0, 2)).isEmpty();
        assertThat(claim(1, 2)).hasSize(2);
    }

    @Test
    void delayedEntry_whenDue_countsAsWrittenOnlyOnceAndStartsItsLease() {
        ask(n -> new Request.Register(n, 0, EventKind.WRITTEN, List.of(ANY), FOREVER));
        writeAfter(500, 200, "a");
        assertThat(events).isEmpty();
        now += 500;
        release(claimOne(), Kind.FAILED, 0);
        now += 199;
        assertThat(take(MatchKind.READ, 0, base, null, null)).isEqualTo("a,b");
        assertThat(events).containsExactly("1:1");
        now++;
        assertThat(take(base, null, null)).isEqualTo("nothing");
    }

    @Test
    void entry_delayedForever_isNotDeadAndCanBeCancelled() {
        long id = writeAfter(FOREVER, 1, "a");
        assertThat(dead()).isEmpty();
        assertThat(ask(n -> new Request.CancelLease(n, LeaseKind.ENTRY, id))).isEqualTo(new CommandOutcome.Done());
    }

    @Test
    void dropClientState_countsNoAttemptAndKeepsAttemptsDueTimesAndDeadEntries() {
        Stream.of("dead", "delayed", "claimed").forEach(value -> write(base, value, "b"));
        release(claimOne(), Kind.REJECTED, 0);
        release(claimOne(), Kind.FAILED_WITH_DELAY, 700);
        release(claimOne(), Kind.FAILED_WITH_DELAY, 0);
        claimOne();

        RestoredEngineCleaner.dropClientState(engine);

        session = open(2, 10_000);
        assertThat(dead()).hasSize(1);
        now += 699;
        assertThat(claim(3, 0)).extracting(AttemptedEntry::failedAttempts).containsExactly(1);
        now++;
        assertThat(claim(3, 0)).extracting(AttemptedEntry::failedAttempts).containsExactly(1);
    }

    /** A search visits only the partitions of the sets that it searches, and builds its indexes there. */
    @Test
    void searches_amongManyDelayedAndDeadEntries_visitNoneOfThem() {
        for (int i = 0; i < 50_000; i++) {
            writeAfter(5_000, FOREVER, "a");
            write(base, "a", "b");
            release(claimOne(), Kind.REJECTED, 0);
            apply(new IdempotentCommand.Acknowledge(session, sequence, new long[0]));
        }
        EncodedTemplate wanted = template(base, "a", null);
        assertThat(take(base, "a", null)).isEqualTo("nothing");
        assertThat(text(apply(match(MatchKind.TAKE_IF_EXISTS, 0, FOREVER, 0, base, "a", null))))
                .isEqualTo("nothing");
        assertThat(text(ask(n -> new ClaimRequest.Claim(n, wanted, 0, TWICE, 1, 0))))
                .isEqualTo("nothing");

        assertThat(Stream.of(0, 1, 2, 3).map(engine.state().types().node(base)::partition))
                .allSatisfy(partition -> assertThat(partition.indexes()).isEmpty())
                .extracting(TypePartition::subtreeSize)
                .map(Number::intValue)
                .containsExactly(0, 0, 50_000, 50_000);
        now += 5_000;
        assertThat(claim(1, 0)).hasSize(1);
    }
}
