package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

class PendingRequestTest {
    private static final long LEASE = 1_000;
    private static final long SENT = 5_000;

    private static long renewedBy(MatchKind kind, long transaction) {
        var match = new Request.Match(2, kind, transaction, new EncodedTemplate(0, new byte[0]), 0, 0);
        var request = new PendingRequest(match, ReplySink.NONE, 0, 0);
        request.sentNanos = SENT;
        return request.renewed(LEASE).nanos();
    }

    private static boolean actsBeforeItWaits(List<HeapStep.Signal> signals, HeapStep.Wait then) {
        var step = new HeapStep(new HeapId(1, 1), 0, 0, List.of(7L), List.of(), signals, List.of(), then, List.of());
        return new PendingRequest(new HeapRequest.Sync(2, step), ReplySink.NONE, 0, 0).actsBeforeItWaits();
    }

    @Test
    void actsBeforeItWaits_stepWithAnEffectAndAWait_isSo() {
        var signals = List.of(new HeapStep.Signal(1, false));
        var enter = new HeapStep.Enter(2, 100);
        assertThat(actsBeforeItWaits(signals, enter)).isTrue();
        assertThat(actsBeforeItWaits(List.of(), enter)).isFalse();
        assertThat(actsBeforeItWaits(signals, new HeapStep.Nothing())).isFalse();
    }

    @Test
    void renewed_requestThatIsLogged_isWhenItWasSent() {
        assertThat(renewedBy(MatchKind.TAKE, 0)).isEqualTo(SENT);
        assertThat(renewedBy(MatchKind.READ, 7)).isEqualTo(SENT);
    }

    @Test
    void renewed_plainRead_mayBeAQuarterOfTheLeaseEarlier() {
        assertThat(renewedBy(MatchKind.READ, 0)).isEqualTo(SENT - LEASE / 4);
    }
}
