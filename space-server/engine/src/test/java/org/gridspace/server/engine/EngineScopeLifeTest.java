package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.IndexedEntrySet;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.ScopeQuota;
import org.gridspace.server.engine.session.SharedScopeState;
import org.gridspace.server.engine.work.ScopeManager;
import org.gridspace.server.engine.work.ScopedCommandFilter;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests how scoped sessions open and close, and the limits on their resources. */
class EngineScopeLifeTest extends ScopeScenario {
    @Test
    void opening_withoutATakenEntry_isRefused() {
        assertRefused(openScope(7, begin(1_000), "job"), Refusal.BAD_REQUEST);
        assertRefused(openScope(7, 4711, "job"), Refusal.UNKNOWN_TRANSACTION);
        long shared =
                ((CommandOutcome.Begun) apply(origin().asks(n -> new Request.Begin(n, 1L << 41, 1_000)))).transaction();
        write(task, "A", "2");
        assertThat(take(MatchKind.TAKE, shared, task, "A", "2")).isEqualTo("A,2");
        assertRefused(openScope(7, shared, "job"), Refusal.UNKNOWN_TRANSACTION);
        long two = begin(1_000);
        write(task, "A", "3");
        write(task, "A", "4");
        take(MatchKind.TAKE, two, task, "A", "3");
        take(MatchKind.TAKE, two, task, "A", "4");
        assertRefused(openScope(7, two, "job"), Refusal.BAD_REQUEST);
    }

    @Test
    void opening_withAnotherSessionsTransaction_isRefused() {
        session = open(2, 10_000);
        assertRefused(openScope(7, hold, "job"), Refusal.UNKNOWN_TRANSACTION);
        session = scoped;
        assertOutOfScope(openScope(7, hold, "job"));
    }

    @Test
    void opening_withoutAValueInTheField_isRefused() {
        assertRefused(openScope(7, hold, "owner"), Refusal.BAD_REQUEST);
        write(task, null, "none");
        assertRefused(openScope(7, hold(task, null, "none"), "job"), Refusal.BAD_REQUEST);
        int twice = define(new EntryType(List.of(level("Top", "job"), level("Bottom", "job"))));
        write(twice, "A", "B");
        assertRefused(openScope(7, hold(twice, null, null), "job"), Refusal.BAD_REQUEST);
        write(task, "x".repeat(SharedScopeState.MAX_VALUE_BYTES + 1), "large");
        assertRefused(openScope(7, hold(task, null, "large"), "job"), Refusal.BAD_REQUEST);
    }

    @Test
    void opening_underANameThatIsTaken_isRefused() {
        assertRefused(openScope(1, hold, "job"), Refusal.BAD_REQUEST);
        assertRefused(openScope(100, hold, "job"), Refusal.BAD_REQUEST);
    }

    @Test
    void opening_repeatedUnderItsNumber_opensOne() {
        var request = origin().asks(n -> new Request.OpenScope(n, 7, 7, 10_000, hold, "job", LONGEST));
        assertThat(apply(request)).isEqualTo(new CommandOutcome.Done());
        assertThat(apply(request)).isEqualTo(new CommandOutcome.Done());
        assertThat(engine.state().sessions().size()).isEqualTo(3);
    }

    @Test
    void opening_tooMany_isRefused() {
        for (int i = 1; i < ScopeManager.MAX_SCOPED_SESSIONS_PER_PARENT; i++) {
            assertThat(openScope(1_000 + i, hold, "job")).isEqualTo(new CommandOutcome.Done());
            apply(new IdempotentCommand.Acknowledge(worker, sequence, new long[0]));
        }
        assertRefused(openScope(999, hold, "job"), Refusal.LIMIT);
        apply(new IdempotentCommand.CloseSession(scoped));
        assertThat(openScope(999, hold, "job")).isEqualTo(new CommandOutcome.Done());
    }

    @Test
    void holdCommitted_endsTheScope_andWhatItTookStaysTaken() {
        beBusy();
        apply(origin().asks(n -> new Request.Commit(n, hold, List.of())));
        assertEnded();
        assertThat(left()).containsExactly("A,under", "B,other");
    }

    @Test
    void holdAborted_endsTheScope_andWhatItTookComesBack() {
        beBusy();
        apply(origin().asks(n -> new Request.Abort(n, hold)));
        assertEnded();
        assertThat(left()).containsExactly("A,taken", "A,under", "B,other");
    }

