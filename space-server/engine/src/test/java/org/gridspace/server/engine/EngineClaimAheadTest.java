package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.LongFunction;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.TypeStatistics;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClaimRequest.Release.Kind;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Tests the rules for claims made ahead by example. */
class EngineClaimAheadTest extends EngineScenario {
    private static final int TRANSACTIONS = 20;
    private static final EngineLimits LIMITS =
            new EngineLimits(100, 100, TRANSACTIONS, 100, 100, 100, 1 << 20, 1_000, 64 << 20, 80, 8_000, 100, 12 << 20);
    private static final RetryPolicy TWICE = new RetryPolicy(2, 100, 100);
    private static final long SESSION_MILLIS = 10_000;

    EngineClaimAheadTest() {
        super(LIMITS);
    }

    @BeforeEach
    void raiseLevel(TestInfo test) {
        boolean isBelow = test.getDisplayName().contains("atLevel6");
        apply(new ServiceCommand.RaiseLevel(ClaimRequest.FREE_AHEAD_SINCE - (isBelow ? 1 : 0)));
        engine.keepHistory(() -> Long.MAX_VALUE, number -> "program" + number);
    }

    private CommandOutcome ask(LongFunction<Operation> request) {
        return apply(origin().asks(request));
    }

    private List<AttemptedEntry> claim(int count, int ahead) {
        return claim(count, ahead, ClaimRequest.Claim.NO_GROUPS);
    }

    private List<AttemptedEntry> claim(int count, int ahead, int groupField) {
        CommandOutcome outcome =
                ask(n -> new ClaimRequest.Claim(n, template(base, null, null), 0, TWICE, count, ahead, groupField, 1));
        return outcome instanceof CommandOutcome.NothingFound
                ? List.of()
                : ((CommandOutcome.Attempted) outcome).entries();
    }

    private static List<Long> ids(List<AttemptedEntry> claims) {
        return claims.stream().map(each -> each.entry().entryId()).toList();
    }

    private void writeMany(int count, String value) {
        for (int i = 0; i < count; i++) {
            write(base, "a", value);
        }
    }

    private void release(AttemptedEntry claim, Kind kind) {
        ask(n -> new ClaimRequest.Release(n, claim.transaction(), kind, 0, "because"));
    }

    private void abort(AttemptedEntry claim) {
        ask(n -> new Request.Abort(n, claim.transaction()));
    }

    private void commit(AttemptedEntry claim) {
        ask(n -> new ClaimRequest.WriteIf(n, claim.transaction(), List.of()));
    }

    private void throttle(ClaimRequest.Throttle.Kind kind, int claims) {
        ask(n -> new ClaimRequest.Throttle(n, "Base", kind, claims, 1_000));
    }

    /** Lets the session expire, and opens the next. */
    private void crash() {
        now += SESSION_MILLIS;
        session = open(session + 1, SESSION_MILLIS);
    }

    private List<AttemptedEntry> dead() {
        return ((CommandOutcome.Attempted) ask(n -> new ClaimRequest.ListDead(n, template(base, null, null), 0)))
                .entries();
    }

    private TypeStatistics statistics() {
        return engine.state().types().node(base).statistics();
    }

    private List<Story.Event> events() {
        return Histories.all(engine, Filter.ALL, true).get(0).events();
    }

    private static SpaceEngine restored(SpaceEngine original) throws Exception {
        return Images.restore(Images.of(original), new FieldHash(1), LIMITS);
    }

    @Test
    void expiry_ofClaimsMadeAhead_onlyBarsTheirEntries() {
        writeMany(3, "b");
        claim(1, 2);
        crash();

        assertThat(claim(0, 9)).isEmpty();
        assertThat(claim(1, 9))
                .extracting(each -> each.entry().entryId() + " " + each.failedAttempts() + each.reason())
                .containsExactly("2 0");
        now += 100;
        assertThat(claim(2, 0)).extracting(AttemptedEntry::failedAttempts).containsExactly(1, 0);
    }

    @Test
    void expiry_atLevel6_countsAlsoIfTheLevelIsRaisedMeanwhile() {
        writeMany(1, "b");
        claim(0, 1);
        apply(new ServiceCommand.RaiseLevel(ClaimRequest.FREE_AHEAD_SINCE));
        crash();
        now += 100;

        assertThat(claim(1, 0)).extracting(AttemptedEntry::failedAttempts).containsExactly(1);
    }

    @Test
    void entry_thatCrashesItsProgram_isDeadAfterOneFurtherRun() {
        writeMany(1, "b");
        int runs = 0;
        while (runs < 9 && !(claim(0, 1).isEmpty() && claim(1, 0).isEmpty())) {
            runs++;
            crash();
            now += 100;
        }

        assertThat(runs).isEqualTo(TWICE.attempts() + 1);
        assertThat(dead()).hasSize(1);
    }

    @Test
    void flagAndBar_afterSnapshotsAndANewLeader_areKept() throws Exception {
        writeMany(2, "b");
        claim(1, 1);

        SpaceEngine next = restored(engine);
        next.apply(new ServiceCommand.BeginTerm(1), now, (request, outcome) -> {});
        next.apply(new ServiceCommand.Tick(), now + 10 * SESSION_MILLIS, (request, outcome) -> {});

        var attempts = restored(next).state().store().attempts();
        assertThat(attempts.barred()).containsExactly(2);
        assertThat(attempts.freeze().keySet().toLongArray()).containsExactly(1);
    }

