package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.gridspace.entry.PackedEntry;
import org.junit.jupiter.api.Test;

class SubscriptionTest {
    private static EventReceiver receiver(boolean letsCallersGoOn) {
        return new EventReceiver() {
            @Override
            public void receive(long registration, long sequenceNumber, boolean visibility, PackedEntry entry) {
                throw new AssertionError("no event comes");
            }

            @Override
            public boolean letsCallersGoOn() {
                return letsCallersGoOn;
            }
        };
    }

    private static long headStart(boolean letsCallersGoOn, long millisSinceAsked) {
        return Subscription.headStartMillis(receiver(letsCallersGoOn), TimeUnit.MILLISECONDS.toNanos(millisSinceAsked));
    }

    @Test
    void event_afterAnOwnRequest_letsItsCallerGoOnFirst() {
        assertThat(headStart(true, 1)).isPositive();
    }

    @Test
    void event_ofSomebodyElse_isDeliveredAtOnce() {
        assertThat(headStart(true, 1_000)).isZero();
        assertThat(headStart(false, 1)).isZero();
    }
}
