package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests which requests of a scoped session are allowed and which are refused. */
class EngineScopeTest extends ScopeScenario {
    @Test
    void write_ofTheScope_isSeenByEverybody() {
        assertThat(writeInside(scopedNote, "A", "hello")).isInstanceOf(CommandOutcome.Written.class);
        assertThat(take(note, "A", null)).isEqualTo("A,hello");
    }

    @Test
    void write_ofAnotherScopeOrNone_isRefused() {
        assertOutOfScope(writeInside(scopedNote, "B", "hello"));
        assertOutOfScope(writeInside(scopedNote, null, "hello"));
        assertOutOfScope(writeInside(defineIn(scoped, PLAIN), "hello"));
        assertRefused(writeInside(scopedNote, "A"), Refusal.BAD_REQUEST);
        assertOutOfScope(apply(inside().asks(n -> new Request.WriteBatch(
                n, 0, List.of(entry(FOREVER, scopedNote, "A", "1"), entry(FOREVER, scopedNote, "B", "2"))))));
        assertThat(take(note, null, null)).isEqualTo("nothing");
        assertThat(take(plain, (String) null)).isEqualTo("nothing");
    }

    @Test
    void match_withTheScopesValue_findsItsEntriesOnly() {
        write(note, "B", "theirs");
        write(note, "A", "ours");
        assertThat(text(matchInside(MatchKind.READ, 0, scopedNote, "A", null))).isEqualTo("A,ours");
        assertThat(text(matchInside(MatchKind.TAKE, 0, scopedNote, "A", null))).isEqualTo("A,ours");
        assertThat(text(matchInside(MatchKind.TAKE, 0, scopedNote, "A", null))).isEqualTo("nothing");
    }

    @Test
    void match_beyondTheScope_isRefused() {
        write(note, "B", "theirs");
        for (MatchKind kind : MatchKind.values()) {
            assertOutOfScope(matchInside(kind, 0, scopedNote, null, null));
            assertOutOfScope(matchInside(kind, FOREVER, scopedNote, "B", null));
            assertOutOfScope(matchInside(kind, 0, defineIn(scoped, PLAIN), (String) null));
            assertOutOfScope(apply(inside().asks(n -> new Request.Match(n, kind, 0, template(0), FOREVER, 0))));
        }
        assertOutOfScope(apply(inside().asks(
                        n -> new Request.Match(n, MatchKind.TAKE, 0, template(scopedNote, "A", null), 0, 1_000))));
        assertOutOfScope(apply(inside().asks(n -> new Request.TakeBatch(
                n, 0, List.of(template(scopedNote, "A", null), template(scopedNote, "B", null)), FOREVER, 10))));
        assertThat(take(note, "B", null)).isEqualTo("B,theirs");
    }

    @Test
    void supertypeWithoutTheField_confinesNobody() {
        int own = define(JOBLESS_PARENT);
        write(own, "theirs", "B");
        int scopedOwn = defineIn(scoped, JOBLESS_PARENT);
        assertOutOfScope(matchInside(MatchKind.READ, 0, defineIn(scoped, PLAIN), (String) null));
        assertThat(text(matchInside(MatchKind.READ, 0, scopedOwn, null, "A"))).isEqualTo("nothing");
        assertOutOfScope(writeInside(scopedOwn, "would turn up where Plain is looked for", "A"));
        assertThat(take(plain, (String) null)).isEqualTo("theirs,B");
        assertThat(take(plain, (String) null)).isEqualTo("nothing");
    }

    @Test
    void supertypeWithoutFields_isNoHindrance() {
        int its = defineIn(scoped, new EntryType(List.of(level("Abstract"), level("Real", "job", "text"))));
        assertThat(writeInside(its, "A", "x")).isInstanceOf(CommandOutcome.Written.class);
        assertOutOfScope(matchInside(MatchKind.READ, 0, defineIn(scoped, new EntryType(List.of(level("Abstract"))))));
    }

