package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.gridspace.failure.RequestDenied;
import org.gridspace.wire.ClaimRequest.EndDelay;
import org.junit.jupiter.api.Test;

/** Tests the calls that end delays on a space whose level has not risen to 8 yet. */
class SpaceBelowLevel8Test extends ConsumerRig {
    @Override
    int level() {
        return EndDelay.SINCE - 1;
    }

    @Test
    void retry_worksForAWholeClass_andTheOtherCallsAreRefusedWithTheRemedy() throws Exception {
        write(0, 1);
        space.claim(WORK, Retry.DEFAULT, LONG).orElseThrow().retryIn(Duration.ofDays(1), "bad release");

        assertThatThrownBy(() -> SpaceClients.endDelays(space, WORK, EndDelay.Kind.GIVE_UP))
                .isInstanceOf(RequestDenied.class)
                .hasMessageContaining("upgrade all its hosts");
        assertThatThrownBy(() -> SpaceClients.runSchedule(space, "daily"))
                .hasMessageContaining("upgrade all its hosts");
        assertThat(SpaceClients.retry(space, Work.class.getName())).isEmpty();

        assertThat(space.take(WORK, LONG)).contains(new Work(0));
    }
}
