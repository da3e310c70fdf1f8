package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskBatch;
import org.junit.jupiter.api.Test;

class TaskQueueTest {
    private static final UUID JOB = new UUID(0, 1);
    private static final UUID OTHER = new UUID(0, 2);
    private static final long SHORT = 1_000_000;
    private static final long LONG = 1_000_000_000;

    /** The queue never inspects its tasks, so their fields can be null. */
    @SuppressWarnings("NullAway")
    private static LeasedTask task() {
        return new LeasedTask(null, null, null, null, 0);
    }

    @Test
    void room_afterShortTasks_growsOnlyWhereTheyAreTakenAhead() throws InterruptedException {
        for (boolean takesAhead : new boolean[] {true, false}) {
            var its = new TaskQueue(2, 2, 0, takesAhead);
            for (int i = 0; i < 20; i++) {
                its.offer(new LeasedTask(null, null, null, null, 0));
                its.done(its.take(), 1_000);
            }

            assertThat(its.freeCapacity()).isEqualTo(takesAhead ? 10 : 2);
        }
    }

    @Test
    void room_afterTasksOf100Milliseconds_growsOnlyIfTheSpaceIsDistant() throws InterruptedException {
        for (long roundTripMillis : new long[] {1, 20}) {
            var its = new TaskQueue(2, 2, 0);
            for (int i = 0; i < 20; i++) {
                its.offer(task());
                its.done(its.take(), 100_000_000);
                its.recordRoundTrip(roundTripMillis * 1_000_000);
            }

            assertThat(its.freeCapacity()).isEqualTo(roundTripMillis == 1 ? 2 : 4);
        }
    }

    @Test
    void awaitSlots_twoTasksThatEachNeedBothSlots_runOneAfterTheOther() throws Exception {
        var line = new TaskQueue(2, 4, 0);
        line.offer(task());
        line.offer(task());
        LeasedTask first = line.take();
        LeasedTask second = line.take();
        var firstHasSlots = new FutureTask<>(() -> line.awaitSlots(first, 2));
        new Thread(firstHasSlots).start();
        await().until(() -> line.runLimit() == 1);
        assertThat(firstHasSlots).as("the second task is still running").isNotDone();

        var secondHasSlots = new FutureTask<>(() -> line.awaitSlots(second, 2));
        new Thread(secondHasSlots).start();
        assertThat(firstHasSlots.get()).isTrue();
        assertThat(secondHasSlots).isNotDone();

        line.done(first, LONG);
        assertThat(secondHasSlots.get()).isTrue();
        assertThat(line.freeCapacity()).isZero();
        line.markBlocked(second);
        assertThat(line.freeCapacity()).as("a blocked task keeps no slot").isEqualTo(2);
        line.done(second, LONG);
        assertThat(line.runLimit()).isEqualTo(2);
    }

    @Test
    void room_atFirst_isOnePerSlot() {
        assertThat(new TaskQueue(3, 3, 0).freeCapacity()).isEqualTo(3);
    }

    @Test
    void room_whenTasksAreShort_growsAndShrinksAgainWhenTheyAreLong() {
        var line = new TaskQueue(2, 2, 0);

        run(line, SHORT, 50);
        assertThat(line.freeCapacity()).isEqualTo(10);

        run(line, LONG, 1);
        assertThat(line.freeCapacity()).isEqualTo(2);
    }

    @Test
    void room_afterOneFullBatch_coversTheRoundTripToADistantSpace() {
        var line = new TaskQueue(2, 2, 0);
        run(line, LONG, 1);
        QueuedTaskEntry entry = QueuedTaskEntry.template(JOB, 0);
        entry.count = 2;
        entry.task = TaskBatch.encode(List.of(new byte[1], new byte[1]));
        LeasedTask batch = task();
        batch.open(
                BatchProgress.of(entry, "worker", 1, new TaskOutcomeCounters()).orElseThrow());
        line.offer(batch);

        line.done(batch, 100 * SHORT);

        assertThat(line.freeCapacity()).isEqualTo(4);
    }

    @Test
    void stopPrefetching_returnsTheQueuedTasksAndLeavesNoRoom() throws InterruptedException {
        var line = new TaskQueue(1, 1, 0);
        for (int i = 0; i < 20; i++) {
            line.offer(task());
            line.done(line.take(), SHORT);
        }
        line.offer(task());
        line.take();
        LeasedTask queued = task();
        line.offer(queued);
        assertThat(line.isPrefetching()).isTrue();

        assertThat(line.stopPrefetching()).containsExactly(queued);

        assertThat(line.isPrefetching()).isFalse();
        assertThat(line.freeCapacity()).isZero();
    }

    private static void run(TaskQueue line, long nanos, int times) {
        for (int i = 0; i < times; i++) {
            LeasedTask one = task();
            assertThat(line.offer(one)).isTrue();
            line.done(one, nanos);
        }
    }

    @Test
    void offer_beyondTheRoom_isRefused() {
        var line = new TaskQueue(1, 1, 0);

        assertThat(line.offer(task())).isTrue();
        assertThat(line.offer(task())).isFalse();
        assertThat(line.freeCapacity()).isZero();
        assertThat(line.size()).isEqualTo(1);
    }