    @Test
    void fieldOfThatNameTwice_hasToBeFilledTwice() {
        var twice = new EntryType(List.of(level("Top", "job"), level("Bottom", "job")));
        int type = define(twice);
        write(type, "A", "B");
        write(type, "B", "A");
        int its = defineIn(scoped, twice);
        assertOutOfScope(matchInside(MatchKind.READ, 0, its, "A", null));
        assertOutOfScope(matchInside(MatchKind.READ, 0, its, null, "A"));
        assertOutOfScope(writeInside(its, "A", "B"));
        assertThat(writeInside(its, "A", "A")).isInstanceOf(CommandOutcome.Written.class);
    }

    @Test
    void fieldBeyondThoseThatAreIndexed_isNone() {
        String[] names = new String[70];
        String[] values = new String[70];
        for (int i = 0; i < names.length; i++) {
            names[i] = "a" + (char) ('A' + i / 10) + i % 10;
        }
        names[69] = "job";
        values[69] = "A";
        int its = defineIn(scoped, new EntryType(List.of(level("Wide", names))));
        assertOutOfScope(writeInside(its, values));
        assertOutOfScope(matchInside(MatchKind.READ, FOREVER, its, values));
    }

    @Test
    void everythingElse_isRefused() {
        var templates = List.of(template(scopedNote, "A", null));
        var refused = new ArrayList<Command>();
        refused.add(new IdempotentCommand.TakeCensus(scoped));
        refused.add(new IdempotentCommand.AcknowledgeEvents(scoped, 1));
        refused.add(inside().asks(n -> new Request.OpenContents(n, 0, templates, 1_000, 10, 10)));
        refused.add(inside().asks(n -> new Request.ReadContents(n, 1, 0, 10)));
        refused.add(inside().asks(n -> new Request.Register(n, 0, EventKind.WRITTEN, templates, 1_000)));
        refused.add(inside().asks(n -> new Request.DeliverDirectly(n, 1, "", new byte[0], new byte[0])));
        refused.add(inside().asks(n -> new Request.InheritRegistrations(n, 1, 1, 0)));
        refused.add(inside().asks(n -> new Request.Begin(n, 1L << 41, 1_000)));
        refused.add(inside().asks(n -> new Request.Enlist(n, 1L << 41, 1, new byte[0])));
        refused.add(inside().asks(n -> new Request.Join(n, hold, 1, new byte[0])));
        refused.add(inside().asks(n -> new Request.GetState(n, hold)));
        refused.add(inside().asks(n -> new Request.Settle(n, hold, true, 0)));
        refused.add(inside().asks(n -> new Request.OpenScope(n, 9, 9, 1_000, hold, "job", 1_000)));
        refused.add(inside().asks(n -> new Request.CancelLease(n, LeaseKind.CONTENTS, 1)));
        refused.add(inside().asks(n -> new Request.RenewLease(n, LeaseKind.REGISTRATION, 1, 1_000)));
        refused.add(inside().asks(n -> new RenewTransactions(n, List.of(new RenewTransactions.Renewal(hold, 1)))));
        var retry = new RetryPolicy(1, 0, 0);
        refused.add(inside().asks(n -> new ClaimRequest.Claim(n, templates.get(0), 0, retry, 1, 0)));
        refused.add(inside().asks(n -> new ClaimRequest.Release(n, hold, ClaimRequest.Release.Kind.FAILED, 0, "x")));
        refused.add(inside().asks(n -> new ClaimRequest.WriteAfter(n, entry(1_000, scopedNote, "A", "x"), 1)));
        refused.add(inside().asks(n -> new ClaimRequest.ListDead(n, templates.get(0), 0)));
        refused.add(inside().asks(n -> new ClaimRequest.Revive(n, templates.get(0), 0, FOREVER, true)));
        refused.add(inside().asks(n ->
                new ClaimRequest.EndDelay(n, templates.get(0), 0, FOREVER, ClaimRequest.EndDelay.Kind.ADVANCE)));
        refused.add(inside().asks(n -> new ClaimRequest.Replace(n, 1, new byte[0])));
        refused.add(inside().asks(n -> new ClaimRequest.GiveBack(n, 1, 0, new long[] {1}, "")));
        refused.add(inside().asks(n -> new ClaimRequest.WriteIf(n, 0, List.of())));
        refused.add(inside().asks(n -> new ClaimRequest.Remove(n, templates.get(0), 0)));
        refused.add(inside().asks(n -> new ClaimRequest.Count(n, templates.get(0))));
        refused.add(inside().asks(n -> new ClaimRequest.Throttle(n, "Base", ClaimRequest.Throttle.Kind.PAUSE, 0, 0)));
        refused.forEach(command -> assertOutOfScope(apply(command)));
        assertThat(apply(new ServiceCommand.AttachSession(new SessionId(9, 9), 0)))
                .isInstanceOf(CommandOutcome.Refused.class);
    }

