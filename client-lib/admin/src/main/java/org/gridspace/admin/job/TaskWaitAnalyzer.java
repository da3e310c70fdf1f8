package org.gridspace.admin.job;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gridspace.admin.field.RowFields;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.wait.WaitDiagnosis;
import org.gridspace.admin.wait.WaitExplainer;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.QuantityFormat;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobKeyRequestEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.ThanksEntry;
import org.gridspace.job.ValueRequestEntry;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.job.WorkerReportEntry;

/**
 * Explains why a program is waiting for a task's result or a worker is waiting for a task. The cause of such a wait
 * lies with the tasks and workers rather than with the template of the blocked take. Immutable.
 */
public final class TaskWaitAnalyzer {

    private static final String JOB = "job";

    /** The meaning of the grid's own waits, by the class that they wait for. */
    private static final Map<String, String> ROUTINE_WAITS = Map.of(
            QueuedTaskEntry.class.getName(), "A worker has a free slot, and no task is queued.",
            OutputEntry.class.getName(), "The master has received everything that the job's tasks have printed.",
            JobKeyRequestEntry.class.getName(),
                    "The master has given its job's key to every trusted worker that has asked for it.",
            ValueRequestEntry.class.getName(), "The master has uploaded every value that a worker has asked for.",
            WorkerReportEntry.class.getName(), "The master has read every report of a worker's fault or crash.",
            WorkerOfferEntry.class.getName(), "The master has read every offer of a worker to run the job's tasks.",
            ThanksEntry.class.getName(), "The worker has collected every credit for the work of other owners.",
            ControlEntry.class.getName(),
                    "The program is listening for requests to cancel its job, and none has been made.");

    private final Supplier<List<GridWorker>> workers;

    public TaskWaitAnalyzer(Supplier<List<GridWorker>> workers) {
        this.workers = workers;
    }

    /** The first page of a job's tasks, in order. */
    private record Tasks(List<RowFields> rows, boolean all) {
        /** Returns the first entry. All tasks of a job have the same requirements. */
        RowFields first() {
            return rows.getFirst();
        }

        String text(String field) {
            return Objects.requireNonNullElse(first().text(field), "");
        }

        String count(int number) {
            return (all ? "" : "At least ") + QuantityFormat.count(number, "task", "tasks");
        }
    }

    /**
     * Returns a job-specific diagnosis for a request that waits for a task, result, output or cancellation and has no
     * matching entry. For any other request, returns the explainer's general diagnosis.
     */
    public CompletableFuture<WaitDiagnosis> refine(
            SpaceClient space, Answer.Explanation found, Map<Integer, EntryType> types, WaitExplainer explainer) {
        Answer.Wanted wanted = found.asked().wanted().get(0);
        String className = types.getOrDefault(wanted.type(), EntryType.ANY).className();
        String routine = className.equals(QueuedTaskEntry.class.getName()) && found.there() > 0
                ? "A worker has a free slot, but none of the queued tasks is suitable for it."
                : ROUTINE_WAITS.get(className);
        if (found.fits() > 0) {
            return CompletableFuture.completedFuture(explainer.verdict());
        } else if (found.asked().number() != 0 && routine != null) {
            return CompletableFuture.completedFuture(normal(explainer, routine));
        }
        Optional<FieldPreview> job = wanted.demands().stream()
                .filter(demand -> demand.field().equals(JOB) && demand.comparison() == Filter.Comparison.IS)
                .map(Answer.Demand::value)
                .filter(FieldPreview::isWhole)
                .findFirst();
        return className.equals(ResultEntry.class.getName()) && job.isPresent()
                ? ofResult(space, job.get(), explainer)
                : CompletableFuture.completedFuture(explainer.verdict());
    }

    private static WaitDiagnosis normal(WaitExplainer explainer, String title) {
        return explainer.verdict(Finding.of(Finding.OK, title, ""));
    }

    private CompletableFuture<WaitDiagnosis> ofResult(SpaceClient space, FieldPreview job, WaitExplainer explainer) {
        CompletableFuture<Tasks> all = rows(space, QueuedTaskEntry.class, job);
        return rows(space, JobSpecEntry.class, job)
                .thenCombine(
                        all,
                        (jobs, tasks) -> jobs.rows.isEmpty() ? explainer.verdict() : ofTasks(tasks, jobs, explainer));
    }

    private static CompletableFuture<Tasks> rows(SpaceClient space, Class<?> type, FieldPreview job) {
        byte[] id = job.shown();
        var ofJob = new Filter(
                type.getName(), id == null ? List.of() : List.of(new Filter.Test(JOB, Filter.Comparison.IS, id)));
        return firstPage(space, ofJob, 0)
                .thenCompose(page -> RowFields.in(space, page).thenApply(rows -> new Tasks(rows, page.end())));
    }

    /** Returns the first non-empty page. With many unrelated entries, the first pages may be empty. */
    private static CompletableFuture<Answer.Page> firstPage(SpaceClient space, Filter filter, long beyond) {
        return space.queries()
                .look(new Question.Browse(filter, beyond, false, Question.MOST_LINES), Answer.Page.class)
                .thenCompose(page -> page.rows().isEmpty() && !page.end()
                        ? firstPage(space, filter, page.reached())
                        : CompletableFuture.completedFuture(page));
    }

    private static String nameOf(Tasks jobs) {
        return ofJob(JobInspector.shown(jobs.text("name")));
    }

    /** Returns the phrase by which a diagnosis names a job. */
    public static String ofJob(String name) {
        return " of the job “" + name + "”";
    }

    /** Returns the fields of a job's entry that say whom it trusts. */
    private static JobSpecEntry specOf(Tasks jobs) {
        var spec = new JobSpecEntry();
        spec.user = jobs.text("user");
        spec.trustedOwners = jobs.text("trustedOwners");
        // A list that was cut short does not prove that a worker is untrusted.
        spec.trustedWorkersOnly =
                jobs.first().isTrue("trustedWorkersOnly") && !jobs.first().isCutOff("trustedOwners");
        return spec;
    }

    private WaitDiagnosis ofTasks(Tasks tasks, Tasks jobs, WaitExplainer explainer) {
        String ofJob = nameOf(jobs);
        int waiting = (int) tasks.rows.stream()
                .filter(task -> task.row().hold().keeping() == Row.Keeping.FREE)
                .count();
        int running = tasks.rows.size() - waiting;
        if (tasks.rows.isEmpty()) {
            return normal(explainer, "No task" + ofJob + " is left to run.");
        } else if (waiting == 0) {
            return normal(explainer, tasks.count(running) + ofJob + (running == 1 ? " is" : " are") + " running.");
        }
        String wait = tasks.count(waiting) + ofJob + (waiting == 1 ? " is waiting" : " are waiting");
        SandboxDemand level = SandboxDemand.of(tasks.text("sandbox")).orElse(SandboxDemand.PROCESS);
        int java = Objects.requireNonNullElse(tasks.first().integer("java"), QueuedTaskEntry.OLDEST_JAVA);
        var demand = new TaskWaitReason.Requirements(java, level, tasks.text("owner"), null, specOf(jobs));
        return explainer.verdict(TaskWaitReason.of(wait, running, demand, workers.get(), explainer.commands(), _ -> "")
                .verdict());
    }
}
