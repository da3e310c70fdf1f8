package org.gridspace.grid.dispatch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.gridspace.common.Texts;
import org.gridspace.failure.WorkerLost;
import org.gridspace.job.TaskBatch;
import org.gridspace.job.WorkerReportEntry;
import org.jspecify.annotations.Nullable;

/**
 * Acts on the reports of workers that have given a task back or have crashed. It tells the program why tasks wait, and
 * fails a task that keeps crashing workers. An attempt that ends without a report never counts against its task.
 * Thread-safe.
 */
final class WorkerReportHandler {
    /** A task fails after this many crashes of workers that were running nothing else. */
    static final int MAX_CRASHES = 3;

    /** After this many crashes a task runs alone, which shows whether it is the cause. One crash is ordinary. */
    static final int CRASHES_BEFORE_ISOLATION = 2;

    /** A worker that still cannot run a job's waiting tasks repeats its report sooner than this. */
    static final long REPORT_VALID_MILLIS = 60_000;

    static final long REMINDER_MILLIS = 300_000;

    private static final int MAX_NAMED_WORKERS = 5;
    private static final int MAX_WORKERS = 10_000;
    private static final int MAX_NAME = 100;

    private final String job;
    private final TaskDispatch dispatch;
    private final DispatchContext context;
    private final Consumer<String> warnings;
    private final LongSupplier clock;

    @GuardedBy("this")
    private final Map<DispatchedTask, Map<@Nullable Long, Crashes>> crashes = new WeakHashMap<>();

    @GuardedBy("this")
    private final Map<String, Fault> faultsByWorker = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Set<String> namedWorkers = new HashSet<>();

    @GuardedBy("this")
    private long remindAtMillis;

    private record Fault(String description, long atMillis) {}

    /** The IDs of all crashes during a task or one of its subtasks, and the descriptions of those that count against it. */
    private record Crashes(Set<String> ids, List<String> counted) {}

    /**
     * @param job the job's name
     * @param clock returns the current time in milliseconds
     */
    WorkerReportHandler(
            String job, TaskDispatch dispatch, DispatchContext context, Consumer<String> warnings, LongSupplier clock) {
        this.job = job;
        this.dispatch = dispatch;
        this.context = context;
        this.warnings = warnings;
        this.clock = clock;
        this.remindAtMillis = clock.getAsLong();
    }

    /** Handles a report, whose content is untrusted. May block. */
    synchronized void handle(WorkerReportEntry report) {
        Integer number = report.number;
        if (number == null) {
            return;
        }
        if (report.crash == null) {
            onGivenBack(number, report);
        } else if (context.isTrusted(report)) {
            int count = Math.min(TaskBatch.MAX_TASKS, Objects.requireNonNullElse(report.count, 1));
            for (int i = 0; i < count; i++) {
                DispatchedTask task = dispatch.find(number + i);
                if (task != null && (count > 1 || survives(task, report))) {
                    task.avoidBatches(); // even if it has no attempt at the moment
                    dispatch.requeueUnbatched(task.number(), null);
                }
            }
        }
    }

    /** Records a crash during a task, and returns false if the task has failed because of it. */
    @GuardedBy("this")
    private boolean survives(DispatchedTask task, WorkerReportEntry report) {
        Crashes recorded = crashes.computeIfAbsent(task, first -> new HashMap<>())
                .computeIfAbsent(report.subtask, first -> new Crashes(new HashSet<>(), new ArrayList<>()));
        if (!recorded.ids.add(String.valueOf(report.crash))) {
            return true;
        }
        task.addHistory("interrupted by a crash of the " + describe(report));
        if (Boolean.TRUE.equals(report.ranAlone)) {
            recorded.counted.add(describe(report));
        }
        if (recorded.counted.size() >= MAX_CRASHES) {
            task.fail(new WorkerLost(task.label() + " of job " + job + " is not run again, because "
                    + MAX_CRASHES + " workers crashed while they were running only this task: "
                    + String.join("; ", recorded.counted)));
            return false;
        }
        if (recorded.ids.size() == CRASHES_BEFORE_ISOLATION) {
            task.addHistory("runs alone on its worker from now on");
            task.runAlone();
        }
        return true;
    }

    @GuardedBy("this")
    private void onGivenBack(int number, WorkerReportEntry report) {
        long now = clock.getAsLong();
        String worker = cleaned(report.worker, MAX_NAME);
        faultsByWorker.values().removeIf(fault -> now - fault.atMillis > REPORT_VALID_MILLIS);
        if (faultsByWorker.size() < MAX_WORKERS) {
            faultsByWorker.put(worker, new Fault(describe(report), now));
        }
        DispatchedTask task = dispatch.find(number);
        if (task == null) {
            return;
        }
        task.addHistory("given back by the " + describe(report));
        if (report.attempt != null) { // so that the job's other tasks do not wait behind one that fits on no worker
            dispatch.requeueUnbatched(number, report.attempt);
        }
        boolean isFirst = namedWorkers.size() < MAX_NAMED_WORKERS && namedWorkers.add(worker);
        if (now - remindAtMillis >= 0
                && !context.hasWorkerOutside(
                        task,
                        context.isForTrustedWorkersOnly() || task.needsTrustedWorker(),
                        faultsByWorker.keySet())) {
            remindAtMillis = now + REMINDER_MILLIS;
            warnings.accept("Tasks of job " + job + " are waiting, because every worker has given them back. They run"
                    + " when a worker has recovered or another one joins. Reasons: "
                    + faultsByWorker.values().stream()
                            .limit(MAX_NAMED_WORKERS)
                            .map(Fault::description)
                            .collect(Collectors.joining("; ")));
        } else if (isFirst) {
            warnings.accept("Task " + number + " of job " + job + " will run again, because it was given back by the "
                    + describe(report));
        }
    }

    private static String describe(WorkerReportEntry report) {
        return "worker " + CandidateWorker.shortName(String.valueOf(report.worker)) + " on "
                + cleaned(report.machine, MAX_NAME) + " (" + cleaned(report.reason, WorkerReportEntry.MAX_REASON) + ")";
    }

    private static String cleaned(@Nullable String text, int maxLength) {
        return Texts.cleaned(Objects.requireNonNullElse(text, "unknown"), maxLength);
    }
}
