package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IndexMemory;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.TurnTable;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the work of a command grows neither with the backlog of a query with groups nor with the number of such queries. */
class EngineGroupBacklogTest extends EngineScenario {
    private static final int BACKLOG = 150_000;

    /** A step looks each of its 8,192 entries up about ten times. A command that passes over the backlog needs more. */
    private static final int MOST_LOOKUPS = BACKLOG;

    private long mostLookups;
    private int steps;

    @Override
    CommandOutcome apply(Command command) {
        long before = engine.examinedEntries();
        CommandOutcome outcome = super.apply(command);
        mostLookups = Math.max(mostLookups, engine.examinedEntries() - before);
        return outcome;
    }

    private void raise(int level) {
        apply(new ServiceCommand.RaiseLevel(level));
    }

    private void fill(int count, IntFunction<String> group) {
        for (int from = 0; from < count; from += 1_000) {
            List<NewEntry> entries = IntStream.range(from, from + 1_000)
                    .mapToObj(i -> entry(FOREVER, base, group.apply(i), "order"))
                    .toList();
            apply(origin().asks(n -> new Request.WriteBatch(n, 0, entries)));
        }
    }

    private Command request(EncodedTemplate template, long timeout) {
        return origin().asks(n -> new ClaimRequest.Claim(n, template, timeout, new RetryPolicy(1, 0, 0), 1, 0, 0, 1));
    }

    /** Applies a claim as a leader does. */
    private CommandOutcome claim(long timeout) {
        Command claim = request(template(base, null, null), timeout);
        for (Command step; (step = new SpaceUsage(engine).stepBefore(claim)) != null; steps++) {
            apply(step);
        }
        return apply(claim);
    }

    private Command commit(CommandOutcome claimed) {
        long transaction =
                ((CommandOutcome.Attempted) claimed).entries().getFirst().transaction();
        return origin().asks(n -> new Request.Commit(n, transaction, List.of()));
    }

    private List<Long> handle(int count) {
        var ids = new ArrayList<Long>();
        for (int i = 0; i < count; i++) {
            CommandOutcome claimed = claim(0);
            AttemptedEntry entry =
                    ((CommandOutcome.Attempted) claimed).entries().getFirst();
            ids.add(entry.entry().entryId());
            apply(commit(claimed));
        }
        return ids;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 10_000})
    void claimsAndCommits_onALongBacklog_takeTurnsWithBoundedWork(int groups) {
        raise(FeatureLevel.STEPS);
        fill(BACKLOG, i -> "customer " + i % groups);
        write(base, "latecomer", "order");

        List<Long> ids = handle(BACKLOG / 7);

        assertThat(ids.remove(groups)).isEqualTo(BACKLOG + 1);
        assertThat(ids).isEqualTo(LongStream.range(1, BACKLOG / 7).boxed().toList());
        assertThat(mostLookups).isLessThan(MOST_LOOKUPS);
    }

    @Test
    void claims_thatWaitedWhileTheBacklogGrew_needBoundedWork() {
        raise(FeatureLevel.STEPS);
        apply(origin().asks(n -> new ClaimRequest.Throttle(n, "Base", ClaimRequest.Throttle.Kind.PAUSE, 0, 0)));
        claim(FOREVER);
        claim(FOREVER);
        fill(BACKLOG, i -> "customer");

        apply(origin().asks(n -> new ClaimRequest.Throttle(n, "Base", ClaimRequest.Throttle.Kind.RESUME, 0, 0)));

        assertThat(completed).hasSize(1);
        assertThat(mostLookups).isLessThan(MOST_LOOKUPS);
    }

    @Test
    void steps_besideAWriterThatIsFaster_end() {
        raise(FeatureLevel.STEPS);
        fill(20_000, i -> "customer");
        Command claim = request(template(base, null, null), 0);

        for (int i = 0; i < 3; i++) {
            apply(new SpaceUsage(engine).stepBefore(claim));
            fill(10_000, each -> "customer");
        }

        assertThat(new SpaceUsage(engine).stepBefore(claim)).isNull();
    }

    @Test
    void steps_withOneGroupPerEntry_coverOnlyTheStartOfTheBacklog() {
        raise(FeatureLevel.STEPS);
        fill(50_000, i -> "customer " + i);

        claim(0);
        fill(50_000, i -> "other " + i);

        assertThat(steps).isOne();
        assertThat(engine.state().store().indexBytes()).isLessThan(400_000);
    }

    @Test
    void steps_whoseIndexDoesNotFit_endAndLeaveTheScanToTheClaim() {
        raise(FeatureLevel.STEPS);
        engine.limitIndexes(IndexMemory.upTo(500_000, engine.state().store()::indexBytes));
        fill(50_000, i -> "customer");
        write(base, "latecomer", "order");

        assertThat(handle(3)).containsExactly(1L, 50_001L, 2L);
    }

    @Test
    void steps_belowLevel9_areNotLogged() {
        raise(FeatureLevel.STEPS - 1);
        fill(20_000, i -> "customer");

        assertThat(handle(2)).containsExactly(1L, 2L);
        assertThat(steps).isZero();
    }

    @Test
    void sweep_thatASnapshotInterrupts_endsWithTheSameTurns() throws Exception {
        raise(FeatureLevel.STEPS);
        fill(20_000, i -> "customer " + (i % 2 == 0 ? i : i % 10_000));
        handle(1_200);
        assertThat(engine.state().store().turns().freeze())
                .extracting(TurnTable.Frozen::sweptUpTo)
                .anyMatch(id -> id > 0);
        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(99), EngineLimits.DEFAULT);

        for (int i = 0; i < 5_000; i++) {
            Command claim = request(template(base, null, null), 0);
            Command commit = commit(apply(claim));
            apply(commit);
            restored.apply(claim, now, (request, outcome) -> {});
            restored.apply(commit, now, (request, outcome) -> {});
        }

        assertThat(Images.of(restored)).isEqualTo(Images.of(engine));
        int turns = engine.state().store().turns().freeze().stream()
                .mapToInt(part -> part.turns().length / 2)
                .sum();
        assertThat(turns)
                .as("of 3,100 groups that are in use and as many empty ones")
                .isBetween(3_100, 5_500);
    }

    @Test
    void write_besideManyBlockedClaimsWithGroups_retriesOnlyThoseThatItMatches() {
        raise(FeatureLevel.STEPS);
        for (int i = 0; i < 200; i++) {
            apply(request(template(base, null, "region " + i), FOREVER));
        }
        long before = engine.state().store().groups().lookups();

        write(base, "customer", "nowhere");
        write(base, "customer", "region 7");

        assertThat(completed).hasSize(1);
        assertThat(engine.state().store().groups().lookups() - before).isOne();
    }
}
