package org.gridspace.grid.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.gridspace.grid.dispatch.FakeJob.Sent;
import org.gridspace.grid.dispatch.FakeJob.Task;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.Scheduling;
import org.gridspace.job.WorkerReportEntry;
import org.junit.jupiter.api.Test;

/** Tests what a master does when workers give tasks back or crash. Workers whose ID starts with "t" are trusted. */
class WorkerReportHandlerTest {
    private final FakeJob job = new FakeJob();
    private final List<String> warnings = new ArrayList<>();
    private Executor threads = Runnable::run;
    private final TaskSupervisor supervisor = new TaskSupervisor(
            "job",
            new Scheduling(0, JobNeeds.NONE, null, false, 0, null, false, false, false),
            job,
            listener -> new QueueDispatch(
                    job, job, listener, work -> threads.execute(work), pause -> {}, () -> job.nowMillis),
            Runnable::run,
            () -> job.nowMillis);
    private final WorkerReportHandler handler =
            new WorkerReportHandler("job", supervisor.dispatch(), job, warnings::add, () -> job.nowMillis);

    private static WorkerReportEntry report(String worker, int number) {
        WorkerReportEntry report = WorkerReportEntry.template(FakeJob.ID);
        report.number = number;
        report.worker = worker;
        report.machine = "host-" + worker;
        report.reason = "reason-" + worker;
        return report;
    }

    private void crash(String worker, int number, int count, boolean ranAlone) {
        WorkerReportEntry report = report(worker, number);
        report.crash = worker;
        report.count = count;
        report.ranAlone = ranAlone;
        handler.handle(report);
    }

    private void giveBack(String worker, Sent attempt) {
        WorkerReportEntry report = report(worker, attempt.entry.number);
        report.attempt = attempt.entry.attempt;
        handler.handle(report);
    }

    @Test
    void crash_thirdWhileTheTaskRanAlone_failsItAndNamesTheMachines() {
        var task = new Task(0, supervisor);
        crash("t1", 0, 1, true);
        crash("t2", 0, 1, true);
        crash("t2", 0, 1, true); // reported by another worker of the same machine
        assertThat(task.state()).isEqualTo("running");

        crash("t3", 0, 1, true);

        assertThat(task.state()).contains("WorkerLost", "host-t1", "host-t2", "host-t3");
    }

    @Test
    void crash_whileAnEarlierReportRequeuesTheTask_stillCounts() {
        var task = new Task(0, supervisor);
        crash("t1", 0, 1, true);
        List<Runnable> delayed = new ArrayList<>();
        threads = delayed::add;

        crash("t2", 0, 1, true);
        crash("t3", 0, 1, true);

        assertThat(task.state()).contains("WorkerLost", "host-t3");
        assertThat(delayed).hasSize(1);
        delayed.get(0).run();
        assertThat(job.sent).allMatch(sent -> sent.isClosed);
    }

    @Test
    void crash_firstWhileTheTaskIsBetweenTwoAttempts_stillCounts() {
        var task = new Task(0, supervisor);
        threads = neverRuns -> {};
        giveBack("t0", job.last());

        List.of("t1", "t2", "t3").forEach(worker -> crash(worker, 0, 1, true));

        assertThat(task.state()).contains("WorkerLost", "host-t1");
        assertThat(supervisor.dispatch().find(0)).isNull();
    }

    @Test
    void crash_duringSubtasks_countsAgainstEachSeparately() {
        var task = new Task(0, supervisor);
        long[] subtasks = {1, 2, 3, 4, 4, 4};
        for (int i = 0; i < subtasks.length; i++) {
            assertThat(task.state()).isEqualTo("running");
            WorkerReportEntry report = report("t" + i, 0);
            report.crash = report.worker;
            report.subtask = subtasks[i];
            report.ranAlone = true;
            handler.handle(report);
        }

        assertThat(task.state()).contains("WorkerLost");
    }

    @Test
    void crash_ofUntrustedWorkers_changesNothing() {
        var task = new Task(0, supervisor);
        for (int i = 0; i < 10; i++) {
            crash("lender" + i, 0, 1, true);
        }
        assertThat(task.state()).isEqualTo("running");
        assertThat(job.sent).hasSize(1);
    }

    @Test
    void crash_besideOtherTasks_isolatesTheTaskAndNeverFailsIt() {
        var task = new Task(0, supervisor);
        crash("t1", 0, 1, false);
        assertThat(job.last().entry.runsAlone).isNull();

        for (int i = 2; i < 10; i++) {
            crash("t" + i, 0, 1, false);
            assertThat(job.last().entry.runsAlone).isTrue();
        }
        assertThat(task.state()).isEqualTo("running");
    }

    @Test
    void crash_duringABatch_sendsItsTasksSinglyAndBlamesNone() {
        List<Task> tasks = new ArrayList<>();
        while (tasks.size() < TaskBatcher.MAX_UNBATCHED + BatchSizeEstimator.FIRST_LIMIT) {
            tasks.add(new Task(tasks.size(), supervisor));
        }
        Sent batch = job.last();

        for (int i = 0; i < 5; i++) {
            crash("t" + i, batch.entry.number, batch.entry.count, false);
        }

        assertThat(job.sent.stream().filter(sent -> !sent.isClosed))
                .hasSameSizeAs(tasks)
                .allMatch(sent -> sent.entry.count == null && sent.entry.runsAlone == null);
        assertThat(tasks).allMatch(task -> task.state().equals("running"));
    }

    @Test
    void giveBack_byEveryWorker_saysWhyTheTasksWaitAndRepeatsItRarely() {
        job.workers.addAll(List.of("a", "b"));
        var task = new Task(0, supervisor);

        giveBack("a", job.last());
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("host-a", "reason-a")
                .doesNotContain("waiting");
        for (int i = 0; i < 10; i++) {
            giveBack("b", job.last());
        }
        assertThat(warnings).hasSize(2).last().asString().contains("waiting", "host-a", "reason-a", "reason-b");

        job.nowMillis += WorkerReportHandler.REMINDER_MILLIS;
        giveBack("a", job.last());
        giveBack("b", job.last());
        assertThat(warnings).hasSize(3);
        assertThat(task.state()).isEqualTo("running");
    }

    @Test
    void giveBack_ofTheCurrentAttemptOnly_movesTheTaskBehindTheOthers() {
        new Task(0, supervisor);
        Sent first = job.last();
        new Task(1, supervisor);

        giveBack("a", first);
        giveBack("a", first);

        assertThat(job.attempts()).containsExactly("0 open", "1 open", "0 open");
    }
}