    @Test
    void bar_lastsUntilItsEntryIsRemoved() {
        writeMany(1, "b");
        claim(0, 1);
        crash();
        abort(claim(1, 0).get(0));
        release(claim(1, 0).get(0), Kind.POSTPONED);
        assertThat(claim(0, 1)).isEmpty();

        commit(claim(1, 0).get(0));

        assertThat(new SpaceUsage(engine).attemptBytes()).isZero();
    }

    @Test
    void releaseOrAdministratorsAbort_ofAClaimMadeAhead_counts() {
        writeMany(2, "b");
        List<AttemptedEntry> claims = claim(0, 2);
        release(claims.get(0), Kind.FAILED);
        apply(new IdempotentCommand.CutShort(0, false, claims.get(1).transaction()));

        assertThat(claim(2, 0)).isEmpty();
        now += 100;
        assertThat(claim(2, 0)).extracting(AttemptedEntry::failedAttempts).containsExactly(1, 1);
    }

    @Test
    void barredEntry_isNeitherFailedNorRetrying() {
        writeMany(1, "b");
        claim(0, 1);
        crash();

        assertThat(events())
                .extracting(Story.Event::kind)
                .containsExactly(Story.Kind.WRITTEN, Story.Kind.CLAIMED, Story.Kind.ABANDONED);
        assertThat(events().get(1).name()).isEqualTo("program" + (session - 1));
        assertThat(statistics().flow().failed()).isZero();
        assertThat(engine.state().store().returns().rows()).isEmpty();
        assertThat(text(apply(match(MatchKind.READ_IF_EXISTS, 0, FOREVER, 0, base, "a", null))))
                .isEqualTo("a,b");
    }

    @Test
    void groups_withClaimsMadeAheadAndACrash_offerOneEntryEachInOrder() {
        List.of("ada", "ada", "bob", "bob").forEach(name -> write(base, name, "b"));
        List<AttemptedEntry> first = claim(0, 9, 0);
        assertThat(ids(first)).containsExactly(1L, 3L);
        first.forEach(this::abort);
        assertThat(ids(claim(0, 9, 0))).containsExactly(1L, 3L);
        crash();

        assertThat(claim(0, 9, 0)).isEmpty();
        List<AttemptedEntry> second = claim(9, 0, 0);
        assertThat(ids(second)).containsExactly(1L, 3L);
        second.forEach(this::commit);
        assertThat(ids(claim(0, 9, 0))).containsExactly(2L, 4L);
    }

    @Test
    void abort_ofClaimsMadeAhead_leavesNoTraceInTheHistoryOrTheStatistics() {
        writeMany(1, "b");
        for (int i = 0; i < 3; i++) {
            abort(claim(0, 1).get(0));
        }

        assertThat(events()).extracting(Story.Event::kind).containsExactly(Story.Kind.WRITTEN);
        assertThat(List.of(statistics().taken(), statistics().takenMillis())).containsOnly(0L);
        assertThat(engine.state().store().returns().rows()).isEmpty();
    }

    @Test
    void commit_ofAClaimMadeAhead_countsOneTakeAndRecordsTheTimeOfTheClaim() {
        writeMany(1, "b");
        now = 1_200;
        AttemptedEntry claim = claim(0, 1).get(0);
        now = 1_500;
        commit(claim);

        assertThat(events())
                .extracting(each -> each.kind() + " " + each.firstMillis() + " " + each.delayMillis())
                .containsExactly("WRITTEN 1000 0", "CLAIMED 1200 0", "COMMITTED 1500 0");
        assertThat(statistics().taken()).isOne();
    }

    @Test
    void claimAhead_atHalfOfTheTransactions_ends() {
        writeMany(TRANSACTIONS, "b");

        assertThat(claim(1, 1_024)).hasSize(TRANSACTIONS / 2);
        assertThat(claim(0, 1_024)).isEmpty();
        assertThat(claim(3, 1_024)).hasSize(3);
    }

    @Test
    void claimAhead_whileTheClassIsLimitedOrPaused_getsNothing() {
        writeMany(5, "b");
        throttle(ClaimRequest.Throttle.Kind.LIMIT, 1_000);
        assertThat(claim(2, 9)).hasSize(2);
        assertThat(claim(0, 9)).isEmpty();

        throttle(ClaimRequest.Throttle.Kind.LIMIT, 0);
        throttle(ClaimRequest.Throttle.Kind.PAUSE, 0);
        assertThat(claim(0, 9)).isEmpty();

        throttle(ClaimRequest.Throttle.Kind.RESUME, 0);
        assertThat(claim(0, 9)).hasSize(3);
    }

    @Test
    void claimAhead_ofLargeEntries_endsAtFourMegabytes() {
        writeMany(2, "tiny");
        writeMany(6, "x".repeat(2_000_000));

        assertThat(ids(claim(1, 1_024))).containsExactly(1L, 2L, 3L, 4L);
        assertThat(ids(claim(3, 1_024))).containsExactly(5L, 6L, 7L);
    }

    @Test
    void claimAhead_atLevel6_hasNoLimitsOfItsOwnAndCountsAtOnce() {
        writeMany(3, "x".repeat(2_000_000));
        writeMany(TRANSACTIONS, "tiny");

        assertThat(claim(0, 1_024).size()).isEqualTo(TRANSACTIONS);
        assertThat(statistics().taken()).isEqualTo(TRANSACTIONS);
    }
}
