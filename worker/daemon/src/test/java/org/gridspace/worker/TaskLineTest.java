package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.gridspace.job.TaskEntry;
import org.junit.jupiter.api.Test;

class TaskLineTest {
    private static final UUID JOB = new UUID(0, 1);
    private static final UUID OTHER = new UUID(0, 2);
    private static final long SHORT = 1_000_000;
    private static final long LONG = 1_000_000_000;

    /** The line never looks into its tasks. */
    @SuppressWarnings("NullAway")
    private static HeldTask task() {
        return new HeldTask(null, null, null, null);
    }

    @Test
    void room_afterShortTasks_growsOnlyWhereTheyAreTakenAhead() throws InterruptedException {
        for (boolean takesAhead : new boolean[] {true, false}) {
            var its = new TaskLine(2, 2, 0, takesAhead);
            for (int i = 0; i < 20; i++) {
                its.offer(new HeldTask(null, null, null, null));
                its.done(its.take(), 1_000);
            }

            assertThat(its.room()).isEqualTo(takesAhead ? 10 : 2);
        }
    }

    @Test
    void room_atFirst_isOnePerSlot() {
        assertThat(new TaskLine(3, 3, 0).room()).isEqualTo(3);
    }

    @Test
    void room_whenTasksAreShort_growsAndShrinksAgainWhenTheyAreLong() {
        var line = new TaskLine(2, 2, 0);

        run(line, SHORT, 50);
        assertThat(line.room()).isEqualTo(10);

        run(line, LONG, 1);
        assertThat(line.room()).isEqualTo(2);
    }

    private static void run(TaskLine line, long nanos, int times) {
        for (int i = 0; i < times; i++) {
            HeldTask one = task();
            assertThat(line.offer(one)).isTrue();
            line.done(one, nanos);
        }
    }

    @Test
    void offer_beyondTheRoom_isRefused() {
        var line = new TaskLine(1, 1, 0);

        assertThat(line.offer(task())).isTrue();
        assertThat(line.offer(task())).isFalse();
        assertThat(line.room()).isZero();
        assertThat(line.size()).isEqualTo(1);
    }

    @Test
    void impatient_ofTasksThatWaitedTooLong_takesThemOut() {
        var line = new TaskLine(2, 2, 0);
        HeldTask one = task();
        line.offer(one);

        assertThat(line.impatient(System.nanoTime())).isEmpty();
        assertThat(line.impatient(System.nanoTime() + LONG)).containsExactly(one);
        assertThat(line.size()).isZero();
    }

    @Test
    void close_always_givesBackWhatWaitsAndTakesNoMore() throws Exception {
        var line = new TaskLine(2, 2, 0);
        HeldTask running = task();
        HeldTask waiting = task();
        line.offer(running);
        line.offer(waiting);
        assertThat(line.take()).isSameAs(running);

        assertThat(line.close()).containsExactly(waiting);
        assertThat(line.inHand()).containsExactly(running);
        assertThat(line.offer(task())).isFalse();
    }

    @Test
    void pause_forAWhile_leavesNoRoom() {
        var line = new TaskLine(2, 2, 0);

        line.pause(60_000);

        assertThat(line.room()).isZero();
    }

    private static HeldTask offered(TaskLine line, UUID job) throws Exception {
        HeldTask task = of(job);
        assertThat(line.offer(task)).isTrue();
        assertThat(line.take()).isSameAs(task);
        return task;
    }

    @SuppressWarnings("NullAway")
    private static HeldTask of(UUID job) {
        return new HeldTask(null, null, TaskEntry.template(job, 1), null);
    }

    @Test
    void rests_aRunningTask_makesRoomForOneMore() throws Exception {
        var line = new TaskLine(1, 2, 0);
        HeldTask first = offered(line, JOB);
        assertThat(line.room()).isZero();

        assertThat(line.rests(first)).isTrue();
        assertThat(line.rests(first)).isFalse();

        assertThat(line.room()).isEqualTo(1);
        assertThat(line.stuck()).isEmpty();
        HeldTask second = offered(line, JOB);
        line.rests(second);
        assertThat(line.room()).isZero();
        assertThat(line.stuck()).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void goesOn_whileAnotherHasItsPlace_letsNoneBeginUntilOneHasEnded() throws Exception {
        var line = new TaskLine(1, 3, 0);
        HeldTask first = offered(line, JOB);
        line.rests(first);
        HeldTask second = offered(line, JOB);
        line.goesOn(first);

        assertThat(line.room()).isZero();
        line.done(second, LONG);
        assertThat(line.room()).isZero();
        line.done(first, LONG);
        assertThat(line.room()).isEqualTo(1);
    }

    @Test
    void rests_aTaskThatHasEnded_changesNothing() throws Exception {
        var line = new TaskLine(1, 3, 0);
        HeldTask first = offered(line, JOB);
        line.done(first, LONG);

        assertThat(line.rests(first)).isFalse();
        assertThat(line.room()).isEqualTo(1);
    }

    @Test
    void offerGuest_onlyWhileOthersTakeAllPlacesByWaiting_isTaken() throws Exception {
        var line = new TaskLine(1, 2, 1);
        line.rests(offered(line, JOB));
        assertThat(line.crowding()).isEmpty();
        assertThat(line.offerGuest(of(OTHER))).isFalse();

        HeldTask second = offered(line, JOB);
        line.rests(second);
        assertThat(line.crowding()).containsExactly(JOB);
        HeldTask guest = of(OTHER);
        assertThat(line.offerGuest(guest)).isTrue();
        assertThat(line.offerGuest(of(OTHER))).isFalse();
        assertThat(line.take()).isSameAs(guest);
        assertThat(line.room()).isZero();
        line.done(guest, LONG);
        assertThat(line.crowding()).containsExactly(JOB);
    }
}
