package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.AccountFigures.Part;
import org.gridspace.insight.AccountFigures.State;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.QueueActivity;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the query for the accounts costs a space, and what it knows after a restart. */
class EngineAccountTest extends EngineScenario {
    private final MemoryValueStore store = new MemoryValueStore(1 << 10, () -> true);

    EngineAccountTest() {
        engine.keepValuesIn(store);
    }

    @BeforeEach
    void raise() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST));
    }

    private Answer.Accounts accounts() {
        return (Answer.Accounts)
                engine.inspect(new Question.Accounts(0), InsightsTest.NOTES).immediateAnswer();
    }

    /** Claims the first entry with groups by the field {@code a}, and rejects it. */
    private void rejectFirst() {
        var retry = new RetryPolicy(2, 100, 100);
        var claimed = (CommandOutcome.Attempted)
                apply(origin().asks(n -> new ClaimRequest.Claim(n, template(base, null, null), 0, retry, 1, 0, 0, 1)));
        long claim = claimed.entries().get(0).transaction();
        apply(origin().asks(n -> new ClaimRequest.Release(n, claim, ClaimRequest.Release.Kind.REJECTED, 0, "bad")));
    }

    @Test
    void accounts_ofALargeBacklog_examineASampleAndChangeNothing() throws Exception {
        for (int i = 0; i < 100_000; i++) {
            write(base, "tenant " + i % 4, "b");
        }
        rejectFirst();
        byte[] before = Images.of(engine);
        accounts(); // indexes the start of the queue
        long indexBytes = new SpaceUsage(engine).indexBytes();
        long examined = engine.examinedEntries();

        AccountFigures figures = accounts().classes().get(0);

        assertThat(engine.examinedEntries() - examined).isLessThan(10_000);
        assertThat(new SpaceUsage(engine).indexBytes()).isEqualTo(indexBytes);
        assertThat(Images.of(engine)).isEqualTo(before);
        assertThat(figures.parts().stream().mapToLong(Part::count).sum()).isEqualTo(100_000);
        assertThat(figures.parts())
                .filteredOn(Part::isBehind)
                .singleElement()
                .satisfies(part -> assertThat(part.count()).isBetween(15_000L, 35_000L));
    }

    @Test
    void accounts_afterARestart_knowAConsumerThatIsTooBusyToAsk() throws Exception {
        write(base, "first", "b");
        write(base, "second", "b");
        var retry = new RetryPolicy(2, 100, 100);
        apply(origin().asks(n -> new ClaimRequest.Claim(n, template(base, null, null), 0, retry, 1, 0, 0, 1)));

        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(1), EngineLimits.DEFAULT);

        var accounts = (Answer.Accounts)
                restored.inspect(new Question.Accounts(0), InsightsTest.NOTES).immediateAnswer();
        assertThat(accounts.classes().get(0).parts())
                .extracting(Part::state)
                .containsExactlyInAnyOrder(State.RUNNING, State.BUSY);
    }

    @Test
    void accounts_inANewTerm_leaveOutUnnamedWritersUntilTheyWriteAgain() {
        write(base, "replayed", "b");
        assertThat(inflows()).hasSize(1);

        apply(new ServiceCommand.BeginTerm(1));
        assertThat(inflows()).isEmpty();

        write(base, "new", "b");
        assertThat(inflows()).extracting(QueueActivity.Inflow::count).containsExactly(1L);
    }

    private List<QueueActivity.Inflow> inflows() {
        return accounts().classes().get(0).activity().recent().inflows();
    }

    @Test
    void accounts_ofALargeBacklogBehindADeadEntry_indexOnlyItsStart() {
        for (int i = 0; i < 100_000; i++) {
            write(base, "tenant " + i % 4, "b");
        }
        rejectFirst();

        assertThat(accounts().classes().get(0).activity().blockedGroups()).isOne();
        assertThat(new SpaceUsage(engine).indexBytes()).isLessThan(400_000);
    }

    @Test
    void accounts_ofEntriesOnDisk_readNoValueAndCountOnlyTheHeapAsRoom() {
        for (int i = 0; i < 10; i++) {
            write(base, "tenant " + i % 2, "x".repeat(100_000));
            write(sub, "other", "b", "x".repeat(500));
        }
        rejectFirst();
        int reads = store.reads;

        Answer.Accounts accounts = accounts();

        assertThat(store.reads).isEqualTo(reads);
        assertThat(accounts.largestClass()).isEqualTo("Sub");
        assertThat(accounts.classes().get(0).bytes()).isGreaterThan(1_000_000);
        assertThat(accounts.classes().get(0).parts())
                .extracting(Part::state, Part::isBehind, Part::count)
                .containsExactlyInAnyOrder(
                        tuple(State.DEAD, false, 1L), tuple(State.DEAD, true, 4L), tuple(State.BUSY, false, 5L));
    }

    private CommandOutcome claim(int type, long timeoutMillis, String... fields) {
        var retry = new RetryPolicy(9, 100, 100);
        return apply(origin().asks(n -> new ClaimRequest.Claim(
                n, template(type, fields), timeoutMillis, retry, 1, 0, ClaimRequest.Claim.NO_GROUPS, 1)));
    }

    @Test
    void consumer_amongMoreThanTheSpaceRemembers_isNotReportedAsAbsent() {
        write(base, "a", "b");
        write(base, "a", "b");
        take(base, null, null);
        int other = define(new EntryType(List.of(level("Other", "a"))));
        for (int i = 0; i < 600; i++) {
            session = open(100 + i, 10_000);
            sequence = 0;
            claim(other, 0, "x");
        }

        assertThat(accounts().classes().get(0).parts()).extracting(Part::state).containsExactly(State.BUSY);
    }

    @Test
    void retryNow_besideManyPlannedEntries_visitsNoneOfThem() {
        for (int i = 0; i < 2_000; i++) {
            apply(origin().asks(n -> new ClaimRequest.WriteAfter(n, entry(FOREVER, base, "a", "b"), 1_000_000)));
        }
        write(base, "a", "b");
        long claim = ((CommandOutcome.Attempted) claim(base, 0, null, null))
                .entries()
                .get(0)
                .transaction();
        apply(origin().asks(n -> new ClaimRequest.Release(n, claim, ClaimRequest.Release.Kind.FAILED, 5_000, "bad")));
        long examined = engine.examinedEntries();

        var retried = (CommandOutcome.Committed) apply(origin().asks(n -> new ClaimRequest.EndDelay(
                n, template(base, null, null), 0, FOREVER, ClaimRequest.EndDelay.Kind.RETRY)));

        assertThat(retried.entryIds()).hasSize(1);
        assertThat(engine.examinedEntries() - examined).isLessThan(100);
    }
}
