package org.gridspace.server.access;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gridspace.server.access.RawSession.LONG;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.gridspace.access.AccessRules;
import org.gridspace.access.Right;
import org.gridspace.client.Claim;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.job.ControlEntry;
import org.gridspace.keys.Role;
import org.gridspace.server.contract.Note;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the rights and limits that apply to claims, delayed entries and dead entries. */
class ClaimRightsTest extends JobScenario {
    private static final RetryPolicy ONCE = new RetryPolicy(1, 0, 0);

    private void rules(String text) throws Exception {
        assertAccepted(admin.ask(n -> new AccessRequest(n, text)));
    }

    private void allowAllBut(Right missing) throws Exception {
        rules(Arrays.stream(Right.values())
                .filter(right -> right != missing)
                .map(Right::toString)
                .collect(Collectors.joining(" ", "role admin everything *\nada ", " render")));
    }

    /** Returns each request under a name that includes the rights that it needs. */
    private static Map<String, LongFunction<Request>> requests(EncodedTemplate template, NewEntry entry) {
        var plain = List.of(new ConditionalEntry(entry, LONG, List.of(), null));
        var unless =
                List.of(new ConditionalEntry(entry, 0, List.of(new ConditionalEntry.Unless(template, true)), null));
        Map<String, LongFunction<Request>> all = new HashMap<>(Map.of(
                "writeIf: write", n -> new ClaimRequest.WriteIf(n, 0, plain),
                "unless: write read", n -> new ClaimRequest.WriteIf(n, 0, unless),
                "commit: write transactions", n -> new ClaimRequest.WriteIf(n, 1, plain),
                "limit: take", n -> new ClaimRequest.Throttle(n, "a.B", ClaimRequest.Throttle.Kind.PAUSE, 0, 0),
                "endDelay: take",
                        n -> new ClaimRequest.EndDelay(
                                n, template, 0, Long.MAX_VALUE, ClaimRequest.EndDelay.Kind.GIVE_UP),
                "count: read", n -> new ClaimRequest.Count(n, template),
                "removeWaiting: take", n -> new ClaimRequest.Remove(n, template, 0)));
        all.putAll(Map.of(
                "claim: take transactions", n -> new ClaimRequest.Claim(n, template, 0, ONCE, 1, 0),
                "release:", n -> reject(n, 1),
                "delay: write", n -> new ClaimRequest.WriteAfter(n, entry, LONG),
                "list: read", n -> new ClaimRequest.ListDead(n, template, 0),
                "replace: take write", n -> new ClaimRequest.Replace(n, 999, entry.fields()),
                "remove: take", n -> new ClaimRequest.Revive(n, template, 0, Long.MAX_VALUE, true),
                "revive: take write", n -> new ClaimRequest.Revive(n, template, 0, Long.MAX_VALUE, false)));
        return all;
    }

    private static Request reject(long sequence, long transaction) {
        return new ClaimRequest.Release(sequence, transaction, ClaimRequest.Release.Kind.REJECTED, 0, "bad");
    }

    private long claim(EncodedTemplate template) throws Exception {
        var claimed = (Reply.Attempted) ada.ask(n -> new ClaimRequest.Claim(n, template, 0, ONCE, 1, 0));
        return claimed.entries().get(0).transaction();
    }

    private TypedSpace typed(String name, Role role) throws Exception {
        RemoteSpace space = keyed.proxy(member(name, role));
        keyed.closing(space.client());
        return space.typed();
    }

    @Test
    void request_withoutOneRight_isDeniedExactlyIfItNeedsThatRight() throws Exception {
        var requests = requests(ada.template(new Note()), ada.newEntry(new Note("a", 1), LONG));
        for (Right missing : Right.values()) {
            allowAllBut(missing);
            RawSession session = open("ada", Role.USER); // losing a right has closed the previous connection
            for (var request : requests.entrySet()) {
                Reply reply = session.ask(request.getValue());
                assertThat(reply instanceof Reply.Refused refused && refused.reason() == Refusal.DENIED)
                        .as("%s without %s: %s", request.getKey(), missing, reply)
                        .isEqualTo(request.getKey().contains(" " + missing));
            }
        }
    }

