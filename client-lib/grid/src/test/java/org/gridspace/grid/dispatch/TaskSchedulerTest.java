package org.gridspace.grid.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.grid.dispatch.FakeJob.Task;
import org.gridspace.job.OwnerRecord;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.VoteHistory;
import org.gridspace.job.WorkerOfferEntry;
import org.junit.jupiter.api.Test;

/** Tests quorums, retries, deadlines and speculative execution for assigned tasks, with a fake clock. */
class TaskSchedulerTest extends SchedulerScenario {
    @Test
    void quorum_neverAsksOneOwnerTwice_andWaitsForBothAnswers() {
        start(2, 0, null, false, "a1", "a2", "b1");
        Task task = submit(0);

        assertThat(job.attempts()).containsExactly("0 a1", "0 b1");
        answer(0, "a1", "25");
        assertThat(task.state()).isEqualTo("running");
        answer(0, "b1", "25");
        assertThat(task.state()).isEqualTo("25");
        assertThat(scheduler.isEmpty()).isTrue();
    }

    @Test
    void quorum_ownersDisagree_aThirdDecides() {
        start(2, 0, null, false, "a1", "b1", "c1");
        Task task = submit(0);

        answer(0, "a1", "9");
        answer(0, "b1", "25");
        answer(0, "c1", "25");

        assertThat(task.state()).isEqualTo("25");
        assertThat(scheduler.quorumReport())
                .filteredOn(line -> line.contains("outvoted results: 1"))
                .hasSize(1);
    }

    /** Runs a task on which the first two owners disagree, and the third sides with the second. */
    private void outvote(int number, String loser, String value, String second, String third) {
        Task task = submit(number);
        answer(number, loser, value);
        answer(number, second, "25");
        answer(number, third, "25");
        assertThat(task.state()).isEqualTo("25");
    }

    private List<String> outvotedOnRecord() throws IOException {
        return votes.read(job.nowMillis).records().stream()
                .filter(each -> each.outvoted() > 0)
                .map(OwnerRecord::owner)
                .toList();
    }

    private void recordOutvoted(String... runs) throws IOException {
        for (String run : runs) {
            votes.update(
                    0, history -> history.add(new VoteHistory.Outvoted(0, "a", List.of("b", "c"), false, run, "job")));
        }
    }

    @Test
    void record_ofARunThatWasKilled_makesTheNextRunAskTheLiarLast() {
        start(2, 0, null, false, "a1", "b1", "c1");
        outvote(0, "a1", "9", "b1", "c1");
        assertThat(scheduler.quorumReport()).noneMatch(line -> line.contains("from the start"));

        start(2, 0, null, false, "a1", "b1", "c1");
        submit(1);

        assertThat(job.attempts()).endsWith("1 b1", "1 c1").doesNotContain("1 a1");
        assertThat(scheduler.quorumReport())
                .filteredOn(line -> line.contains("from the start"))
                .singleElement()
                .asString()
                .startsWith("a: ");
    }

    @Test
    void record_whileItsFileIsBusy_delaysOnlyTheTaskWithTheWrongResult() throws IOException {
        List<Runnable> writes = new ArrayList<>();
        disk = writes::add;
        start(2, 0, null, false, "a1", "b1", "c1");
        Task disputed = submit(0);
        answer(0, "a1", "9");
        answer(0, "b1", "25");
        answer(0, "c1", "25");
        Task next = submit(1);
        answer(1, "b1", "36");
        answer(1, "c1", "36");
        assertThat(List.of(disputed.state(), next.state())).containsExactly("running", "36");

        writes.removeFirst().run();
        settle();

        assertThat(disputed.state()).isEqualTo("25");
        assertThat(outvotedOnRecord()).containsExactly("a");
    }

    @Test
    void record_ofTwoRuns_excludesTheOwnerUntilItIsForgotten() throws IOException {
        recordOutvoted("1", "1", "2");
        start(2, 0, null, false, "a1", "b1");
        submit(0);
        assertThat(job.attempts()).containsExactly("0 b1");

        votes.update(0, history -> history.forget("a"));
        advance(1_000);

        assertThat(job.attempts()).containsExactly("0 b1", "0 a1");
    }

    @Test
    void record_thatIsGood_savesNoCheck() throws IOException {
        votes.update(0, history -> history.addAgreed("a", 1_000_000));
        start(2, 0, null, false, "a1", "b1");

        submit(0);

        assertThat(job.attempts()).containsExactly("0 a1", "0 b1");
    }

    @Test
    void record_ofAnOwnerWhoseAttemptFailed_staysClean() throws IOException {
        start(2, 0, null, false, "a1", "b1", "c1");

        outvote(0, "a1", null, "b1", "c1");

        assertThat(outvotedOnRecord()).isEmpty();
    }

