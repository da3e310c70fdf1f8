package org.gridspace.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongFunction;
import net.jini.core.lease.Lease;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract tests for scoped sessions, independent of the transport. The scope is the kind of a {@link Marker}. */
abstract class ScopedSessionContract {
    private static final long MINUTE = 60_000;

    private SpaceClient worker;
    private SpaceClient other;
    private Held<Marker> hold;
    private Child child;

    abstract SpaceClient connect() throws Exception;

    @BeforeEach
    void openScope() throws Exception {
        worker = connect();
        other = connect();
        worker.write(new Marker("A", 0), Lease.FOREVER).get();
        hold = worker.takeHeld(new Marker("A", 0), 0, MINUTE).future().get().orElseThrow();
        child = new Child(hold.openScope("kind", MINUTE).get());
    }

    @AfterEach
    void close() {
        child.session.close();
        other.close();
        worker.close();
    }

    /** Simulates a sandbox process, which uses its own request numbers. */
    static final class Child {
        final ScopedSession session;
        private final Map<EntryType, Integer> types = new HashMap<>();
        private long number = 7_000;

        Child(ScopedSession session) {
            this.session = session;
        }

        CompletableFuture<Reply> ask(LongFunction<Request> request) {
            var answer = new CompletableFuture<Reply>();
            long mine = ++number;
            session.ask(request.apply(mine), reply -> {
                assertThat(reply.sequence()).isEqualTo(mine);
                answer.complete(reply);
            });
            return answer;
        }

        Reply get(LongFunction<Request> request) throws Exception {
            return ask(request).get(30, SECONDS);
        }

        int type(EntryType type) throws Exception {
            Integer known = types.get(type);
            if (known == null) {
                known = ((Reply.TypeDefined) get(sequence -> new Request.DefineType(sequence, type))).typeId();
                types.put(type, known);
            }
            return known;
        }

        NewEntry entry(Marker marker) throws Exception {
            PackedEntry packed = SpaceClients.codec().pack(marker);
            return new NewEntry(type(packed.type()), packed.fields(), Long.MAX_VALUE);
        }

        EncodedTemplate template(Marker marker) throws Exception {
            NewEntry entry = entry(marker);
            return new EncodedTemplate(entry.typeId(), entry.fields());
        }

        Reply write(long transaction, Marker marker) throws Exception {
            NewEntry entry = entry(marker);
            return get(sequence -> new Request.Write(sequence, transaction, entry));
        }

        CompletableFuture<Reply> match(MatchKind kind, long transaction, Marker marker, long timeout) throws Exception {
            EncodedTemplate template = template(marker);
            return ask(sequence -> new Request.Match(sequence, kind, transaction, template, timeout, 0));
        }

        long begin() throws Exception {
            return ((Reply.Begun) get(sequence -> new Request.Begin(sequence, 0, MINUTE))).transaction();
        }
    }

    private static void assertRefused(Reply reply, Refusal reason) {
        assertThat(reply).isInstanceOf(Reply.Refused.class);
        assertThat(((Reply.Refused) reply).reason()).isEqualTo(reason);
    }

    @Test
    void entriesOfTheScope_comeAndGo() throws Exception {
        var written = (Reply.Written) child.write(0, new Marker("A", 1));
        assertThat(written.leaseMillis()).isBetween(1L, MINUTE);
        var found = (Reply.Found)
                child.match(MatchKind.READ, 0, new Marker("A", null), 0).get(30, SECONDS);
        assertThat(found.entryId()).isEqualTo(written.entryId());
        assertThat(child.get(sequence -> new Request.DescribeType(sequence, found.typeId())))
                .isInstanceOf(Reply.TypeIs.class);
        assertThat(other.take(new Marker("A", 1), 0).future().get()).isPresent();
        assertThat(child.match(MatchKind.TAKE, 0, new Marker("A", null), 0).get(30, SECONDS))
                .isInstanceOf(Reply.NothingFound.class);
    }

