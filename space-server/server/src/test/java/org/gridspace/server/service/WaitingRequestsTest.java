package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.DiskRoom;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the requests that wait before they are logged. The backlog has one group, and its index takes five steps. */
class WaitingRequestsTest {
    private final List<Runnable> dueNow = new ArrayList<>();
    private final List<Runnable> inFlight = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private final SpaceService service = new SpaceService(
            new EngineFactory(1, EngineLimits.DEFAULT, Polling.DEFAULT),
            replica -> new SlowLog(new MemoryLog(replica), () -> true, inFlight, () -> DiskRoom.UNLIMITED),
            new HostClock(() -> 1_000_000, () -> 0, () -> 0),
            (delay, task) -> {
                if (delay == 0) {
                    dueNow.add(task);
                }
                return () -> dueNow.remove(task);
            },
            LeadershipListener.NONE);
    private SessionConnection client;
    private EncodedTemplate any;
    private int resumptions;

    private final class Port implements ReplyChannel {
        @Override
        public void send(Reply reply) {
            replies.add(reply);
        }

        @Override
        public void resume() {
            resumptions++;
        }

        @Override
        public void end(CloseReason reason, String detail) {
            throw new AssertionError(detail);
        }
    }

    @BeforeEach
    void fill() throws Exception {
        service.start();
        settle();
        client = service.connect(new Port());
        client.handle(new Request.OpenSession(1, 0, 1, 60_000));
        settle();
        var level = new EntryType.Level("demo.Order", List.of(new EntryType.Field("customer", "[B")));
        client.handle(new Request.DefineType(2, new EntryType(List.of(level))));
        settle();
        int type = ((Reply.TypeDefined) replies.getLast()).typeId();
        any = new EncodedTemplate(type, PackedFields.pack(new byte[1][]));
        var entry = new NewEntry(type, PackedFields.pack(new byte[][] {{1}}), Long.MAX_VALUE);
        client.handle(new Request.WriteBatch(3, 0, Collections.nCopies(40_000, entry)));
        settle();
        replies.clear();
        resumptions = 0;
    }

    private void settle() {
        while (!inFlight.isEmpty() || !dueNow.isEmpty()) {
            (inFlight.isEmpty() ? dueNow : inFlight).removeFirst().run();
        }
    }

    private void claim(long sequence) throws Exception {
        client.handle(new ClaimRequest.Claim(sequence, any, 1_000, new RetryPolicy(1, 0, 0), 1, 0, 0, 1));
    }

    @Test
    void otherRequest_behindClaimsThatWait_isAnsweredAfterOneStep() throws Exception {
        claim(4);
        claim(5);
        client.handle(new Request.Begin(6, 0, 1_000));

        assertThat(inFlight).hasSize(2);
        settle();
        assertThat(replies).hasExactlyElementsOfTypes(Reply.Begun.class, Reply.Attempted.class);
    }

    @Test
    void withdrawal_ofAClaimThatWaits_doesNotOvertakeIt() throws Exception {
        claim(4);
        claim(5);
        client.handle(new Request.Withdraw(6, 4));
        client.handle(new Request.Withdraw(7, 5));

        settle();

        assertThat(replies).extracting(Reply::sequence).containsExactlyInAnyOrder(4L, 5L, 6L, 7L);
    }

    @Test
    void writes_beyondAFewMegabytesInFlight_waitForTheLog() throws Exception {
        var entry = new NewEntry(any.typeId(), PackedFields.pack(new byte[][] {new byte[1 << 20]}), Long.MAX_VALUE);
        for (int sequence = 4; sequence < 20 && !client.mustWait(); sequence++) {
            client.handle(new Request.Write(sequence, 0, entry));
        }
        assertThat(inFlight).hasSize(4);

        settle();

        assertThat(client.mustWait()).isFalse();
        assertThat(resumptions).isOne();
    }

    @Test
    void requests_beyondAThousandThatAreHeldBack_waitForTheIndex() throws Exception {
        claim(4);
        long sequence = 5;
        while (sequence < 2_000 && !client.mustWait()) {
            client.handle(new Request.Withdraw(sequence++, 4));
        }
        assertThat(client.mustWait()).isTrue();

        settle();

        assertThat(client.mustWait()).isFalse();
        assertThat(resumptions).isPositive();
    }

    @Test
    void claim_whoseConnectionClosesWhileItWaits_isDropped() throws Exception {
        claim(4);
        client.disconnected();

        settle();

        assertThat(service.usage().transactions()).isZero();
    }
}
