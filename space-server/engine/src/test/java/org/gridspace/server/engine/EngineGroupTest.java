package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IndexMemory;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.GroupTable;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the keys of groups across versions of a class, and the memory of indexes. */
class EngineGroupTest extends EngineScenario {
    private static final int ENTRIES = 5_000;

    @BeforeEach
    void raiseLevel() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONDITIONS));
    }

    private List<AttemptedEntry> claim(EncodedTemplate template, int count) {
        CommandOutcome outcome = apply(
                origin().asks(n -> new ClaimRequest.Claim(n, template, 0, new RetryPolicy(1, 0, 0), count, 0, 0, 1)));
        return outcome instanceof CommandOutcome.Attempted claimed ? claimed.entries() : List.of();
    }

    private static List<Long> ids(List<AttemptedEntry> claims) {
        return claims.stream().map(each -> each.entry().entryId()).toList();
    }

    private int order(String keyType) {
        return define(
                new EntryType(List.of(new EntryType.Level("Order", List.of(new EntryType.Field("key", keyType))))));
    }

    private void writeKey(String keyType, String hex) {
        var entry = new NewEntry(
                order(keyType), PackedFields.pack(new byte[][] {HexFormat.of().parseHex(hex)}), FOREVER);
        apply(origin().asks(n -> new Request.Write(n, 0, entry)));
    }

    private EncodedTemplate anyOrder() {
        return template(EntryType.ANY_VERSION + order("long"), (String) null);
    }

    @Test
    void wholeNumbers_ofOtherVersions_areGroupedByValue() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.GROUPS_BY_VALUE));
        writeKey("int", "0780000005");
        writeKey("long", "088000000000000005");
        writeKey("short", "058005");
        writeKey("byte", "047b"); // -5
        writeKey("long", "087ffffffffffffffb");
        writeKey("int", "077ffffffb");
        writeKey("long", "088000000100000005"); // 5 only if it is cut to an int
        writeKey("char", "060005");

        assertThat(ids(claim(anyOrder(), 9))).containsExactly(1L, 4L, 7L, 8L);
    }

    @Test
    void entries_whoseFieldHasAnotherType_joinTheirGroupWhenTheLevelRises() {
        writeKey("int", "0780000005");
        writeKey("int", "0780000005");
        writeKey("long", "088000000000000005");
        List<AttemptedEntry> claims = claim(anyOrder(), 2);
        assertThat(ids(claims)).containsExactly(1L, 2L);

        apply(new ServiceCommand.RaiseLevel(FeatureLevel.GROUPS_BY_VALUE));

        assertThat(claim(anyOrder(), 9)).isEmpty();
        claims.forEach(this::commit);
        assertThat(ids(claim(anyOrder(), 9))).containsExactly(3L);
    }

    @Test
    void queries_thatDifferOnlyInHowTheyCompareNumbers_haveTheirOwnMatches() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.GROUPS_BY_VALUE));
        writeKey("int", "0780000005");
        int type = EntryType.ANY_VERSION + order("long");
        byte[] five = PackedFields.pack(new byte[][] {HexFormat.of().parseHex("088000000000000005")});

        assertThat(claim(new EncodedTemplate(type, five), 1)).isEmpty();
        assertThat(ids(claim(new EncodedTemplate(type + EntryType.ANY_WIDTH, five), 1)))
                .containsExactly(1L);
    }

    private void commit(AttemptedEntry claim) {
        apply(origin().asks(n -> new Request.Commit(n, claim.transaction(), List.of())));
    }

    private long indexBytes() {
        return engine.state().store().indexBytes();
    }

    private void fill(int groups) {
        var entries = new ArrayList<NewEntry>();
        for (int i = 0; i < ENTRIES; i++) {
            entries.add(entry(FOREVER, base, "customer " + i % groups, "order " + i));
        }
        apply(origin().asks(n -> new Request.WriteBatch(n, 0, entries)));
    }

    private void limitIndexes(long bytes) {
        engine.limitIndexes(IndexMemory.upTo(bytes, this::indexBytes));
    }

    @Test
    void index_ofABacklogWithOneGroupPerEntry_coversOnlyItsStart() {
        fill(ENTRIES);

        assertThat(ids(claim(template(base, null, null), 2))).containsExactly(1L, 2L);

        assertThat(indexBytes()).isBetween(1L, 4_000L);
    }

    @Test
    void index_ofEntriesBehindClaimedOnes_takesLessThan24BytesEach() {
        fill(3);

        assertThat(ids(claim(template(base, null, null), 9))).containsExactly(1L, 2L, 3L);

        assertThat(indexBytes()).isBetween(16L * ENTRIES, 24L * ENTRIES);
    }

    @Test
    void claims_whoseIndexDoesNotFit_keepTheOrderOfTheirGroups() {
        limitIndexes(10_000);
        fill(3);

        List<AttemptedEntry> first = claim(template(base, null, null), 9);
        commit(first.get(1));

        assertThat(ids(first)).containsExactly(1L, 2L, 3L);
        assertThat(ids(claim(template(base, null, null), 9))).containsExactly(5L);
        assertThat(indexBytes()).isLessThanOrEqualTo(10_000);
    }

    @Test
    void waitingEntries_thatNoClaimHasReached_areCountedForAnInspection() {
        fill(100);
        AttemptedEntry claim = claim(template(base, null, null), 1).get(0);

        apply(origin().asks(n ->
                new ClaimRequest.Release(n, claim.transaction(), ClaimRequest.Release.Kind.REJECTED, 0, "bad")));

        assertThat(engine.state().store().groups().waitingBehind(1))
                .extracting(GroupTable.Waiting::count)
                .isEqualTo(ENTRIES / 100 - 1);
    }

    private EncodedTemplate orderedBy(int field) {
        return new EncodedTemplate(
                base, pack(null, null), List.of(new Condition(field, Comparison.ORDER, new byte[0])));
    }

    private String takeLowest(int field) {
        return text(apply(origin().asks(n -> new Request.Match(n, MatchKind.TAKE, 0, orderedBy(field), 0, 0))));
    }

    @Test
    void idleIndex_whoseMemoryAnotherQueryNeeds_givesWay() {
        limitIndexes(40L * ENTRIES);
        fill(ENTRIES);
        takeLowest(0);
        var indexes = engine.state().types().node(base).partition(0).ordered();
        var idle = indexes.get(0);

        assertThat(takeLowest(1)).isEqualTo("customer 1,order 1");
        assertThat(indexes).containsExactly(idle);
        for (int i = 0; i < 40; i++) {
            takeLowest(1);
        }

        assertThat(indexes).hasSize(1).doesNotContain(idle);
    }

    @Test
    void orderedBatch_withoutAnIndex_isInOrder() {
        limitIndexes(0);
        fill(ENTRIES);

        CommandOutcome batch =
                apply(origin().asks(n -> new Request.TakeBatch(n, 0, List.of(orderedBy(0)), 0, ENTRIES)));

        assertThat(texts(batch).stream()
                        .map(text -> text.substring(0, text.indexOf(',')))
                        .toList())
                .hasSize(ENTRIES)
                .isSorted();
    }

    @Test
    void indexes_whoseMemoryOtherDataNeeds_areDropped() {
        fill(ENTRIES);
        takeLowest(0);
        take(base, null, "none");
        claim(template(base, null, null), 1);
        assertThat(indexBytes()).isGreaterThan(48L * ENTRIES);

        limitIndexes(1_000);
        apply(new ServiceCommand.Tick());

        assertThat(indexBytes()).isZero();
    }
}