    @Test
    void entriesOfOthers_areOutOfScope() throws Exception {
        other.write(new Marker("B", 1), Lease.FOREVER).get();
        assertRefused(child.write(0, new Marker("B", 2)), Refusal.OUT_OF_SCOPE);
        for (MatchKind kind : MatchKind.values()) {
            assertRefused(child.match(kind, 0, new Marker("B", null), MINUTE).get(), Refusal.OUT_OF_SCOPE);
            assertRefused(child.match(kind, 0, new Marker(null, 1), MINUTE).get(), Refusal.OUT_OF_SCOPE);
        }
        for (long id = 1; id < 50; id++) {
            long guess = id;
            assertRefused(
                    child.get(sequence -> new Request.CancelLease(sequence, LeaseKind.ENTRY, guess)),
                    Refusal.UNKNOWN_LEASE);
            assertRefused(child.get(sequence -> new Request.Abort(sequence, guess)), Refusal.UNKNOWN_TRANSACTION);
        }
        assertThat(other.take(new Marker("B", 1), 0).future().get()).isPresent();
        hold.commit(List.of(), MINUTE).get();
    }

    @Test
    void kindsThatArentHandedOn_areRefusedAtOnce() throws Exception {
        var refused = List.<LongFunction<Request>>of(
                Request.TakeCensus::new,
                Request.CloseSession::new,
                Request.RenewSession::new,
                sequence -> new Request.OpenSession(sequence, 1, 2, MINUTE),
                sequence -> new Request.AttachSession(sequence, 1, 2, 0),
                sequence -> new Request.Acknowledge(sequence, 1_000, new long[0]),
                sequence -> new Request.AcknowledgeEvents(sequence, 1),
                sequence -> new Request.OpenScope(sequence, 1, 2, MINUTE, 1, "kind", MINUTE),
                sequence -> new Request.GetState(sequence, 1),
                sequence -> new Request.Settle(sequence, 1, true, 0),
                sequence -> new Request.Enlist(sequence, 1L << 41, 1, new byte[0]),
                sequence -> new Request.Join(sequence, 1, 1, new byte[0]),
                sequence -> new Request.ReadContents(sequence, 1, 0, 1),
                sequence -> new Request.DeliverDirectly(sequence, 1, new byte[0], new byte[0]));
        for (LongFunction<Request> request : refused) {
            assertThat(ScopedSession.mayForward(request.apply(1))).isFalse();
            assertRefused(child.ask(request).getNow(null), Refusal.OUT_OF_SCOPE);
        }
    }

    @Test
    void withdrawn_theMatchEndsUnderItsOwnNumber() throws Exception {
        EncodedTemplate template = child.template(new Marker("A", 5));
        var numbers = new ArrayList<Long>();
        CompletableFuture<Reply> match = child.ask(sequence -> {
            numbers.add(sequence);
            return new Request.Match(sequence, MatchKind.TAKE, 0, template, MINUTE, 0);
        });
        assertThat(child.get(sequence -> new Request.Withdraw(sequence, numbers.get(0))))
                .isInstanceOf(Reply.Done.class);
        assertThat(match.get(30, SECONDS)).isInstanceOf(Reply.Withdrawn.class);
        assertThat(child.get(sequence -> new Request.Withdraw(sequence, 4711))).isInstanceOf(Reply.Done.class);
    }

    @Test
    void numberThatIsInUse_isRefused() throws Exception {
        EncodedTemplate template = child.template(new Marker("A", 5));
        var first = new CompletableFuture<Reply>();
        var second = new CompletableFuture<Reply>();
        var match = new Request.Match(1, MatchKind.TAKE, 0, template, MINUTE, 0);
        child.session.ask(match, first::complete);
        child.session.ask(match, second::complete);
        assertRefused(second.get(30, SECONDS), Refusal.BAD_REQUEST);
        other.write(new Marker("A", 5), Lease.FOREVER).get();
        assertThat(first.get(30, SECONDS)).isInstanceOf(Reply.Found.class);
    }