    @Test
    void holdExpired_endsTheScope() {
        apply(origin().asks(n -> new Request.RenewLease(n, LeaseKind.TRANSACTION, hold, 500)));
        beBusy();
        now += 500;
        apply(new ServiceCommand.Tick());
        assertEnded();
        assertThat(left()).containsExactly("A,taken", "A,under", "B,other");
    }

    @Test
    void parentClosed_endsTheScope() {
        beBusy();
        apply(new IdempotentCommand.CloseSession(worker));
        assertEnded();
        session = open(3, 10_000);
        assertThat(left()).containsExactly("A,taken", "A,under", "B,other");
    }

    @Test
    void closed_abortsAndGivesBackWhatWasNotAcknowledged() {
        beBusy();
        apply(new IdempotentCommand.CloseSession(scoped));
        assertEnded();
        assertThat(left()).containsExactly("A,taken", "A,under", "B,other");
        assertThat(apply(origin().asks(n -> new Request.Abort(n, hold)))).isEqualTo(new CommandOutcome.Done());
    }

    @Test
    void closed_keepsWhatWasAcknowledged() {
        write(note, "A", "taken");
        matchInside(MatchKind.TAKE, 0, scopedNote, "A", null);
        apply(new IdempotentCommand.Acknowledge(scoped, 2_000_000, new long[0]));
        apply(new IdempotentCommand.CloseSession(scoped));
        assertThat(left()).isEmpty();
    }

    @Test
    void leaseOver_endsTheScopeAlone() {
        beBusy();
        now += 9_000;
        apply(new IdempotentCommand.RenewSession(worker));
        now += 1_000;
        apply(new ServiceCommand.Tick());
        assertEnded();
        assertThat(apply(origin().asks(n -> new Request.Commit(n, hold, List.of()))))
                .isInstanceOf(CommandOutcome.Committed.class);
    }

    @Test
    void ended_nothingIsDoneInItsName() {
        apply(new IdempotentCommand.CloseSession(scoped));
        assertRefused(apply(new IdempotentCommand.TakeCensus(scoped)), Refusal.SESSION_ENDED);
        assertRefused(apply(new IdempotentCommand.DescribeType(scoped, 1)), Refusal.SESSION_ENDED);
        assertRefused(apply(new IdempotentCommand.DefineType(scoped, NOTE)), Refusal.SESSION_ENDED);
        assertRefused(writeInside(scopedNote, "A", "1"), Refusal.SESSION_ENDED);
        assertRefused(apply(new ServiceCommand.AttachSession(new SessionId(100, 100), 0)), Refusal.SESSION_ENDED);
    }

    @Test
    void detachedAndAttached_theOutcomesAreTheSame() {
        write(note, "A", "1");
        var take = inside().asks(n -> new Request.Match(n, MatchKind.TAKE, 0, template(scopedNote, "A", null), 0, 0));
        var write = inside().asks(n -> new Request.Write(n, 0, entry(FOREVER, scopedNote, "A", "2")));
        var begin = inside().asks(n -> new Request.Begin(n, 0, 1_000));
        var wait = inside().asks(
                        n -> new Request.Match(n, MatchKind.TAKE, 0, template(scopedTask, "A", null), FOREVER, 0));
        var found = (CommandOutcome.Found) apply(take);
        CommandOutcome written = apply(write);
        CommandOutcome begun = apply(begin);
        apply(wait);
        apply(new IdempotentCommand.DetachSession(scoped, 2));
        write(task, "A", "while nobody was there");
        assertThat(completed).isEmpty();
        apply(new ServiceCommand.AttachSession(new SessionId(100, 100), 0));
        assertThat(apply(wait)).isInstanceOf(CommandOutcome.Blocked.class);
        assertThat(completed).hasSize(1);
        var again = (CommandOutcome.Found) apply(take);
        assertThat(again.entryId()).isEqualTo(found.entryId());
        assertThat(again.typeId()).isEqualTo(found.typeId());
        assertThat(apply(write)).isEqualTo(written);
        assertThat(apply(begin)).isEqualTo(begun);
        assertThat(text(apply(wait))).isEqualTo("A,while nobody was there");
    }

    @Test
    void entries_areBounded_andThoseThatAreGoneDontCount() {
        var batch = new ArrayList<>(Collections.nCopies(ScopeQuota.MAX_ENTRIES, entry(9_999, scopedNote, "A", "x")));
        var all = inside().asks(n -> new Request.WriteBatch(n, 0, batch));
        assertThat(apply(all)).isInstanceOf(CommandOutcome.WrittenBatch.class);
        assertRefused(writeInside(scopedNote, "A", "one more"), Refusal.LIMIT);
        assertThat(apply(all)).as("repeated").isInstanceOf(CommandOutcome.WrittenBatch.class);
        for (int i = 0; i < 2_000; i++) {
            assertThat(take(note, "A", "x")).isEqualTo("A,x");
        }
        now += 100;
        for (int i = 0; i < 2_000; i++) {
            assertThat(writeInside(scopedNote, "A", "y")).isInstanceOf(CommandOutcome.Written.class);
        }
        assertRefused(writeInside(scopedNote, "A", "one more"), Refusal.LIMIT);
    }