    @Test
    void record_ofAnOwnerWhoAgreesWithOneOfTheWinners_staysClean() throws IOException {
        same = (one, other) -> Math.abs(Integer.parseInt((String) one) - Integer.parseInt((String) other)) <= 1;
        start(2, 0, null, false, "a1", "b1", "c1");
        Task task = submit(0);

        answer(0, "a1", "24"); // chosen so that it takes the next honest vote from b
        answer(0, "b1", "26");
        answer(0, "c1", "25");

        assertThat(task.state()).isEqualTo("24");
        assertThat(outvotedOnRecord()).isEmpty();
    }

    @Test
    void quorum_ownersDisagreeAndNobodyElseComes_failsAfterTwentySeconds() {
        start(2, 0, null, false, "a1", "b1");
        Task task = submit(0);
        answer(0, "a1", "9");
        answer(0, "b1", "25");

        advance(0);
        advance(20_000);
        assertThat(task.state()).isEqualTo("running");
        advance(1);
        assertThat(task.state()).contains("did not reach a quorum of 2");
    }

    @Test
    void result_ofAWorkerThatWasNotAskedOrHasAnswered_isNotCounted() {
        start(2, 0, null, false, "a1", "b1", "c1");
        Task task = submit(0);
        answer(0, "a1", "9");

        assertThat(answer(0, "c1", "9")).isFalse();
        assertThat(answer(0, "a1", "9")).isFalse();
        assertThat(task.state()).isEqualTo("running");
    }

    @Test
    void retry_goesToAnotherWorker_andTheLastFailureCounts() {
        start(1, 1, null, false, "a1", "a2");
        Task task = submit(0);

        answer(0, "a1", null);
        assertThat(task.state()).isEqualTo("running");
        answer(0, "a2", null);

        assertThat(job.attempts()).containsExactly("0 a1", "0 a2");
        assertThat(task.state()).contains("thrown at a2");
    }

    @Test
    void deadline_passes_stopsTheRunningTaskAndFailsTheWaitingOne() {
        start(1, 0, Duration.ofHours(1), false, "a1");
        Task running = submit(0);
        Task waiting = submit(1);

        advance(Duration.ofHours(1).toMillis());
        assertThat(List.of(running.state(), waiting.state())).containsOnly("running");
        advance(1);

        assertThat(running.state()).contains("missed its deadline of 3600 s", "while assigned to worker a1");
        assertThat(waiting.state()).contains("missed its deadline", "while waiting for a worker");
        assertThat(stopped()).containsExactly(0);
    }

    @Test
    void slowTask_getsASecondCopy_andTheFirstResultStopsTheOther() {
        start(1, 0, null, true, "a1", "a2");
        Task slow = submit(0);
        submit(1);
        advance(1_000);
        answer(1, "a2", "quick");

        advance(1_000);
        assertThat(job.attempts()).containsExactly("0 a1", "1 a2");
        advance(1);
        assertThat(job.attempts()).endsWith("0 a2");

        answer(0, "a2", "copy");
        assertThat(slow.state()).isEqualTo("copy");
        assertThat(stopped()).containsExactly(0);
    }

    @Test
    void quorum_resultOfAnotherAttemptOrWithAnInvalidSignature_isNotCounted() {
        start(2, 0, null, false, "a1", "b1");
        Task task = submit(0);
        TaskResultEntry forged = attempt(0, "a1").result("a1", "9");
        forged.attestation = new byte[1];

        assertThat(deliver(forged)).isFalse();
        assertThat(deliver(attempt(0, "a1").result("b1", "9"))).isFalse();

        answer(0, "a1", "25");
        answer(0, "b1", "25");
        assertThat(task.state()).isEqualTo("25");
    }

    @Test
    void offer_withAnotherWorkersId_doesNotReplaceThatWorkersOffer() {
        start(1, 0, null, false);
        WorkerOfferEntry impostor = offer("a1");
        impostor.queue = "impostor";
        impostor.java = 0;
        scheduler.selector().updateOffers(List.of(offer("a1"), impostor));

        submit(0);

        assertThat(job.attempts()).containsExactly("0 a1");
    }

    @Test
    void trustedWorkersOnly_otherOffersAreIgnored() {
        job.isForTrustedWorkersOnly = true;
        start(1, 0, null, false, "a1", "t1");

        submit(0);
        submit(1);

        assertThat(job.attempts()).containsExactly("0 t1");
    }