    @Test
    void tooLargeABatch_isRefused() throws Exception {
        NewEntry entry = child.entry(new Marker("A", 1));
        var large = new NewEntry(entry.typeId(), new byte[8 << 20], 1);
        assertRefused(
                child.get(sequence -> new Request.WriteBatch(sequence, 0, Collections.nCopies(3, large))),
                Refusal.LIMIT);
        assertThat(child.write(0, new Marker("A", 1))).isInstanceOf(Reply.Written.class);
    }

    @Test
    void holdCommitted_theScopeIsOver() throws Exception {
        CompletableFuture<Reply> waiting = child.match(MatchKind.TAKE, 0, new Marker("A", 9), MINUTE);
        hold.commit(List.of(new Marker("result", 1)), MINUTE).get();
        assertThat(waiting.get(30, SECONDS)).isInstanceOf(Reply.Refused.class);
        await().until(child.session::isOver);
        assertRefused(child.get(sequence -> new Request.Begin(sequence, 0, MINUTE)), Refusal.SESSION_ENDED);
        assertThatThrownBy(() -> hold.openScope("kind", MINUTE).get())
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(HoldLost.class);
    }

    @Test
    void workerGone_theScopeIsOver_andWhatWasTakenUnderATransactionIsBack() throws Exception {
        other.write(new Marker("A", 3), Lease.FOREVER).get();
        assertThat(child.match(MatchKind.TAKE, child.begin(), new Marker("A", 3), 0)
                        .get(30, SECONDS))
                .isInstanceOf(Reply.Found.class);
        CompletableFuture<Reply> waiting = child.match(MatchKind.TAKE, 0, new Marker("A", 9), MINUTE);
        worker.close();
        assertThat(waiting.get(30, SECONDS)).isInstanceOf(Reply.Refused.class);
        assertThat(other.take(new Marker("A", 3), 10_000).future().get()).isPresent();
        assertThat(other.take(new Marker("A", 0), 10_000).future().get()).isPresent();
    }

    @Test
    void closed_transactionsAbortAndWaitsEndAtOnce() throws Exception {
        other.write(new Marker("A", 3), Lease.FOREVER).get();
        long transaction = child.begin();
        assertThat(child.match(MatchKind.TAKE, transaction, new Marker("A", 3), 0)
                        .get(30, SECONDS))
                .isInstanceOf(Reply.Found.class);
        assertThat(child.write(transaction, new Marker("A", 4))).isInstanceOf(Reply.Written.class);
        CompletableFuture<Reply> waiting = child.match(MatchKind.TAKE, 0, new Marker("A", 9), MINUTE);
        child.session.close();
        assertRefusedAfterTheEnd(waiting.get(30, SECONDS));
        assertThat(other.take(new Marker("A", null), 0).future().get().orElseThrow().number)
                .isEqualTo(3);
        assertThat(other.take(new Marker("A", null), 0).future().get()).isEmpty();
        hold.commit(List.of(), MINUTE).get();
    }

    private static void assertRefusedAfterTheEnd(Reply reply) {
        assertThat(reply).isInstanceOf(Reply.Refused.class);
        assertThat(((Reply.Refused) reply).reason()).isIn(Refusal.SESSION_ENDED, Refusal.UNREACHABLE);
    }

    @Test
    void closed_whatWasHandedOverStaysTaken() throws Exception {
        other.write(new Marker("A", 3), Lease.FOREVER).get();
        assertThat(child.match(MatchKind.TAKE, 0, new Marker("A", 3), 0).get(30, SECONDS))
                .isInstanceOf(Reply.Found.class);
        child.session.end().get(30, SECONDS);
        assertThat(other.take(new Marker("A", null), 0).future().get()).isEmpty();
    }

    @Test
    void entryWithoutTheField_opensNothing() {
        assertThatThrownBy(() -> hold.openScope("job", MINUTE).get())
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(RequestRefused.class);
        assertThatThrownBy(() -> hold.openScope("kind", 0)).isInstanceOf(IllegalArgumentException.class);
    }
}