    @Test
    void bytes_areBounded() {
        String large = "x".repeat(8_000_000);
        for (int i = 0; i < 8; i++) {
            assertThat(writeInside(scopedNote, "A", large)).isInstanceOf(CommandOutcome.Written.class);
        }
        assertRefused(writeInside(scopedNote, "A", large), Refusal.LIMIT);
        long begun = ((CommandOutcome.Begun) apply(inside().asks(n -> new Request.Begin(n, 0, 1_000)))).transaction();
        var commit = inside().asks(n -> new Request.Commit(n, begun, List.of(entry(FOREVER, scopedNote, "A", large))));
        assertRefused(apply(commit), Refusal.LIMIT);
        assertThat(writeInside(scopedNote, "A", "small")).isInstanceOf(CommandOutcome.Written.class);
    }

    @Test
    void waitsAndTransactions_areBounded() {
        for (int i = 0; i < ScopedCommandFilter.MAX_WAITS; i++) {
            assertThat(matchInside(MatchKind.READ, FOREVER, scopedNote, "A", "x"))
                    .isEqualTo(new CommandOutcome.Blocked());
        }
        assertRefused(matchInside(MatchKind.READ, FOREVER, scopedNote, "A", "x"), Refusal.LIMIT);
        assertThat(text(matchInside(MatchKind.READ, 0, scopedNote, "A", "x"))).isEqualTo("nothing");
        for (int i = 0; i < ScopedCommandFilter.MAX_TRANSACTIONS; i++) {
            assertThat(apply(inside().asks(n -> new Request.Begin(n, 0, 1_000))))
                    .isInstanceOf(CommandOutcome.Begun.class);
        }
        assertRefused(apply(inside().asks(n -> new Request.Begin(n, 0, 1_000))), Refusal.LIMIT);
        var templates = Collections.nCopies(ScopedCommandFilter.MAX_TEMPLATES + 1, template(scopedNote, "A", null));
        assertRefused(apply(inside().asks(n -> new Request.TakeBatch(n, 0, templates, 0, 10))), Refusal.LIMIT);
    }

    @Test
    void batchByRange_isSmall_lowestFirst() {
        for (int i = 9; i >= 0; i--) {
            writeInside(scopedNote, "A", "n" + i);
        }
        var ranged = new EncodedTemplate(
                scopedNote, pack("A", null), List.of(new Condition(1, Comparison.AT_LEAST, bytes("n3"))));
        CommandOutcome batch = apply(inside().asks(n -> new Request.TakeBatch(n, 0, List.of(ranged), 0, 100)));
        assertThat(texts(batch))
                .hasSize(ScopedCommandFilter.MAX_RANGE_BATCH_ENTRIES)
                .allMatch(text -> text.compareTo("A,n3") >= 0);
        var all = inside().asks(n -> new Request.TakeBatch(n, 0, List.of(template(scopedNote, "A", null)), 0, 100));
        assertThat(texts(apply(all))).hasSize(10 - ScopedCommandFilter.MAX_RANGE_BATCH_ENTRIES);
    }

    @Test
    void types_areBoundedForASessionAndForAScope() {
        int named = 2;
        for (; named < ScopeManager.MAX_TYPES; named++) {
            defineIn(scoped, type("T" + named));
        }
        assertRefused(apply(new IdempotentCommand.DefineType(scoped, type("more"))), Refusal.LIMIT);
        assertThat(defineIn(scoped, NOTE)).isEqualTo(scopedNote);
        for (int id = 200; named < ScopeManager.MAX_CLASSES_PER_SCOPE; id++) {
            long next = scope(id, hold);
            for (int i = 0; i < ScopeManager.MAX_TYPES && named < ScopeManager.MAX_CLASSES_PER_SCOPE; i++) {
                defineIn(next, type("T" + named++));
            }
            apply(new IdempotentCommand.CloseSession(next));
        }
        long last = scope(300, hold);
        assertRefused(apply(new IdempotentCommand.DefineType(last, type("more"))), Refusal.LIMIT);
        assertRefused(apply(new IdempotentCommand.DefineType(last, PLAIN)), Refusal.LIMIT);
        assertThat(defineIn(last, NOTE)).isEqualTo(1);
    }