    @Test
    void types_aroundIt_areUnknown() {
        for (int number = 3; number < 20; number++) {
            assertRefused(apply(new IdempotentCommand.DescribeType(scoped, number)), Refusal.UNKNOWN_TYPE);
            assertRefused(writeInside(number, "A", "x"), Refusal.UNKNOWN_TYPE);
            assertRefused(matchInside(MatchKind.READ, 0, number, "A", null), Refusal.UNKNOWN_TYPE);
        }
        assertThat(apply(new IdempotentCommand.DescribeType(scoped, scopedNote)))
                .isEqualTo(new CommandOutcome.TypeIs(NOTE));
    }

    @Test
    void numbersOfTypes_sayNothingAboutOthers() {
        define(new EntryType(List.of(level("Secret", "job"))));
        int known = defineIn(scoped, new EntryType(List.of(level("Secret", "job"))));
        int unknown = defineIn(scoped, new EntryType(List.of(level("Invented", "job"))));
        assertThat(known).isEqualTo(3);
        assertThat(unknown).isEqualTo(4);
    }

    @Test
    void typeOfAnEntryThatWasGiven_isKnown() {
        int own = define(new EntryType(List.of(level("Note", "job", "text"), level("Sub", "more"))));
        write(own, "A", "hi", "there");
        var found = (CommandOutcome.Found) matchInside(MatchKind.READ, 0, scopedNote, "A", null);
        var described = (CommandOutcome.TypeIs) apply(new IdempotentCommand.DescribeType(scoped, found.typeId()));
        assertThat(described.type().className()).isEqualTo("Sub");
    }

    @Test
    void transactions_ofTheSession_work() {
        var begun = (CommandOutcome.Begun) apply(inside().asks(n -> new Request.Begin(n, 0, 1_000)));
        var first = inside().asks(n -> new Request.Write(n, begun.transaction(), entry(FOREVER, scopedNote, "A", "1")));
        assertThat(apply(first)).isInstanceOf(CommandOutcome.Written.class);
        assertThat(take(note, null, null)).isEqualTo("nothing");
        var foreign =
                inside().asks(n -> new Request.Commit(n, begun.transaction(), List.of(entry(9, scopedNote, "B", "2"))));
        assertOutOfScope(apply(foreign));
        var last =
                inside().asks(n -> new Request.Commit(n, begun.transaction(), List.of(entry(9, scopedNote, "A", "2"))));
        assertThat(((CommandOutcome.Committed) apply(last)).entryIds()).hasSize(1);
        assertThat(take(note, null, null)).isEqualTo("A,1");
        assertThat(take(note, null, null)).isEqualTo("A,2");
    }

