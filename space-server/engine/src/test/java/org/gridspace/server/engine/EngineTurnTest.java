package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IndexMemory;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClaimRequest.Release.Kind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the order among groups, and the limit for the claims of each group. */
class EngineTurnTest extends EngineScenario {
    private static final RetryPolicy RETRY = new RetryPolicy(3, 500, 500);

    private void raise(int level) {
        apply(new ServiceCommand.RaiseLevel(level));
    }

    /** Writes entries whose first letter is their group. */
    private void writeAll(String names) {
        for (String name : names.split(" ", -1)) {
            write(base, name.substring(0, 1), name);
        }
    }

    private Command request(EncodedTemplate template, int limit, int count, long timeout) {
        return origin().asks(n -> new ClaimRequest.Claim(n, template, timeout, RETRY, 1, count - 1, 0, limit));
    }

    private List<AttemptedEntry> claim(int limit, int count) {
        return claimsOf(apply(request(template(base, null, null), limit, count, 0)));
    }

    private static List<AttemptedEntry> claimsOf(CommandOutcome outcome) {
        return outcome instanceof CommandOutcome.Attempted claimed ? claimed.entries() : List.of();
    }

    private static String names(List<AttemptedEntry> claims) {
        return String.join(
                " ",
                claims.stream()
                        .map(each -> text(each.entry().fields()).substring(2))
                        .toList());
    }

    private void commit(AttemptedEntry claim) {
        apply(origin().asks(n -> new Request.Commit(n, claim.transaction(), List.of())));
    }

    private void release(AttemptedEntry claim, Kind kind) {
        apply(origin().asks(n -> new ClaimRequest.Release(n, claim.transaction(), kind, 0, "not now")));
    }

    /** Claims and commits entries one by one. */
    private List<AttemptedEntry> handle(int count) {
        var handled = new ArrayList<AttemptedEntry>();
        for (int i = 0; i < count; i++) {
            handled.addAll(claim(1, 1));
            commit(handled.get(i));
        }
        return handled;
    }

    @Test
    void groups_belowLevel8_areServedOldestFirstAndOneAtATime() {
        raise(FeatureLevel.TURNS - 1);
        writeAll("a1 a2 a3 b1 b2 c1");

        assertThat(apply(request(template(base, null, null), 2, 1, 0))).isInstanceOf(CommandOutcome.Refused.class);
        assertThat(names(handle(6))).isEqualTo("a1 a2 a3 b1 b2 c1");
    }