    @Test
    void rerun_isNotDecidedByAnUntrustedWorkerThatWasStillRunningTheTask() {
        start(1, 0, null, true, "a1", "b1");
        Task task = submit(0);
        submit(1);
        advance(1_000);
        answer(1, "b1", "quick");
        advance(10_000);
        assertThat(job.attempts()).endsWith("0 b1");
        job.workers.add("t1");
        scheduler.selector().updateOffers(List.of(offer("a1"), offer("b1"), offer("t1")));
        answer(0, "b1", FakeJob.REFUSED);

        answer(0, "a1", "forged");
        assertThat(task.state()).isEqualTo("running");
        answer(0, "t1", "right");

        assertThat(task.state()).isEqualTo("right");
    }

    @Test
    void refusedResult_isComputedAgainByATrustedWorker() {
        start(1, 0, null, false, "a1", "a2", "t1");
        Task task = submit(0);

        answer(0, "a1", FakeJob.REFUSED);
        answer(0, "t1", "any object");

        assertThat(job.attempts()).containsExactly("0 a1", "0 t1");
        assertThat(task.state()).isEqualTo("any object");
    }

    @Test
    void quorum_assignmentDroppedInAnOutage_keepsTheVoteThatHasArrived() {
        start(2, 0, null, false, "a1", "b1");
        Task task = submit(0);
        answer(0, "a1", "25");

        attempt(0, "b1").listener.onDropped();
        settle();
        answer(0, "b1", "25");

        assertThat(job.attempts()).containsExactly("0 a1", "0 b1", "0 b1");
        assertThat(task.state()).isEqualTo("25");
    }

    /** Lets time pass in the steps in which the dispatch looks for silent workers. */
    private void passInSilence(long millis) {
        for (long passed = 0; passed < millis; passed += 200) {
            job.nowMillis += 200;
            scheduler.selector().endSilentOffers();
        }
    }

    @Test
    void offer_ofAWorkerWithoutTasks_countsForThirtySeconds() {
        start(1, 0, null, false, "a1", "b1");
        passInSilence(20_000);
        scheduler.selector().updateOffers(List.of(offer("b1")));
        passInSilence(11_000);

        submit(0);
        submit(1);

        assertThat(job.attempts()).containsExactly("0 b1");
    }

    @Test
    void quorum_workerStaysSilentAfterAnAssignment_anotherWorkerOfItsOwnerGetsTheTask() {
        start(2, 0, null, false, "a1", "a2", "b1");
        submit(0);
        answer(0, "b1", "25");
        attempt(0, "a1").isLeased = false;

        passInSilence(3_200);
        advance(0);

        assertThat(job.attempts()).containsExactly("0 a1", "0 b1", "0 a2");
    }

    @Test
    void offer_afterAPauseOfTheMaster_stillCounts() {
        start(1, 0, null, false, "a1");
        submit(0);
        attempt(0, "a1").isLeased = false;

        job.nowMillis += 10_000;
        scheduler.selector().endSilentOffers();
        advance(0);

        assertThat(attempt(0, "a1").isClosed).isFalse();
    }

    @Test
    void offer_withdrawn_getsNoTask() {
        start(1, 0, null, false, "a1", "b1");
        WorkerOfferEntry end = offer("a1");
        end.isWithdrawn = true;
        scheduler.selector().updateOffers(List.of(end));

        submit(0);
        submit(1);

        assertThat(job.attempts()).containsExactly("0 b1");
    }

    @Test
    void placement_amongAThousandWorkers_choosesTheOneWithTheCode() {
        start(
                1,
                0,
                null,
                false,
                IntStream.range(0, 1_000).mapToObj(i -> "a" + i).toArray(String[]::new));
        WorkerOfferEntry near = offer("a777");
        near.hasCode = true;
        scheduler.selector().updateOffers(List.of(near));

        submit(0);

        assertThat(job.attempts()).containsExactly("0 a777");
    }

    @Test
    void retry_afterAnUntrustedFailure_waitsForAnotherOwnerUntilThatLeaves() {
        start(1, 1, null, false, "a1", "b1", "a2");
        Task task = submit(0);
        submit(1);

        answer(0, "a1", null);
        assertThat(job.attempts()).containsExactly("0 a1", "1 b1");

        WorkerOfferEntry withdrawn = offer("b1");
        withdrawn.isWithdrawn = true;
        scheduler.selector().updateOffers(List.of(withdrawn));
        settle();
        answer(0, "a2", "done");

        assertThat(job.attempts()).endsWith("0 a2");
        assertThat(task.state()).isEqualTo("done");
    }

    @Test
    void secondCopy_ofARetry_doesNotGoToTheOwnerWhoHasFailedIt() {
        start(1, 1, null, true, "a1", "b1", "a2");
        submit(0);
        answer(0, "a1", null);

        advance(5_000);

        assertThat(job.attempts()).containsExactly("0 a1", "0 b1");
    }
}
