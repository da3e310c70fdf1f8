package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.server.access.RawSession.LONG;

import java.util.List;
import java.util.function.LongFunction;
import org.gridspace.keys.Role;
import org.gridspace.server.contract.Note;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a member without any right can return what its session holds, and can do nothing else with these requests. */
class ReturnRightsTest extends JobScenario {
    private static final HeapId HEAP = new HeapId(1, 2);
    private static final long NODE = 1;
    private static final long HOLDER = 7;
    private static final long SHARED = 1L << 41;
    private static final HeapStep.Wait NOTHING = new HeapStep.Nothing();
    private static final List<HeapPart> CONTENT = List.of(new HeapPart(0, new byte[] {5, 5}));

    private RawSession bob;

    @BeforeEach
    void openSession() throws Exception {
        bob = connect("bob", Role.USER, 0);
        assertAccepted(bob.ask(n -> new Request.OpenSession(n, 0, 1, LONG)));
    }

    /** Removes all rights of {@code bob}, which closes his connection, and attaches to his session again. */
    private void loseAllRights() throws Exception {
        keepOnly("");
    }

    private void keepOnly(String rules) throws Exception {
        assertAccepted(admin.ask(n -> new AccessRequest(n, "role admin everything *" + rules)));
        RawSession earlier = bob;
        bob = connect("bob", Role.USER, 0);
        bob.continueAfter(earlier);
        assertAccepted(bob.ask(n -> new Request.AttachSession(n, 0, 1, 0)));
    }

    private long claim(RawSession session) throws Exception {
        admin.put(new Note("a", 1));
        EncodedTemplate notes = session.template(new Note());
        Reply reply = session.ask(n -> new ClaimRequest.Claim(n, notes, 0, new RetryPolicy(2, 0, 0), 1, 0));
        return ((Reply.Attempted) reply).entries().get(0).transaction();
    }

    private static List<LongFunction<Request>> returnsOf(long first, long second, long third) {
        return List.of(
                n -> new ClaimRequest.Release(n, first, ClaimRequest.Release.Kind.FAILED_WITH_DELAY, 0, "bad"),
                n -> new Request.Abort(n, second),
                n -> new Request.CancelLease(n, LeaseKind.TRANSACTION, third));
    }

    @Test
    void claimsAndLock_ofTheSession_areReturned() throws Exception {
        var returns = returnsOf(claim(bob), claim(bob), claim(bob));
        long token = ((Reply.LockGranted) bob.ask(n -> new Request.AcquireLock(n, "door", 0))).token();
        loseAllRights();

        for (var request : returns) {
            assertThat(bob.ask(request)).isInstanceOf(Reply.Done.class);
            assertAccepted(admin.take(new Note()));
        }
        assertAccepted(bob.ask(n -> new Request.ReleaseLock(n, "door", token)));
    }

    @Test
    void claim_ofTheSession_isNeitherCommittedNorRenewed() throws Exception {
        long claim = claim(bob);
        loseAllRights();

        assertDenied(bob.commit(claim));
        assertDenied(bob.ask(n -> new Request.RenewLease(n, LeaseKind.TRANSACTION, claim, LONG)));
    }

    @Test
    void transactions_ofOthers_stayOpen() throws Exception {
        long claim = claim(admin);
        assertAccepted(admin.ask(n -> new Request.Begin(n, SHARED, LONG)));
        loseAllRights();

        for (long transaction : List.of(claim, SHARED)) {
            for (var request : returnsOf(transaction, transaction, transaction)) {
                assertThat(bob.ask(request)).isInstanceOf(Reply.Refused.class);
            }
            assertAccepted(admin.ask(n -> new Request.Abort(n, transaction)));
        }
    }

    @Test
    void return_withTheNumberOfABlockedTake_doesNotResumeIt() throws Exception {
        EncodedTemplate notes = bob.template(new Note());
        long take = bob.send(n -> new Request.Match(n, MatchKind.TAKE, 0, notes, LONG, 0));
        bob.ask(Request.RenewSession::new);
        loseAllRights();
        admin.put(new Note("a", 1));

        assertRefused(bob.ask(n -> new Request.ReleaseLock(take, "door", 1)), Refusal.BAD_REQUEST);
        assertRefused(bob.ask(n -> returnsOf(1, 1, 1).get(0).apply(take)), Refusal.BAD_REQUEST);
        assertRefused(bob.ask(n -> returning(1).apply(take)), Refusal.DENIED);
        assertAccepted(admin.take(new Note()));
    }

