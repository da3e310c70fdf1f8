package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests when finished requests are acknowledged, and what remains of requests after their session has ended. */
class OutstandingRequestsTest {
    private final OutstandingRequests requests = new OutstandingRequests(ClientEnvironment.REAL, 5);

    private PendingRequest take() {
        long sequence = requests.add(
                number -> new Request.Match(number, MatchKind.TAKE, 0, new EncodedTemplate(0, new byte[0]), 0, 0),
                0,
                ReplySink.NONE,
                null);
        PendingRequest take = requests.get(sequence);
        assertThat(take).isNotNull();
        return take;
    }

    /** If a client added another introduction on every reconnect, its backlog would grow until it never got through. */
    @Test
    void areRepeating_onlyKindsWithoutAnAnswer() {
        assertThat(requests.areRepeating(Request.Match.class)).isFalse();
        PendingRequest take = take();
        assertThat(requests.areRepeating(Request.Match.class)).isTrue();
        assertThat(requests.areRepeating(Request.Introduce.class)).isFalse();
        requests.claim(take);
        assertThat(requests.areRepeating(Request.Match.class)).isFalse();
    }

    @Test
    void areHandedOn_outcomeOnItsWayToItsSink_isOneThatCounts() {
        requests.claim(take());
        assertThat(requests.isDelivering()).isTrue();
        assertThat(requests.hasUndeliveredTakes()).isFalse();
    }

    @Test
    void areHandedOn_outcomeThatNobodyUnderstood_isntWaitedFor() {
        requests.abandon(take());
        assertThat(requests.isDelivering()).isFalse();
        assertThat(requests.hasUndeliveredTakes()).isTrue();
    }

    private boolean isAcknowledgedSoon(MatchKind kind, long holdMillis, int entryBytes) {
        var acknowledgements = new PendingAcknowledgements(ClientEnvironment.REAL);
        var request = new Request.Match(2, kind, 0, new EncodedTemplate(0, new byte[0]), 0, holdMillis);
        var found = new Reply.Found(2, 1, 1, new byte[entryBytes], 0);
        acknowledgements.finished(
                new ReplyDelivery(new PendingRequest(request, ReplySink.NONE, 0, 0), found, null, true));
        return acknowledgements.isWaiting();
    }

    @Test
    void finished_takeOrLargeReceipt_isAcknowledgedSoon() {
        assertThat(isAcknowledgedSoon(MatchKind.TAKE, 0, 10)).isTrue();
        assertThat(isAcknowledgedSoon(MatchKind.TAKE, 1_000, 100_000)).isTrue();
        assertThat(isAcknowledgedSoon(MatchKind.TAKE, 1_000, 10)).isFalse();
    }

    @Test
    void finished_smallReceipts_areAcknowledgedTogether() {
        var acknowledgements = new PendingAcknowledgements(ClientEnvironment.REAL);
        for (long sequence = 1; sequence <= 64; sequence++) {
            assertThat(acknowledgements.isUrgent() || acknowledgements.isWaiting())
                    .isFalse();
            var request = new PendingRequest(new Request.Abort(sequence, 1), ReplySink.NONE, 0, 0);
            acknowledgements.finished(new ReplyDelivery(request, new Reply.Done(sequence), null, true));
        }

        assertThat(acknowledgements.isUrgent()).isTrue();
        assertThat(acknowledgements.next(0))
                .isInstanceOfSatisfying(
                        Request.Acknowledge.class,
                        sent -> assertThat(sent.above()).hasSize(64));
    }
}