    @Test
    void group_thatWasServed_queuesBehindWaitingGroupsButBeforeLaterOnes() {
        raise(FeatureLevel.TURNS);
        writeAll("a1 a2 a3 b1 b2 c1");
        assertThat(names(handle(1))).isEqualTo("a1");
        writeAll("d1");

        assertThat(names(handle(6))).isEqualTo("b1 c1 a2 d1 b2 a3");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1 << 20})
    void claimsAhead_withOrWithoutAnIndex_takeTurnsAndCountTowardTheLimit(long indexBytes) {
        raise(FeatureLevel.TURNS);
        engine.limitIndexes(IndexMemory.upTo(indexBytes, engine.state().store()::indexBytes));
        writeAll("a1 a2 a3 a4 a5 b1 b2 c1");

        assertThat(names(claim(3, 9))).isEqualTo("a1 b1 c1 a2 b2 a3");
        assertThat(claim(3, 9)).isEmpty();
    }

    @Test
    void queries_withDifferentLimits_countEachOthersClaims() {
        raise(FeatureLevel.TURNS);
        writeAll("a1 a2 a3 a4 b1");

        assertThat(names(claim(2, 1))).isEqualTo("a1");
        assertThat(names(claim(1, 9))).isEqualTo("b1");
        assertThat(names(claim(3, 9))).isEqualTo("a2 a3");
    }

    @Test
    void failedAndDeadEntries_withALimitAboveOne_holdUpNobody() {
        raise(FeatureLevel.TURNS);
        writeAll("a1 a2 a3 a4 a5");
        List<AttemptedEntry> first = claim(2, 9);
        apply(request(template(base, null, null), 2, 9, FOREVER));

        release(first.get(0), Kind.FAILED);
        release(first.get(1), Kind.REJECTED);

        assertThat(completed).singleElement().asString().contains("entryId=3");
        assertThat(names(claim(2, 9))).isEqualTo("a4");
        assertThat(engine.state().store().groups().waitingBehind(2)).isNull();
    }

    @Test
    void abort_unlikeAPostponement_givesTheTurnBack() {
        raise(FeatureLevel.TURNS);
        writeAll("a1 b1 c1");
        List<AttemptedEntry> claims = claim(1, 2);

        release(claims.get(0), Kind.POSTPONED);
        apply(origin().asks(n -> new Request.Abort(n, claims.get(1).transaction())));

        assertThat(names(handle(3))).isEqualTo("b1 c1 a1");
    }

    private int writeKey(String keyType, String hex) {
        int type = define(
                new EntryType(List.of(new EntryType.Level("Order", List.of(new EntryType.Field("key", keyType))))));
        var entry = new NewEntry(
                type, PackedFields.pack(new byte[][] {HexFormat.of().parseHex(hex)}), FOREVER);
        apply(origin().asks(n -> new Request.Write(n, 0, entry)));
        return EntryType.ANY_VERSION + EntryType.ANY_WIDTH + type;
    }

    @Test
    void turn_ofAKeyWhoseWidthHasChanged_appliesToAllVersions() {
        raise(FeatureLevel.TURNS);
        int narrow = writeKey("int", "0780000005");
        int wide = writeKey("long", "088000000000000005");
        writeKey("long", "088000000000000006");

        claimsOf(apply(request(template(narrow, (String) null), 1, 1, 0))).forEach(this::commit);

        assertThat(claimsOf(apply(request(template(wide, (String) null), 1, 9, 0))))
                .extracting(each -> each.entry().entryId())
                .containsExactly(3L, 2L);
    }

    @Test
    void turns_ofEmptyGroups_freeTheirMemory() {
        raise(FeatureLevel.TURNS);
        var usage = new SpaceUsage(engine);
        List<NewEntry> entries = IntStream.range(0, 4_000)
                .mapToObj(i -> entry(FOREVER, base, "customer " + i, "order"))
                .toList();
        apply(origin().asks(n -> new Request.WriteBatch(n, 0, entries)));

        handle(400);
        assertThat(usage.turnBytes()).isBetween(16L * 400, 24L * 400);
        handle(100);
        assertThat(usage.turnBytes()).isZero();
        handle(3_500);
        assertThat(usage.turnBytes()).isZero();
    }

    @Test
    void snapshot_withTurnsAndABlockedClaim_hasItsGoldenBytesAndKeepsTheOrder() throws Exception {
        raise(FeatureLevel.TURNS);
        writeAll("a1 a2 b1 b2 c1");
        handle(2);
        apply(request(template(sub, null, null, null), 8, 1, FOREVER));
        EngineImageTest.assertGolden(engine, "image-8-turns.txt");

        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(99), EngineLimits.DEFAULT);

        assertThat(Images.of(restored)).isEqualTo(Images.of(engine));
        CommandOutcome outcome =
                restored.apply(request(template(base, null, null), 1, 9, 0), now, (request, done) -> {});
        assertThat(names(claimsOf(outcome))).isEqualTo("c1 a2 b2");
    }

    @Test
    void backup_whoseRestoreRemovesAnUncommittedEntry_givesAReadableSnapshot() throws Exception {
        raise(FeatureLevel.TURNS);
        writeAll("a1 a2 b1");
        handle(1);
        long transaction = begin(FOREVER);
        apply(origin().asks(n -> new Request.Write(n, transaction, entry(FOREVER, base, "c", "c1"))));

        RestoredEngineCleaner.dropClientState(engine);

        assertThat(Images.of(Images.restore(Images.of(engine), new FieldHash(99), EngineLimits.DEFAULT)))
                .isEqualTo(Images.of(engine));
    }

    @Test
    void snapshot_withMoreTurnsThanFitIntoOneItem_keepsAllOfThem() throws Exception {
        raise(FeatureLevel.TURNS);
        IntStream.range(0, 2_500).forEach(i -> write(base, "customer " + i, "order"));
        assertThat(claim(1, 2_500)).hasSize(2_500);

        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(99), EngineLimits.DEFAULT);

        assertThat(restored.state().store().turns().freeze().get(0).turns())
                .hasSize(2 * 2_500)
                .isEqualTo(engine.state().store().turns().freeze().get(0).turns());
    }
}
