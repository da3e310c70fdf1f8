package org.gridspace.cli.command.job;

import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.timeline.StackRequest;
import org.gridspace.cli.command.JobSearch;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import picocli.CommandLine.Command;

/** Implements {@code gridspace stack JOB}, which prints where the running tasks of a job are. */
@Command(
        name = "stack",
        header = "Print where the running tasks of a job are.",
        description =
                "Print the stacks of the job's running tasks, and of the threads that they have started. A task answers once it has run for a second.")
public final class StackCommand extends OneJobCommand {
    @Override
    public Integer call() throws Exception {
        int printed;
        try (JobSearch search = network.jobs(space, JobAdvisor.NONE, this)) {
            JobSummary chosen = search.choose(job);
            if (!chosen.isOpen()) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "job " + chosen.name() + " has finished; for its output, use `gridspace logs`");
            }
            printed = StackRequest.ofAll()
                    .send(
                            search.spaceOf(chosen).typed(),
                            chosen.job(),
                            chosen.running(),
                            stack -> print(chosen.name(), stack));
        }
        if (printed == 0) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "no task has answered: none has been running for a second, or the job's program does not collect their output; try again when `gridspace jobs` shows running tasks");
        }
        return ExitCode.DONE.number();
    }

    private void print(String name, StackRequest.Stack stack) {
        if (output.json()) {
            Json.print(out(), Json.object("task", stack.task(), "worker", stack.worker(), "lines", stack.lines()));
        } else {
            out().println("[" + name + " " + stack.task() + " @" + stack.worker() + "]");
            stack.lines().forEach(out()::println);
        }
        out().flush();
    }
}
