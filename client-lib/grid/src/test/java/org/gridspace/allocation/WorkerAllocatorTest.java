package org.gridspace.allocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.allocation.ModelGrid.large;
import static org.gridspace.allocation.ModelGrid.tasksOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.gridspace.allocation.ModelGrid.Worker;
import org.gridspace.discovery.SpaceDemand.Want;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.discovery.WorkerNeeds.Purpose;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferedJava;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which workers are called, and how many. {@link ShareBalancerTest} covers the owners' shares. */
class WorkerAllocatorTest {
    private static final Want ONE_TASK = new Want(tasksOf("ada"), 1, 1);
    private static final Want NOTHING_WAITING = new Want(tasksOf("ada"), 1, 0);

    private final ModelGrid grid = new ModelGrid();

    private static Want oneTask(Set<String> trusted, int java, Set<String> labels, int quorum) {
        return new Want(
                new WorkerNeeds(Purpose.TASKS, "ada", "ada", "", trusted, java, "", labels, 0, 1, quorum), 1, 1);
    }

    /** Lets the called workers report that they get no task, as real workers would. */
    private void runWithoutTasks(UUID space, int seconds) {
        for (int i = 0; i < seconds; i++) {
            grid.workers.forEach(
                    worker -> worker.change(its -> its.idle = its.calls.contains(space) ? Set.of(space) : Set.of()));
            grid.run(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"200, 1", "1000, 11"})
    void largeJob_onAnIdleGrid_getsAllWorkersAsFastAsAHostAcceptsThem(int workers, int seconds) {
        grid.addWorkers(workers);
        UUID space = grid.addSpace(large("ada"));
        assertThat(grid.calledTo(space)).hasSize(128);
        grid.run(seconds);
        assertThat(grid.calledTo(space)).hasSize(workers);
    }

    @Test
    void oneTask_thatIsTaken_wakesThreeWorkersAndThenCostsNothing() {
        grid.addWorkers(1_000);
        UUID space = grid.addSpace(NOTHING_WAITING);
        grid.publish(space, ONE_TASK);
        grid.now += 900;
        grid.publish(space, NOTHING_WAITING);
        grid.run(60);

        assertThat(grid.connections).isEqualTo(3);
        assertThat(grid.allocator.allocate(grid.now)).isEqualTo(WorkerAllocator.NEVER);
        grid.publish(space);
        assertThat(grid.calledTo(space)).isEmpty();
    }

    @Test
    void oneTask_thatKeepsWaiting_reachesEveryWorkerWithinTenSeconds_andReleasesThem() {
        grid.addWorkers(200);
        UUID space = grid.addSpace(ONE_TASK);
        grid.run(1);
        assertThat(grid.calledTo(space)).hasSize(6);
        grid.run(8);
        assertThat(grid.calledTo(space)).hasSize(200);

        grid.publish(space, NOTHING_WAITING);
        grid.run(3);
        assertThat(grid.calledTo(space)).hasSize(3);
    }

    @Test
    void jobInRounds_betweenRounds_keepsItsWorkers() {
        grid.addWorkers(200);
        UUID space = grid.newId();
        for (int round = 0; round < 10; round++) {
            grid.publish(space, large("ada"));
            grid.run(1);
            grid.publish(space, NOTHING_WAITING);
            grid.run(2);
        }
        assertThat(grid.connections).isEqualTo(200);
    }

    @Test
    void rareNeeds_amongManyWorkersThatAreAllEmployed_getTheOneSuitableWorkerAtOnce() {
        grid.addWorkers(200);
        Worker labelled = grid.addWorkers(1, worker -> worker.label("gpu")).get(0);
        Worker recent = grid.addWorkers(1, worker -> worker.attributes.put(OfferedJava.ATTRIBUTE, "25 full all"))
                .get(0);
        Worker trusted = grid.addWorkers(1, worker -> worker.member = "ada").get(0);
        grid.addWorkers(5, worker -> worker.attributes.put("whose", "ada ada"));
        grid.addOwners(10);
        grid.run(5);

        assertThat(grid.calledTo(grid.addSpace(oneTask(Set.of(), 0, Set.of("gpu"), 1))))
                .containsExactly(labelled);
        assertThat(grid.calledTo(grid.addSpace(oneTask(Set.of(), 25, Set.of(), 1))))
                .containsExactly(recent);
        assertThat(grid.calledTo(grid.addSpace(oneTask(Set.of("ada"), 0, Set.of(), 1))))
                .containsExactly(trusted);
    }

    @Test
    void tasksThatSuitNobody_callNobody_untilASuitableWorkerStarts() {
        grid.addWorkers(200);
        UUID space = grid.addSpace(oneTask(Set.of(), 0, Set.of("gpu"), 1));
        grid.run(60);
        assertThat(grid.connections).isZero();
        assertThat(grid.allocator.allocate(grid.now)).isEqualTo(WorkerAllocator.NEVER);

        List<Worker> late = grid.addWorkers(1, worker -> worker.label("gpu"));
        grid.run(0);
        assertThat(grid.calledTo(space)).isEqualTo(late);
    }

    @Test
    void busyWorkers_whileOthersAreFree_areNotCalled() {
        grid.addWorkers(197, worker -> worker.isBusy = true);
        List<Worker> free = grid.addWorkers(3);
        assertThat(grid.calledTo(grid.addSpace(ONE_TASK))).isEqualTo(free);
    }

    @Test
    void workersOfAnOpenJob_thatHaveBecomeBusy_areJoinedByOthersWhenATaskArrives() {
        grid.addWorkers(200);
        UUID space = grid.addSpace(NOTHING_WAITING);
        grid.calledTo(space).forEach(worker -> worker.change(its -> its.isBusy = true));
        grid.publish(space, ONE_TASK);
        assertThat(grid.calledTo(space)).filteredOn(worker -> !worker.isBusy).hasSize(3);
    }

    @Test
    void calledWorkers_thatRestOrLeave_areReplacedAtOnce() {
        grid.addWorkers(200);
        UUID space = grid.addSpace(ONE_TASK);
        List<Worker> first = grid.calledTo(space);
        first.get(0).change(its -> its.attributes.put(JobNeeds.RESTING, "it is paused"));
        grid.allocator.removeWorker(first.get(1));
        grid.workers.remove(first.get(1));
        grid.run(0);
        assertThat(grid.calledTo(space)).hasSize(3).doesNotContain(first.get(0));
    }

    @Test
    void tasksThatNobodyGets_keepThreeWorkers_andTheOthersRetryEverMoreRarely() {
        grid.addWorkers(50);
        UUID space = grid.addSpace(large("ada"));
        runWithoutTasks(space, 10);
        assertThat(grid.calledTo(space)).hasSize(3);

        runWithoutTasks(space, 600);
        assertThat(grid.connections).isBetween(2 * 50, 5 * 50);

        grid.publish(space, large("ada"), large("bob"));
        assertThat(grid.calledTo(space)).hasSize(50);
    }

    @Test
    void tasksThatNobodyGets_doNotKeepWorkersFromAnotherJobOfTheSpace() {
        grid.addWorkers(47);
        List<Worker> labelled = grid.addWorkers(3, worker -> worker.label("gpu"));
        Want waiting = oneTask(Set.of(), 0, Set.of("gpu"), 1);
        UUID space = grid.addSpace(large("bob"), waiting);
        grid.publish(space, large("bob"), new Want(waiting.needs(), 1, 0));
        runWithoutTasks(space, 10);
        assertThat(grid.calledTo(space)).containsAll(labelled).hasSizeLessThan(7);

        grid.publish(space, large("bob"), new Want(tasksOf("ada"), 128, 0));
        runWithoutTasks(space, 5);
        grid.publish(space, large("bob"), new Want(tasksOf("ada"), 128, 128));
        assertThat(grid.calledTo(space)).hasSize(50);
    }

    @Test
    void nextRound_besideATaskThatNobodyGets_hasAllWorkersAgain() {
        grid.addWorkers(50);
        UUID space = grid.addSpace(large("ada"));
        grid.publish(space, ONE_TASK);
        runWithoutTasks(space, 20);
        assertThat(grid.calledTo(space)).hasSize(3);
        grid.publish(space, large("ada"));
        assertThat(grid.calledTo(space)).hasSize(50);
    }

    /** A lender can fill the demand with subtasks that match no worker. */
    @Test
    void tasks_thatTheDemandDoesNotShow_bringAllWorkersBackOnceOneGetsThem() {
        grid.addWorkers(50);
        UUID space = grid.addSpace(large("ada"));
        runWithoutTasks(space, 200);
        assertThat(grid.calledTo(space)).hasSize(3);
        grid.calledTo(space).get(0).change(its -> its.idle = Set.of());
        grid.run(0);
        assertThat(grid.calledTo(space)).hasSize(50);
    }

    @Test
    void pause_ofAWorkerThatHasHadTasksSince_isShortAgain() {
        grid.addWorkers(50);
        UUID space = grid.addSpace(large("ada"));
        runWithoutTasks(space, 200);
        grid.workers.forEach(worker -> worker.change(its -> its.idle = Set.of()));
        grid.run(10);
        runWithoutTasks(space, 10);
        assertThat(grid.calledTo(space)).hasSize(3);
        runWithoutTasks(space, 22);
        assertThat(grid.calledTo(space)).as("the released workers").hasSize(47);
    }

    @Test
    void quorum_whileItsSpareOwnersGetNoTasks_keepsThem() {
        grid.addWorkers(20, worker -> worker.member = "large");
        List<Worker> rare = grid.addWorkers(4);
        UUID space = grid.addSpace(oneTask(Set.of(), 0, Set.of(), 3));
        for (int second = 0; second < 60; second++) {
            runWithoutTasks(space, 1);
            assertThat(grid.calledTo(space)).containsAll(rare);
        }
    }

    @Test
    void openJobsAndTasksThatNobodyGets_whenTasksWaitElsewhere_giveUpTheirWorker() {
        Worker only = grid.addWorkers(1).get(0);
        Set<UUID> stuck = Set.of(grid.addSpace(large("bob")), grid.addSpace(large("eve")));
        grid.addSpace(NOTHING_WAITING);
        grid.addSpace(NOTHING_WAITING);
        only.change(its -> its.idle = stuck);
        grid.run(5);

        assertThat(grid.addOwners(4)).containsExactlyInAnyOrderElementsOf(only.calls);
    }

    @Test
    void ownerWithManyWorkers_forOneTask_cannotAbsorbAllCalls() {
        grid.addWorkers(1_000, worker -> worker.member = "eve");
        List<Worker> honest = grid.addWorkers(2);
        assertThat(grid.calledTo(grid.addSpace(ONE_TASK))).containsAll(honest);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void quorum_whateverElseRuns_getsWorkersOfEveryOwnerAtOnce(int otherOwners) {
        grid.addWorkers(200, worker -> worker.member = "large");
        List<Worker> rare = grid.addWorkers(3, worker -> worker.isBusy = true);
        grid.addOwners(otherOwners);
        grid.run(5);
        assertThat(grid.calledTo(grid.addSpace(oneTask(Set.of(), 0, Set.of(), 2))))
                .containsAll(rare);
    }

    @Test
    void credits_onAFullGrid_getOneWorkerOfTheirUser() {
        grid.addWorkers(20);
        List<Worker> own = grid.addWorkers(2, worker -> worker.attributes.put("owner", "secret"));
        grid.addOwners(10);
        grid.run(5);
        UUID space = grid.addSpace(new Want(WorkerNeeds.of(Purpose.CREDITS, "", "secret"), 1, 0));
        grid.run(1);
        assertThat(grid.calledTo(space)).hasSize(1).isSubsetOf(own);
    }

    @Test
    void oneTask_amongWorkersThatDecideForThemselves_attractsFewAndThenMore() {
        UUID space = grid.newId();
        List<ModelGrid> views = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            var view = new ModelGrid();
            view.random.setSeed(i);
            view.addWorkers(1);
            view.allocator.assumeOtherWorkers(199);
            view.publish(space, ONE_TASK);
            views.add(view);
        }
        assertThat(views).filteredOn(view -> view.connections > 0).hasSizeLessThan(9);
        views.forEach(view -> view.run(7));
        assertThat(views).allMatch(view -> view.connections == 1);
    }
}