    @Test
    void transactions_ofOthers_areUnknownWhateverTheirNumber() {
        long shared = ((CommandOutcome.Begun) apply(origin().asks(n -> new Request.Begin(n, 1L << 41, 100_000))))
                .transaction();
        var numbers = new ArrayList<>(List.of(shared, hold, begin(100_000), Long.MAX_VALUE));
        for (long number = 1; number < 100; number++) {
            numbers.add(number);
        }
        for (long number : numbers) {
            var template = template(scopedNote, "A", null);
            assertUnknown(inside().asks(n -> new Request.Commit(n, number, List.of())));
            assertUnknown(inside().asks(n -> new Request.Abort(n, number)));
            assertUnknown(inside().asks(n -> new Request.Write(n, number, entry(9, scopedNote, "A", "1"))));
            assertUnknown(inside().asks(n -> new Request.Match(n, MatchKind.READ, number, template, 0, 0)));
            assertUnknown(inside().asks(n -> new Request.CancelLease(n, LeaseKind.TRANSACTION, number)));
            assertUnknown(inside().asks(n -> new Request.RenewLease(n, LeaseKind.TRANSACTION, number, 1)));
        }
        assertThat(apply(origin().asks(n -> new Request.Commit(n, hold, List.of()))))
                .isInstanceOf(CommandOutcome.Committed.class);
    }

    private void assertUnknown(Command command) {
        CommandOutcome outcome = apply(command);
        assertRefused(outcome, Refusal.UNKNOWN_TRANSACTION);
    }

    @Test
    void leases_areCutAndOnlyOfTheScope() {
        var written = (CommandOutcome.Written) writeInside(scopedNote, "A", "1");
        assertThat(written.expiresAtMillis()).isEqualTo(now + LONGEST);
        now += 1_000;
        Command renew = inside().asks(n -> new Request.RenewLease(n, LeaseKind.ENTRY, written.entryId(), FOREVER));
        assertThat(apply(renew)).isEqualTo(new CommandOutcome.Granted(now + LONGEST));
        assertThat(apply(inside().asks(n -> new Request.CancelLease(n, LeaseKind.ENTRY, written.entryId()))))
                .isEqualTo(new CommandOutcome.Done());
        assertThat(take(note, "A", null)).isEqualTo("nothing");
    }

    @Test
    void leases_ofOthers_areUnknownWhateverTheirNumber() {
        write(note, "B", "1");
        write(note, "A", "2");
        write(plain, "3");
        for (long number : LongStream.range(0, 1_000).toArray()) {
            assertRefused(
                    apply(inside().asks(n -> new Request.CancelLease(n, LeaseKind.ENTRY, number))),
                    Refusal.UNKNOWN_LEASE);
            assertRefused(
                    apply(inside().asks(n -> new Request.RenewLease(n, LeaseKind.ENTRY, number, 1))),
                    Refusal.UNKNOWN_LEASE);
        }
        assertThat(take(note, null, null)).isEqualTo("B,1");
        assertThat(take(note, null, null)).isEqualTo("A,2");
        assertThat(take(plain, (String) null)).isEqualTo("3");
    }

    @Test
    void lease_ofWhatAnotherSessionsTransactionHas_isUnknown() {
        write(note, "A", "x");
        var found = (CommandOutcome.Found) matchInside(MatchKind.READ, 0, scopedNote, "A", null);
        long reader = begin(100_000);
        assertThat(take(MatchKind.READ, reader, note, "A", null)).isEqualTo("A,x");
        Command cancel = inside().asks(n -> new Request.CancelLease(n, LeaseKind.ENTRY, found.entryId()));
        assertRefused(apply(cancel), Refusal.UNKNOWN_LEASE);
        assertThat(take(MatchKind.TAKE, reader, note, "A", null)).isEqualTo("A,x");
        assertRefused(apply(cancel), Refusal.UNKNOWN_LEASE);
        apply(origin().asks(n -> new Request.Abort(n, reader)));
        assertThat(apply(cancel)).isEqualTo(new CommandOutcome.Done());
    }

    @Test
    void wait_hearsOfItsScopeOnly() {
        assertThat(matchInside(MatchKind.TAKE, FOREVER, scopedNote, "A", null)).isEqualTo(new CommandOutcome.Blocked());
        write(note, "B", "theirs");
        assertThat(completed).isEmpty();
        write(note, "A", "ours");
        assertThat(completed).hasSize(1);
        assertThat(completed.get(0)).endsWith("A,ours");
        assertThat(take(note, null, null)).isEqualTo("B,theirs");
    }
}
