package org.gridspace.viewer.sight;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Cell;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.GrantedTaskEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.TaskEntry;
import org.gridspace.viewer.words.Amounts;
import org.gridspace.viewer.words.Explainer;
import org.gridspace.viewer.words.Values;
import org.gridspace.viewer.words.Verdict;

/** Why a master has no result yet, and why a worker has no task: that lies with tasks and workers, and not with the template that waits. Immutable. */
final class TaskSight {
    /** Of the entries of tasks. */
    static final Set<String> CLASSES =
            Set.of(TaskEntry.class.getName(), LaterTaskEntry.class.getName(), GrantedTaskEntry.class.getName());

    private static final String JOB = "job";

    private final Spaces spaces;

    TaskSight(Spaces spaces) {
        this.spaces = spaces;
    }

    /** What is known of a job's tasks: the first ones, in their order. */
    private record Tasks(List<Row> rows, Map<Integer, EntryType> types, boolean all) {
        Tasks and(Tasks others) {
            Map<Integer, EntryType> allTypes = new HashMap<>(types);
            allTypes.putAll(others.types);
            return new Tasks(Stream.concat(rows.stream(), others.rows.stream()).toList(), allTypes, all && others.all);
        }

        /** The Java that the first one needs. */
        int java() {
            String java = text("java");
            return java.isEmpty() ? LaterTaskEntry.USUAL : LaterTaskEntry.feature(Integer.parseInt(java));
        }

        List<Row> free() {
            return rows.stream()
                    .filter(row -> row.hold().keeping() == Row.Keeping.FREE)
                    .toList();
        }

        /** A text of the first one; all of a job have the same demands. */
        String text(String field) {
            Row row = rows.get(0);
            List<String> names = types.getOrDefault(row.type(), EntryType.ANY).fields().stream()
                    .map(EntryType.Field::name)
                    .toList();
            int place = names.indexOf(field);
            return place < 0 ? "" : Values.of(row.cells().get(place)).text();
        }

        String count(int number) {
            return (all ? "" : "At least ") + Amounts.count(number, "task", "tasks");
        }
    }

    /** The verdict on a request that waits for a task or a result, once nothing is wrong with its template; on any other what the explainer says. */
    CompletableFuture<Verdict> refine(
            SpaceClient space, Answer.Explanation found, Map<Integer, EntryType> types, Explainer explainer) {
        Answer.Wanted wanted = found.asked().wanted().get(0);
        String className = types.getOrDefault(wanted.type(), EntryType.ANY).className();
        boolean waits = found.asked().number() != 0;
        if (found.fits() > 0) {
            return CompletableFuture.completedFuture(explainer.verdict());
        } else if (waits && CLASSES.contains(className)) {
            return CompletableFuture.completedFuture(explainer.because(
                    Verdict.OK,
                    found.there() == 0
                            ? "A worker has a free slot, and there is no task."
                            : "A worker has a free slot, and no task that is there is for a worker like it.",
                    ""));
        }
        if (waits && className.equals(OutputEntry.class.getName())) {
            return CompletableFuture.completedFuture(explainer.because(
                    Verdict.OK, "The job's tasks have printed nothing that isn't with their master.", ""));
        } else if (waits && className.equals(ControlEntry.class.getName())) {
            return CompletableFuture.completedFuture(
                    explainer.because(Verdict.OK, "It is to end when somebody cancels it, and nobody has.", ""));
        }
        Optional<Cell> job = wanted.demands().stream()
                .filter(demand -> demand.field().equals(JOB) && demand.comparison() == Filter.Comparison.IS)
                .map(Answer.Demand::value)
                .filter(Cell::isWhole)
                .findFirst();
        return className.equals(ResultEntry.class.getName()) && job.isPresent()
                ? ofResult(space, job.get(), explainer)
                : CompletableFuture.completedFuture(explainer.verdict());
    }

    private CompletableFuture<Verdict> ofResult(SpaceClient space, Cell job, Explainer explainer) {
        CompletableFuture<Tasks> all = rows(space, LaterTaskEntry.class, job)
                .thenCombine(rows(space, TaskEntry.class, job), Tasks::and); // older masters write these
        return rows(space, JobEntry.class, job)
                .thenCombine(
                        all,
                        (jobs, tasks) ->
                                jobs.rows.isEmpty() ? explainer.verdict() : ofTasks(tasks, nameOf(jobs), explainer));
    }

    private static CompletableFuture<Tasks> rows(SpaceClient space, Class<?> type, Cell job) {
        byte[] id = job.shown();
        var ofJob = new Filter(
                type.getName(), id == null ? List.of() : List.of(new Filter.Test(JOB, Filter.Comparison.IS, id)));
        return firstPage(space, ofJob, 0)
                .thenCompose(page -> space.onlooker()
                        .typesOf(page.rows().stream().map(Row::type).distinct().toList())
                        .thenApply(types -> new Tasks(page.rows(), types, page.end())));
    }

    /** The first page that has something: among many others it isn't found at once. */
    private static CompletableFuture<Answer.Page> firstPage(SpaceClient space, Filter filter, long beyond) {
        return space.onlooker()
                .look(new Question.Browse(filter, beyond, false, Question.MOST_LINES), Answer.Page.class)
                .thenCompose(page -> page.rows().isEmpty() && !page.end()
                        ? firstPage(space, filter, page.reached())
                        : CompletableFuture.completedFuture(page));
    }

    private static String nameOf(Tasks jobs) {
        return " of the job “" + jobs.text("name") + "”";
    }

    private Verdict ofTasks(Tasks tasks, String ofJob, Explainer explainer) {
        int waiting = tasks.free().size();
        int running = tasks.rows.size() - waiting;
        if (tasks.rows.isEmpty()) {
            return explainer.because(Verdict.OK, "No task" + ofJob + " is left to be run.", "");
        } else if (waiting == 0) {
            return explainer.because(
                    Verdict.OK, tasks.count(running) + ofJob + (running == 1 ? " is" : " are") + " being run.", "");
        }
        String wait = tasks.count(waiting) + ofJob + (waiting == 1 ? " waits" : " wait");
        SandboxDemand level = SandboxDemand.of(tasks.text("sandbox")).orElse(SandboxDemand.PROCESS);
        var demand = new TaskWait.Demand(tasks.java(), level, tasks.text("owner"));
        TaskWait cause = TaskWait.of(wait, running, demand, spaces.workers());
        return explainer.because(cause.level(), cause.says(), cause.more());
    }
}
