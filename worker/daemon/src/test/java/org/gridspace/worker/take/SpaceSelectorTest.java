package org.gridspace.worker.take;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.worker.take.SpaceSelector.DRAIN_MILLIS;
import static org.gridspace.worker.take.SpaceSelector.IDLE_MILLIS;
import static org.gridspace.worker.take.SpaceSelector.LINGER_MILLIS;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.worker.take.SpaceSelector.Action;
import org.gridspace.worker.take.SpaceSelector.Activity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SpaceSelectorTest {
    private static final UUID FIRST = new UUID(0, 1);
    private static final long HOUR = 3_600_000;

    private final SpaceSelector selector = new SpaceSelector(2);
    private long now = -HOUR;

    private static WantedSpaces.Space space(int number, boolean isPermanent) {
        var address = new SpaceAddress("127.0.0.1", number, new UUID(0, number), "space");
        return new WantedSpaces.Space(new RemoteSpace(address), Instant.EPOCH, isPermanent);
    }

    private void call(int... numbers) {
        selector.want(
                new WantedSpaces(
                        Arrays.stream(numbers).mapToObj(n -> space(n, false)).toList(), true),
                now);
    }

    /** Returns the action for the first space. */
    private Action after(long millis, Activity activity) {
        now += millis;
        selector.observe(FIRST, activity, now);
        return selector.review(now).get(FIRST);
    }

    @BeforeEach
    void callToTheFirstSpace() {
        call(1);
        assertThat(after(0, Activity.DISCONNECTED)).isEqualTo(Action.SERVE);
    }

    @Test
    void call_thatEndsWithoutATask_isLeftSoon() {
        assertThat(after(HOUR, Activity.IDLE)).isEqualTo(Action.SERVE);
        call();
        assertThat(after(0, Activity.IDLE)).isEqualTo(Action.DRAIN);
        assertThat(after(DRAIN_MILLIS, Activity.IDLE)).isEqualTo(Action.LEAVE);
        assertThat(selector.review(now)).isEmpty();
    }

    @Test
    void job_thatPausesBriefly_keepsTheWorkerWithoutACall() {
        after(0, Activity.WORKING);
        call(2);
        assertThat(after(LINGER_MILLIS - 1, Activity.IDLE)).isEqualTo(Action.LINGER);
        assertThat(after(0, Activity.WORKING)).isEqualTo(Action.LINGER);
        assertThat(after(LINGER_MILLIS - 1, Activity.IDLE)).isEqualTo(Action.LINGER);
        assertThat(after(1, Activity.IDLE)).isEqualTo(Action.DRAIN);
    }

    @Test
    void displacedSpace_whileATaskIsLeased_getsNoRequestsButIsNotLeft() {
        call(2, 3);
        assertThat(after(HOUR, Activity.WORKING)).isEqualTo(Action.DRAIN);
        assertThat(after(DRAIN_MILLIS - 1, Activity.IDLE)).isEqualTo(Action.DRAIN);
        assertThat(after(1, Activity.IDLE)).isEqualTo(Action.LEAVE);
    }

    @Test
    void displacedSpace_whileATaskIsBlocked_isStillServed() {
        call(2, 3);
        assertThat(after(HOUR, Activity.BLOCKED)).isEqualTo(Action.LINGER);
    }

    @Test
    void worker_withoutTrackerOrGossip_keepsItsSpacesEvenIfTheyRestart() {
        selector.want(new WantedSpaces(List.of(), false), now);
        assertThat(after(HOUR, Activity.IDLE)).isEqualTo(Action.SERVE);
        assertThat(after(HOUR, Activity.DISCONNECTED)).isEqualTo(Action.SERVE);
    }

    @Test
    void permanentSpace_thatIsNoLongerListed_isServedWhileItIsConnected() {
        selector.want(new WantedSpaces(List.of(space(1, true)), true), now);
        call(2, 3);
        assertThat(after(HOUR, Activity.IDLE)).isEqualTo(Action.LINGER);
        assertThat(after(0, Activity.DISCONNECTED)).isEqualTo(Action.LEAVE);
    }

    @Test
    void idleSpaces_areThoseThatAreUnreachableOrHaveNoTask_butNotThoseThatWaitForASlot() {
        after(IDLE_MILLIS, Activity.DISCONNECTED);
        assertThat(selector.idleSpaces(now)).containsExactly(FIRST);
        after(HOUR, Activity.POSTPONED);
        after(IDLE_MILLIS - 1, Activity.IDLE);
        assertThat(selector.idleSpaces(now)).isEmpty();
        assertThat(selector.idleSpaces(now + 1)).containsExactly(FIRST);
    }

    @Test
    void idleSpaces_afterASlowHandshake_countOnlyTheTimeSinceThen() {
        assertThat(after(2 * IDLE_MILLIS, Activity.CONNECTING)).isEqualTo(Action.SERVE);
        after(IDLE_MILLIS - 1, Activity.IDLE);
        assertThat(selector.idleSpaces(now)).isEmpty();
        assertThat(selector.idleSpaces(now + 1)).containsExactly(FIRST);
    }
}
