package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.GroupTable;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EntryCounts;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClaimRequest.Release.Kind;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Tests markers, places in groups and refusals by example. The reference model covers conditions and groups. */
class EngineConditionTest extends EngineScenario {
    private static final EncodedTemplate ANY = new EncodedTemplate(0, new byte[0]);

    private int marker;

    @BeforeEach
    void raiseLevel(TestInfo test) {
        boolean isBelow = test.getDisplayName().contains("belowTheirLevel");
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONDITIONS - (isBelow ? 1 : 0)));
        marker = define(new EntryType(List.of(level("org.gridspace.bookkeeping.Key", "key"))));
    }

    private CommandOutcome ask(LongFunction<Operation> request) {
        return apply(origin().asks(request));
    }

    private ConditionalEntry once(String key, EncodedTemplate... unless) {
        var conditions = Stream.of(unless)
                .map(each -> new ConditionalEntry.Unless(each, false))
                .toList();
        return new ConditionalEntry(entry(FOREVER, base, key, "b"), 0, conditions, entry(1_000, marker, key));
    }

    private CommandOutcome writeIf(ConditionalEntry... entries) {
        return ask(n -> new ClaimRequest.WriteIf(n, 0, List.of(entries)));
    }

    private static List<Boolean> written(CommandOutcome outcome) {
        return LongStream.of(((CommandOutcome.Committed) outcome).entryIds())
                .mapToObj(id -> id != 0)
                .toList();
    }

    @Test
    void marker_skipsItsKeyForItsWindow_alsoAfterASnapshot() throws Exception {
        assertThat(written(writeIf(once("a"), once("b"), once("a")))).containsExactly(true, true, false);
        take(base, "a", null);
        now += 999;
        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(1), EngineLimits.DEFAULT);

        assertThat(written(writeIf(once("a")))).containsExactly(false);
        assertThat(restored.state().store().count(restored.state().types().node(marker)))
                .isEqualTo(2);
        now++;
        assertThat(written(writeIf(once("a")))).containsExactly(true);
    }

    @Test
    void write_thatAConditionSkips_leavesNoMarker() {
        write(base, "x", "y");

        assertThat(written(writeIf(once("a", template(base, "x", null)), once("a"))))
                .containsExactly(false, true);
    }

    @Test
    void markers_matchOnlyTemplatesThatNameTheirClass() {
        assertThat(ask(n -> new Request.Match(n, MatchKind.TAKE, 0, ANY, FOREVER, 0)))
                .isEqualTo(new CommandOutcome.Blocked());
        assertThat(ask(n -> new Request.Match(n, MatchKind.TAKE, 0, ANY, FOREVER, 0)))
                .isEqualTo(new CommandOutcome.Blocked());

        writeIf(once("a"));

        assertThat(completed).hasSize(1);
        assertThat(ask(n -> new Request.Match(n, MatchKind.READ, 0, ANY, 0, 0)))
                .isEqualTo(new CommandOutcome.NothingFound());
        assertThat(ask(n -> new ClaimRequest.Count(n, ANY)))
                .isEqualTo(new CommandOutcome.Counted(new EntryCounts(0, 0, 0, 0)));
        assertThat(written(ask(n -> new ClaimRequest.Remove(n, ANY, 0)))).isEmpty();
        assertThat(written(ask(n -> new ClaimRequest.Remove(n, template(marker, "a"), 0))))
                .hasSize(1);
    }

    @Test
    void marker_ofAnOrdinaryClass_isRefused() {
        NewEntry entry = entry(FOREVER, base, "a", "b");

        assertThat(writeIf(new ConditionalEntry(entry, 0, List.of(), entry)))
                .asString()
                .contains("BAD_REQUEST", "marker");
    }

    @Test
    void conditions_thatNeedTooManyScans_areRefused() {
        var range = new EncodedTemplate(
                base, template(base, null, null).fields(), List.of(new Condition(0, Comparison.LESS, new byte[] {1})));

        assertThat(ask(n -> new ClaimRequest.WriteIf(n, 0, Collections.nCopies(65, once("a", range)))))
                .asString()
                .contains("too many templates");
    }

    private CommandOutcome claim(EncodedTemplate template, int groupField, long timeout) {
        return ask(
                n -> new ClaimRequest.Claim(n, template, timeout, new RetryPolicy(2, 100, 100), 9, 0, groupField, 1));
    }

    private List<AttemptedEntry> claimAll() {
        return claim(template(base, null, null), 0, 0) instanceof CommandOutcome.Attempted claimed
                ? claimed.entries()
                : List.of();
    }

    private static List<Long> ids(List<AttemptedEntry> claims) {
        return claims.stream().map(each -> each.entry().entryId()).toList();
    }

    @Test
    void editedEntry_keepsItsPlaceAndHoldsUpItsGroup_alsoAfterASnapshot() throws Exception {
        write(base, "ada", "1");
        write(base, "ada", "2");
        long transaction = claimAll().get(0).transaction();
        ask(n -> new ClaimRequest.Release(n, transaction, Kind.FAILED, 0, "bad"));

        ask(n -> new ClaimRequest.Replace(n, 1, template(base, "ada", "better").fields()));

        assertThat(claimAll()).isEmpty();
        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(1), EngineLimits.DEFAULT);
        assertThat(restored.state().store().groups().placeOf(3)).isOne();
        now += 100;
        assertThat(ids(claimAll())).containsExactly(3L);
    }

    @Test
    void groupedClaims_ofMoreQueriesThanHaveAnIndex_waitForTheirGroups() {
        int queries = GroupTable.MAX_INDEXES + 2;
        for (int i = 0; i < 2 * queries; i++) {
            write(base, "ada", "shop " + i % queries);
        }
        var first = new ArrayList<AttemptedEntry>();
        for (int i = 0; i < queries; i++) {
            first.addAll(((CommandOutcome.Attempted) claim(template(base, null, "shop " + i), 0, 0)).entries());
            assertThat(claim(template(base, null, "shop " + i), 0, FOREVER)).isEqualTo(new CommandOutcome.Blocked());
        }

        first.forEach(each -> ask(
                n -> new Request.CancelLease(n, LeaseKind.ENTRY, each.entry().entryId())));

        assertThat(first).hasSize(queries);
        assertThat(completed).hasSize(queries);
    }

    @Test
    void limit_givesEachTokenToTheOldestClaim_alsoAfterASnapshot() throws Exception {
        ask(n -> new ClaimRequest.Throttle(n, "Base", ClaimRequest.Throttle.Kind.LIMIT, 2, 1_000));
        for (int i = 0; i < 5; i++) {
            write(sub, "a" + i, "b", "c");
        }
        assertThat(claimAll()).hasSize(2);
        claim(template(sub, null, null, null), -1, FOREVER);
        long oldest = sequence;
        claim(template(base, null, null), -1, FOREVER);
        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(1), EngineLimits.DEFAULT);
        assertThat(List.of(engine.nextDeadlineMillis(), restored.nextDeadlineMillis()))
                .containsOnly(now + 500);

        now += 500;

        assertThat(claimAll()).isEmpty();
        assertThat(completed).singleElement().asString().startsWith(oldest + ":");
        assertThat(take(base, null, null)).isNotEqualTo("nothing");
    }

    @Test
    void limit_newToken_searchesForNoClaimOfAnotherClass() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.TOKENS_BY_CLASS));
        int idle = define(new EntryType(List.of(level("Idle", "state"))));
        for (int i = 0; i < 1_000; i++) {
            write(idle, "done");
        }
        byte[] done = PackedFields.unpack(template(idle, "done").fields(), 1)[0];
        var isNotDone = List.of(new Condition(0, Comparison.NOT_EQUAL, done));
        claim(new EncodedTemplate(idle, template(idle, (String) null).fields(), isNotDone), -1, FOREVER);
        ask(n -> new ClaimRequest.Throttle(n, "Sub", ClaimRequest.Throttle.Kind.LIMIT, 1, 1_000));
        write(sub, "a", "b", "c");
        write(sub, "d", "e", "f");
        assertThat(claimAll()).hasSize(1);
        claim(template(base, null, null), -1, FOREVER);
        long examined = engine.examinedEntries();

        now += 1_000;
        apply(new ServiceCommand.Tick());

        assertThat(completed).hasSize(1);
        assertThat(engine.examinedEntries() - examined).isBetween(1L, 50L);
    }

    private void assertRefused(int type, String text) {
        EncodedTemplate template = template(type, null, null);
        var entry = new ConditionalEntry(entry(FOREVER, type, "a", "b"), 0, List.of(), null);
        assertThat(Stream.of(
                        writeIf(entry),
                        writeIf(once("a", template)),
                        ask(n -> new ClaimRequest.Remove(n, template, 0)),
                        ask(n -> new ClaimRequest.Count(n, template))))
                .allSatisfy(outcome -> assertThat(outcome).asString().contains("BAD_REQUEST", text));
    }

    @Test
    void requests_belowTheirLevel_areRefused() {
        assertRefused(base, "feature level 7");
        assertThat(claim(template(base, null, null), 0, 0)).asString().contains("feature level 7");
    }

    @Test
    void requests_forJobEntries_areRefused() {
        assertRefused(define(new EntryType(List.of(level("org.gridspace.job.JobEntry", "job", "name")))), "runs jobs");
    }
}
