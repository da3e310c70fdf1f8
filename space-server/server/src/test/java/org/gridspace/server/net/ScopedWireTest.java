package org.gridspace.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.gridspace.client.SpaceAddress;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a scoped session whose client sends arbitrary messages. */
class ScopedWireTest {
    private static final long MINUTE = 60_000;
    private static final EntryType NOTE = new EntryType(
            List.of(new EntryType.Level("demo.Note", List.of(new EntryType.Field("job", "java.lang.String")))));
    private static final byte[] JOB_A = {2, 'A'};
    private static final byte[] JOB_B = {2, 'B'};

    private SpaceServer server;
    private RawClient worker;
    private RawClient scoped;
    private long hold;

    @BeforeEach
    void openScope() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("scoped", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        worker = new RawClient(address()).greet().open();
        worker.send(new Request.DefineType(2, NOTE));
        int type = worker.next(Reply.TypeDefined.class).typeId();
        worker.send(
                new Request.Write(3, 0, new NewEntry(type, JOB_B, MINUTE)),
                new Request.Write(4, 0, new NewEntry(type, JOB_A, MINUTE)),
                new Request.Match(5, MatchKind.TAKE, 0, new EncodedTemplate(type, JOB_A), 0, MINUTE));
        worker.next(Reply.Written.class);
        worker.next(Reply.Written.class);
        hold = worker.next(Reply.Found.class).transaction();
        worker.send(new Request.OpenScope(6, 11, 12, MINUTE, hold, "job", MINUTE));
        worker.next(Reply.Done.class);
        scoped = new RawClient(address()).greet();
        scoped.send(new Request.AttachSession(1, 11, 12, 0));
        scoped.next(Reply.SessionOpened.class);
    }

    @AfterEach
    void close() throws Exception {
        scoped.close();
        worker.close();
        server.close();
    }

    private SpaceAddress address() {
        return server.address();
    }

    private void assertRefused(Request request, Refusal reason) throws Exception {
        scoped.send(request);
        Reply.Refused refused = scoped.next(Reply.Refused.class);
        assertThat(refused.sequence()).isEqualTo(request.sequence());
        assertThat(refused.reason()).isEqualTo(reason);
    }

    @Test
    void everythingAboutOthers_isRefused_andTheConnectionStays() throws Exception {
        scoped.send(new Request.DefineType(2, NOTE));
        int type = scoped.next(Reply.TypeDefined.class).typeId();
        var anything = List.of(new EncodedTemplate(0, new byte[0]));
        var own = List.of(new EncodedTemplate(type, JOB_A));
        assertRefused(new Request.TakeCensus(3), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.TakeBatch(4, 0, anything, MINUTE, 10), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.OpenContents(5, 0, own, MINUTE, 10, 10), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.ReadContents(6, 1, 0, 10), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.Register(7, 0, EventKind.WRITTEN, own, MINUTE), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.OpenScope(8, 1, 2, MINUTE, hold, "job", MINUTE), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.Begin(9, 1L << 41, MINUTE), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.Join(10, hold, 1, new byte[0]), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.GetState(11, hold), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.Settle(12, hold, false, 0), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.Enlist(13, 1L << 41, 1, new byte[] {1}), Refusal.OUT_OF_SCOPE);
        assertRefused(new Request.Commit(14, hold, List.of()), Refusal.UNKNOWN_TRANSACTION);
        assertRefused(new Request.DescribeType(15, type + 1), Refusal.UNKNOWN_TYPE);
        var foreign = new EncodedTemplate(type, JOB_B);
        assertRefused(new Request.Match(16, MatchKind.TAKE, 0, foreign, 0, 0), Refusal.OUT_OF_SCOPE);
        scoped.send(new Request.AcknowledgeEvents(0, 1), new Request.Acknowledge(0, 10, new long[0]));
        scoped.send(new Request.Write(17, 0, new NewEntry(type, JOB_A, Long.MAX_VALUE)));
        assertThat(scoped.next(Reply.Written.class).leaseMillis()).isBetween(1L, MINUTE);
        worker.send(new Request.TakeCensus(7));
        assertThat(worker.next(Reply.Census.class).lines().get(0).entries()).isEqualTo(2);
    }

    @Test
    void guessedNames_attachToNothing() throws Exception {
        try (var guessing = new RawClient(address()).greet()) {
            for (long half = 0; half < 30; half++) {
                guessing.send(new Request.AttachSession(1, half, half, 0));
                assertThat(guessing.next(Reply.Refused.class).reason()).isEqualTo(Refusal.SESSION_ENDED);
            }
        }
    }

    @Test
    void connectionOfAnEndedScope_isGoodForNothing() throws Exception {
        worker.send(new Request.Commit(7, hold, List.of()));
        worker.next(Reply.Committed.class);
        assertRefused(new Request.TakeCensus(2), Refusal.SESSION_ENDED);
        assertRefused(new Request.DescribeType(3, 1), Refusal.SESSION_ENDED);
        assertRefused(new Request.DefineType(4, NOTE), Refusal.SESSION_ENDED);
        assertRefused(new Request.Begin(5, 0, MINUTE), Refusal.SESSION_ENDED);
    }

    @Test
    void anotherConnection_attached_takesOver() throws Exception {
        try (var heir = new RawClient(address()).greet()) {
            heir.send(new Request.AttachSession(1, 11, 12, 0));
            heir.next(Reply.SessionOpened.class);
            assertThat(scoped.isClosedByServer()).isTrue();
            heir.send(new Request.TakeCensus(2));
            assertThat(heir.next(Reply.Refused.class).reason()).isEqualTo(Refusal.OUT_OF_SCOPE);
        }
    }
}