    @Test
    void read_withTheNumberOfABlockedTake_doesNotResumeIt() throws Exception {
        EncodedTemplate notes = bob.template(new Note());
        long take = bob.send(n -> new Request.Match(n, MatchKind.TAKE, 0, notes, LONG, 0));
        bob.ask(Request.RenewSession::new);
        keepOnly("\nrole user read *");
        admin.put(new Note("a", 1));

        assertRefused(bob.ask(n -> new Request.Match(take, MatchKind.READ, 0, notes, LONG, 0)), Refusal.BAD_REQUEST);
        assertAccepted(admin.take(new Note()));
    }

    private static LongFunction<Request> step(long token, List<HeapChange> changes, HeapStep.Wait then) {
        return step(token, changes, List.of(), then, List.of(), HOLDER);
    }

    /** Returns a step that releases the monitor with the given token, or none for 0. */
    private static LongFunction<Request> step(
            long token,
            List<HeapChange> changes,
            List<HeapStep.Signal> signals,
            HeapStep.Wait then,
            List<HeapStep.Wanted> wanted,
            long holder) {
        List<Long> held = token == 0 ? List.of() : List.of(token);
        var releases = held.stream().map(its -> new HeapStep.Monitor(NODE, its)).toList();
        return n -> new HeapRequest.Sync(
                n, new HeapStep(HEAP, LONG, 0, held, changes, signals, releases, then, wanted, holder));
    }

    private static LongFunction<Request> returning(long token) {
        return step(token, List.of(), NOTHING);
    }

    private static Reply.Synced enter(RawSession session) throws Exception {
        return (Reply.Synced) session.ask(step(0, List.of(), new HeapStep.Enter(NODE, 0)));
    }

    private void createObject() throws Exception {
        assertAccepted(
                admin.ask(step(0, List.of(new HeapChange.Made(NODE, HeapKind.OBJECT, "a.B", 1, CONTENT)), NOTHING)));
    }

    @Test
    void monitor_ofTheSession_isReturnedWithAnEmptyReply() throws Exception {
        long token = enter(bob).news().token();
        loseAllRights();
        createObject();

        var reply = (Reply.Synced) bob.ask(returning(token));

        assertThat(reply.news()).isEqualTo(new HeapNews(0, false, 0, false, List.of(), List.of()));
        assertThat(enter(admin).news().token()).isPositive();
    }

    @Test
    void monitor_ofAnotherSession_isNotReturned() throws Exception {
        long token = enter(admin).news().token();
        loseAllRights();

        assertRefused(bob.ask(returning(token)), Refusal.LOCK_LOST);
    }

    @Test
    void step_thatDoesMoreThanReturnAMonitor_isDenied() throws Exception {
        createObject();
        long token = enter(bob).news().token();
        loseAllRights();

        for (var request : List.of(
                returning(0),
                step(token, List.of(new HeapChange.Written(NODE, CONTENT)), NOTHING),
                step(token, List.of(), new HeapStep.Enter(NODE, 0)),
                step(token, List.of(), new HeapStep.End()),
                step(token, List.of(), List.of(new HeapStep.Signal(NODE, true)), NOTHING, List.of(), HOLDER),
                step(token, List.of(), List.of(), NOTHING, List.of(new HeapStep.Wanted(NODE, 0)), HOLDER),
                step(token, List.of(), List.of(), NOTHING, List.of(), 0))) {
            assertDenied(bob.ask(request));
        }
    }

    @Test
    void step_repeatedAfterTheLossOfRights_getsItsTokenButNoObjects() throws Exception {
        Reply.Synced entered = enter(bob);
        loseAllRights();
        createObject();
        var reading = step(0, List.of(), List.of(), NOTHING, List.of(new HeapStep.Wanted(NODE, 0)), HOLDER);

        HeapNews news = ((Reply.Synced) bob.ask(n -> reading.apply(entered.sequence()))).news();

        assertThat(news.token()).isEqualTo(entered.news().token());
        assertThat(news.nodes()).isEmpty();
        assertThat(news.all()).as("all copies are stale").isTrue();
    }
}