    @Test
    void impatient_ofTasksThatWaitedTooLong_takesThemOut() {
        var line = new TaskQueue(2, 2, 0);
        LeasedTask one = task();
        line.offer(one);

        assertThat(line.removeOverdue(System.nanoTime())).isEmpty();
        assertThat(line.removeOverdue(System.nanoTime() + LONG)).containsExactly(one);
        assertThat(line.size()).isZero();
    }

    @Test
    void close_always_givesBackWhatWaitsAndTakesNoMore() throws Exception {
        var line = new TaskQueue(2, 2, 0);
        LeasedTask running = task();
        LeasedTask waiting = task();
        line.offer(running);
        line.offer(waiting);
        assertThat(line.take()).isSameAs(running);

        assertThat(line.close()).containsExactly(waiting);
        assertThat(line.leasedTasks()).containsExactly(running);
        assertThat(line.offer(task())).isFalse();
    }

    @Test
    void pause_forAWhile_leavesNoRoom() {
        var line = new TaskQueue(2, 2, 0);

        line.pause(60_000);

        assertThat(line.freeCapacity()).isZero();
    }

    private static LeasedTask offered(TaskQueue line, UUID job) throws Exception {
        LeasedTask task = of(job);
        assertThat(line.offer(task)).isTrue();
        assertThat(line.take()).isSameAs(task);
        return task;
    }

    @SuppressWarnings("NullAway")
    private static LeasedTask of(UUID job) {
        return new LeasedTask(null, null, QueuedTaskEntry.template(job, 1), null, 0);
    }

    @Test
    void rests_aRunningTask_makesRoomForOneMore() throws Exception {
        var line = new TaskQueue(1, 2, 0);
        LeasedTask first = offered(line, JOB);
        assertThat(line.freeCapacity()).isZero();

        assertThat(line.markBlocked(first)).isTrue();
        assertThat(line.markBlocked(first)).isFalse();

        assertThat(line.freeCapacity()).isEqualTo(1);
        assertThat(line.stuck()).isEmpty();
        LeasedTask second = offered(line, JOB);
        line.markBlocked(second);
        assertThat(line.freeCapacity()).isZero();
        assertThat(line.stuck()).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void goesOn_whileAnotherHasItsPlace_letsNoneBeginUntilOneHasEnded() throws Exception {
        var line = new TaskQueue(1, 3, 0);
        LeasedTask first = offered(line, JOB);
        line.markBlocked(first);
        LeasedTask second = offered(line, JOB);
        line.markUnblocked(first);

        assertThat(line.freeCapacity()).isZero();
        line.done(second, LONG);
        assertThat(line.freeCapacity()).isZero();
        line.done(first, LONG);
        assertThat(line.freeCapacity()).isEqualTo(1);
    }

    @Test
    void rests_aTaskThatHasEnded_changesNothing() throws Exception {
        var line = new TaskQueue(1, 3, 0);
        LeasedTask first = offered(line, JOB);
        line.done(first, LONG);

        assertThat(line.markBlocked(first)).isFalse();
        assertThat(line.freeCapacity()).isEqualTo(1);
    }

    @Test
    void offerGuest_onlyWhileOthersTakeAllPlacesByWaiting_isTaken() throws Exception {
        var line = new TaskQueue(1, 2, 1);
        line.markBlocked(offered(line, JOB));
        assertThat(line.saturatingJobs()).isEmpty();
        assertThat(line.offerGuest(of(OTHER))).isFalse();

        LeasedTask second = offered(line, JOB);
        line.markBlocked(second);
        assertThat(line.saturatingJobs()).containsExactly(JOB);
        LeasedTask guest = of(OTHER);
        assertThat(line.offerGuest(guest)).isTrue();
        assertThat(line.offerGuest(of(OTHER))).isFalse();
        assertThat(line.take()).isSameAs(guest);
        assertThat(line.freeCapacity()).isZero();
        line.done(guest, LONG);
        assertThat(line.saturatingJobs()).containsExactly(JOB);
    }

    @Test
    void awaitAlone_besideARunningTask_waitsForItAndAcceptsNoOther() throws Exception {
        var queue = new TaskQueue(3, 3, 0);
        queue.offer(new LeasedTask(null, null, null, null, 0));
        queue.offer(new LeasedTask(null, null, null, null, 0));
        LeasedTask other = queue.take();
        LeasedTask suspect = queue.take();
        var alone = new FutureTask<>(() -> queue.awaitAlone(suspect));
        new Thread(alone).start();

        await().until(() -> queue.freeCapacity() == 0);
        assertThat(queue.awaitAlone(other)).isFalse();
        assertThat(alone).isNotDone();
        queue.done(other, Long.MAX_VALUE / 16);

        assertThat(alone.get()).isTrue();
        assertThat(queue.freeCapacity()).isZero();
        queue.markBlocked(suspect);
        assertThat(queue.freeCapacity()).as("a blocked task may need others").isPositive();
        assertThat(queue.awaitAlone(other))
                .as("it may need one that should also run alone")
                .isTrue();
    }
}