    @Test
    void typeWithLongNames_isRefused() {
        String[] names = new String[100];
        for (int i = 0; i < names.length; i++) {
            names[i] = "n" + (char) ('A' + i / 10) + (char) ('A' + i % 10) + "x".repeat(1_000);
        }
        var huge = new EntryType(List.of(level("Huge", names)));
        assertRefused(apply(new IdempotentCommand.DefineType(scoped, huge)), Refusal.LIMIT);
        assertThat(engine.state().types().find(huge)).isNull();
    }

    @Test
    void ledger_ofAScopeThatMadeNoTypes_isForgotten() {
        apply(new IdempotentCommand.CloseSession(scoped));
        assertThat(engine.state().scopes().ledgers()).isEmpty();
        long other = scope(200, hold);
        defineIn(other, type("New"));
        apply(new IdempotentCommand.CloseSession(other));
        assertThat(engine.state().scopes().ledgers()).hasSize(1);
    }

    @Test
    void indexesAndShapes_ofOthers_areNotUsedUp() {
        String[] names = new String[12];
        for (int i = 0; i < names.length; i++) {
            names[i] = "f" + (char) ('a' + i);
        }
        names[11] = "job";
        var wide = new EntryType(List.of(level("Wide", names)));
        int type = define(wide);
        int its = defineIn(scoped, wide);
        String[] entry = new String[12];
        Arrays.fill(entry, "x");
        entry[11] = "A";
        write(type, entry);
        for (int mask = 0; mask < 200; mask++) {
            String[] template = new String[12];
            for (int i = 0; i < 11; i++) {
                template[i] = (mask >> i & 1) != 0 ? "x" : null;
            }
            template[11] = "A";
            assertThat(matchInside(MatchKind.READ, 0, its, template)).isInstanceOf(CommandOutcome.Found.class);
            template[0] = "y";
            assertThat(matchInside(MatchKind.READ, FOREVER, its, template)).isEqualTo(new CommandOutcome.Blocked());
        }
        TypeNode node = engine.state().types().node(type);
        assertThat(node).isNotNull();
        assertThat(node.partition(0).indexes()).hasSizeLessThanOrEqualTo(IndexedEntrySet.MAX_SCOPED_INDEXES + 1);
        assertThat(engine.state().waits().watches().of(node).shapeCount()).isEqualTo(1);
        var ranged = new EncodedTemplate(
                its,
                pack(null, null, null, null, null, null, null, null, null, null, null, "A"),
                List.of(new Condition(3, Comparison.AT_LEAST, bytes("x"))));
        for (int i = 0; i < 20; i++) {
            write(type, entry);
        }
        assertThat(apply(inside().asks(n -> new Request.Match(n, MatchKind.READ, 0, ranged, 0, 0))))
                .isInstanceOf(CommandOutcome.Found.class);
        assertThat(node.partition(0).ordered()).isEmpty();
    }

    private static EntryType type(String name) {
        return new EntryType(List.of(level(name, "job")));
    }

    /** Makes the scoped session take an entry, write and take under a transaction, and block. */
    private void beBusy() {
        write(note, "A", "taken");
        write(note, "A", "under");
        write(note, "B", "other");
        assertThat(text(matchInside(MatchKind.TAKE, 0, scopedNote, "A", "taken")))
                .isEqualTo("A,taken");
        long own = ((CommandOutcome.Begun) apply(inside().asks(n -> new Request.Begin(n, 0, 100_000)))).transaction();
        apply(inside().asks(n -> new Request.Write(n, own, entry(FOREVER, scopedNote, "A", "written"))));
        var taking =
                inside().asks(n -> new Request.Match(n, MatchKind.TAKE, own, template(scopedNote, "A", "under"), 0, 0));
        assertThat(text(apply(taking))).isEqualTo("A,under");
        assertThat(matchInside(MatchKind.TAKE, FOREVER, scopedNote, "A", "never"))
                .isEqualTo(new CommandOutcome.Blocked());
    }

    private void assertEnded() {
        assertThat(engine.state().sessions().get(scoped)).isNull();
        assertThat(completed).hasSize(1);
        assertThat(completed.get(0)).contains("SESSION_ENDED");
        assertRefused(writeInside(scopedNote, "A", "late"), Refusal.SESSION_ENDED);
    }

    private List<String> left() {
        var left = new ArrayList<String>();
        for (String next = take(note, null, null); !next.equals("nothing"); next = take(note, null, null)) {
            left.add(next);
        }
        return left;
    }
}