    @Test
    void once_withOnlyTheRightToWrite_writesOneEntry() throws Exception {
        rules("role admin everything *\nada write render");
        TypedSpace space = typed("ada", Role.USER);
        Write write = Write.of(new Note("a", 1)).once("key", Duration.ofDays(1));

        assertThat(List.of(space.write(write), space.write(write))).containsExactly(true, false);
    }

    private static EntryConsumer scheduleDaily(TypedSpace space) {
        return space.schedule("daily", Schedule.every(Duration.ofDays(1)), due -> new Note("a", 1));
    }

    @Test
    void schedule_ofALender_isNeitherDeclaredNorRemoved() throws Exception {
        TypedSpace lender = typed("lender", Role.LENDER);
        TypedSpace user = typed("ada", Role.USER);

        assertThatThrownBy(() -> scheduleDaily(lender)).isInstanceOf(PolicyDenied.class);
        assertThat(user.unschedule("daily")).isFalse();

        scheduleDaily(user).close();
        assertThatThrownBy(() -> lender.unschedule("daily")).isInstanceOf(PolicyDenied.class);
        assertThat(user.unschedule("daily")).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"READ", "WRITE", "TAKE", "TRANSACTIONS"})
    void schedule_withoutARightThatItNeeds_storesNothing(Right missing) throws Exception {
        allowAllBut(missing);
        TypedSpace space = typed("ada", Role.USER);

        assertThatThrownBy(() -> scheduleDaily(space)).isInstanceOf(PolicyDenied.class);
        assertThat(typed("admin", Role.ADMIN).unschedule("daily")).isFalse();
    }

    @Test
    void requests_ofATask_areRefusedWhateverItsWorkerMayDo() throws Exception {
        ada.put(tile(job));
        for (Role role : List.of(Role.WORKER, Role.LENDER, Role.ADMIN)) {
            RawSession worker = open(role);
            RawSession task = scope(worker, role, submitAndLease(worker, task(job, role.ordinal())));
            for (var request : requests(task.template(tile(job)), task.newEntry(tile(job), LONG))
                    .values()) {
                assertRefused(task.ask(request), Refusal.OUT_OF_SCOPE);
            }
        }
    }

    @Test
    void jobEntries_ofAnotherMember_areNeitherClaimedNorWritten() throws Exception {
        ada.put(task(job, 0));
        RawSession bob = open("bob", Role.USER);
        EncodedTemplate any = bob.template(PackedEntry.ANY);
        EncodedTemplate tasks = bob.template(task(job, 0));
        NewEntry cancel = bob.newEntry(ControlEntry.cancelJob(job), LONG);

        assertThat(bob.ask(n -> new ClaimRequest.Claim(n, any, 0, ONCE, 1, 0))).isInstanceOf(Reply.NothingFound.class);
        assertRefused(bob.ask(n -> new ClaimRequest.Claim(n, tasks, 0, ONCE, 1, 0)), Refusal.BAD_REQUEST);
        assertRefused(bob.ask(n -> new ClaimRequest.WriteAfter(n, cancel, 0)), Refusal.BAD_REQUEST);
    }

    @Test
    void limitOfEntries_countsDelayedAndDeadOnes() throws Exception {
        rules(AccessRules.DEFAULT.text() + "ada entries=2 render");
        EncodedTemplate notes = ada.template(new Note());
        NewEntry note = ada.newEntry(new Note("a", 1), LONG);
        assertAccepted(ada.ask(n -> new ClaimRequest.WriteAfter(n, note, LONG)));
        ada.put(new Note("b", 2));
        long claim = claim(notes);
        assertAccepted(ada.ask(n -> reject(n, claim)));

        assertThat(ada.write(new Note("c", 3))).asString().contains("entries=2");
        assertThat(ada.ask(n -> new ClaimRequest.WriteAfter(n, note, LONG)))
                .asString()
                .contains("entries=2");
        assertAccepted(ada.ask(n -> new ClaimRequest.Revive(n, notes, 0, Long.MAX_VALUE, true)));
        assertAccepted(ada.write(new Note("c", 3)));
    }

    @Test
    void commit_beyondTheLimitOfEntries_isAcceptedIfItFreesAsManyOfTheMembersOwn() throws Exception {
        admin.put(new Note("other", 0));
        for (int i = 0; i < 5; i++) {
            ada.put(new Note("own", i));
        }
        rules(AccessRules.DEFAULT.text() + "ada entries=1 bytes=1 render");
        long other = claim(ada.template(new Note()));
        long own = claim(ada.template(new Note()));

        assertRefused(ada.commit(other, new Note("new", 0)), Refusal.LIMIT);
        assertRefused(ada.commit(own, new Note("longer", 0)), Refusal.LIMIT);
        assertAccepted(ada.commit(own, new Note("new", 0)));
    }

    @Test
    void schedule_afterResultsHaveUsedTheirAllowance_canBeDeclared() throws Exception {
        rules(AccessRules.DEFAULT.text() + "ada entries=8 render");
        for (int i = 0; i < 8; i++) {
            ada.put(new Note("own", i));
        }
        for (int i = 0; i < 2; i++) {
            admin.put(new Note("other", i));
            assertAccepted(ada.commit(claim(ada.template(new Note("other", i))), new Note("result", i)));
        }
        admin.put(new Note("other", 2));
        assertRefused(ada.commit(claim(ada.template(new Note("other", 2))), new Note("result", 2)), Refusal.LIMIT);
        TypedSpace space = typed("ada", Role.USER);

        space.schedule("report", Schedule.every(Duration.ofDays(1)), due -> new Note("report", 0))
                .close();

        assertThat(space.unschedule("report")).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"TAKE", "WRITE"})
    @Timeout(value = 1, unit = MINUTES)
    void consumer_withoutARight_failsForGoodAndUsesNoAttempt(Right missing) throws Exception {
        Query<Note> notes = Query.of(Note.class);
        ada.put(new Note("a", 1));
        allowAllBut(missing);

        try (EntryConsumer consumer = typed("ada", Role.USER).consume(notes, Retry.attempts(1), 2, List::of)) {
            assertThatThrownBy(consumer::await)
                    .isInstanceOf(PolicyDenied.class)
                    .hasMessageContaining("'" + missing + "'");
        }

        try (Claim<Note> claim = typed("admin", Role.ADMIN)
                .claim(notes, Retry.DEFAULT, Duration.ofSeconds(20))
                .orElseThrow()) {
            assertThat(claim.attempt()).isOne();
        }
    }

    @Test
    @Timeout(value = 1, unit = MINUTES)
    void consumer_resultsExceedALimit_postponesTheEntryInsteadOfKillingIt() throws Exception {
        Query<Note> notes = Query.of(Note.class);
        rules(AccessRules.DEFAULT.text() + "ada entries=2 render");
        ada.put(new Note("large", 100));
        ada.put(new Note("small", 0));
        TypedSpace space = typed("ada", Role.USER);
        var handled = new CountDownLatch(2);

        EntryConsumer consumer = space.consume(notes, Retry.attempts(1), 1, note -> {
            handled.countDown();
            return note.topic.equals("large") ? Collections.nCopies(100, note) : List.of();
        });
        handled.await();
        consumer.close();

        assertThat(space.dead(notes)).isEmpty();
        assertThat(space.contents(notes)).isEmpty();
        assertAccepted(ada.write(new Note("fits", 1)));
        assertThat(ada.write(new Note("does not fit beside the postponed one", 2)))
                .asString()
                .contains("entries=2");
    }

    /** At its start, a consumer asks for the space's figures, which it may not have. */
    @Test
    @Timeout(value = 1, unit = MINUTES)
    void consumer_withoutTheRightToRead_handlesEntries() throws Exception {
        ada.put(new Note("a", 1));
        ada.put(new Note("b", 2));
        allowAllBut(Right.READ);
        var handled = new CountDownLatch(2);

        try (EntryConsumer consumer = typed("ada", Role.USER).consume(Query.of(Note.class), 1, note -> {
            handled.countDown();
            return List.of();
        })) {
            handled.await();
            assertThat(consumer.state()).isEqualTo(EntryConsumer.State.RUNNING);
        }
    }
}
