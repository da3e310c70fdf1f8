package org.gridspace.cli.command.job;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.cli.command.JobListing;
import org.gridspace.cli.command.JobSearch;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.common.QuantityFormat;
import org.gridspace.job.JobEntry;
import org.gridspace.job.LogEntry;
import org.gridspace.job.StatusEntry;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace logs}, which shows the output of a job's tasks. */
@Command(
        name = "logs",
        header = "Show the output of a job's tasks.",
        description = {
            "Show what the tasks of JOB have printed and logged, in the same format as the"
                    + " submitting program shows it. This works from any machine. The last 1 MiB of"
                    + " output is kept for up to an hour after the job finishes.",
            "For a program that was started on this machine with `gridspace run"
                    + " --detach`, the program's complete output is shown."
        })
public final class LogsCommand extends OneJobCommand {
    private static final long POLL_SECONDS = 5;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TASK",
            description = "Number of the task whose output is shown, starting at 0. Default: all tasks.")
    private @Nullable Integer task;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new output until the job finishes. Default: off.")
    private boolean follow;

    @Override
    public Integer call() throws Exception {
        Optional<BackgroundRunRegistry.Run> run = task == null && space == null
                ? BackgroundRunRegistry.ofThisUser().named(job)
                : Optional.empty();
        if (run.isPresent()) {
            new BackgroundRunLog(run.get()).print(out(), output.json(), follow);
            return ExitCode.DONE.number();
        }
        try (JobSearch search = network.jobs(space, JobAdvisor.NONE, this)) {
            JobSummary chosen = search.choose(job);
            if (task != null
                    && (task < 0 || !chosen.isOpen() && chosen.submitted() >= 0 && task >= chosen.submitted())) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "job " + chosen.name() + " has no task " + task + "; it has "
                                + QuantityFormat.count(chosen.submitted(), "task", "tasks") + ", numbered from 0");
            }
            show(search.spaceOf(chosen).typed(), chosen);
            if (task == null && !output.json()) {
                JobListing.failuresOf(chosen, search).forEach(line -> err().println("(" + line + ")"));
            }
        }
        return ExitCode.DONE.number();
    }

    private void show(TypedSpace at, JobSummary chosen) throws InterruptedException {
        var lines = new JobLogPrinter(out(), output.json(), chosen.name(), task);
        List<Query<? extends Entry>> queries = List.of(
                Query.of(LogEntry.class).where("job").is(chosen.job()),
                Query.of(StatusEntry.class)
                        .where("job")
                        .is(chosen.job())
                        .where("over")
                        .is(true));
        BlockingQueue<Entry> incoming = new LinkedBlockingQueue<>();
        if (!follow) {
            printAll(at, queries, lines);
            return;
        }
        var listener = new TypedSpace.Listener<Entry>() {
            @Override
            public void found(Entry entry) {
                incoming.add(entry);
            }

            @Override
            public void missed(long entries) {} // the numbers of the next lines show the gap
        };
        try (TypedSpace.Watch watch = at.watch(queries, listener)) {
            boolean over = printAll(at, queries, lines);
            boolean wasAlive = true;
            while (!over && !out().checkError()) {
                Entry next = incoming.poll(POLL_SECONDS, TimeUnit.SECONDS);
                if (next instanceof LogEntry log) {
                    print(log, lines);
                } else if (next == null) {
                    boolean isStillAlive = isAlive(at, chosen.job());
                    if (!isStillAlive && !wasAlive) { // check twice: the final status may be in transit
                        throw new CommandFailedException(
                                ExitCode.FAILED,
                                "the program that submitted the job has disappeared without finishing it;"
                                        + " the job cannot be resumed, so run the program again");
                    }
                    wasAlive = isStillAlive;
                }
                over = next instanceof StatusEntry;
            }
        }
    }

    /** Prints the available output and returns whether the job has finished. */
    private boolean printAll(TypedSpace at, List<Query<? extends Entry>> queries, JobLogPrinter lines) {
        List<Entry> there;
        try (Stream<Entry> contents = at.contents(queries)) {
            there = contents.toList();
        }
        there.stream()
                .filter(LogEntry.class::isInstance)
                .map(LogEntry.class::cast)
                .sorted(Comparator.comparingLong(log -> log.first == null ? 0 : log.first))
                .forEach(log -> print(log, lines));
        return there.stream().anyMatch(StatusEntry.class::isInstance);
    }

    private void print(LogEntry log, JobLogPrinter lines) {
        long missing = lines.print(log);
        if (missing > 0) {
            err().println("(" + QuantityFormat.count(missing, "earlier line is", "earlier lines are")
                    + " no longer available)");
        }
    }

    private static boolean isAlive(TypedSpace at, UUID job) throws InterruptedException {
        return at.readIfExists(Query.of(JobEntry.class).where("job").is(job), Duration.ZERO)
                .isPresent();
    }
}
