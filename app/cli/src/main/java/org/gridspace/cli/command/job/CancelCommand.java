package org.gridspace.cli.command.job;

import java.rmi.RemoteException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.job.JobCanceller;
import org.gridspace.admin.job.JobInspector;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.cli.command.JobListing;
import org.gridspace.cli.command.JobSearch;
import org.gridspace.cli.command.LocalGridLookup;
import org.gridspace.cli.command.MillisecondsConverter;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.vocabulary.Timeout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code gridspace cancel}, which cancels a job or stops a background program. */
@Command(
        name = "cancel",
        header = "Cancel a job.",
        description = {
            "Cancel JOB from any machine, even if the program that submitted it is no"
                    + " longer running. Queued tasks are removed, workers stop the running"
                    + " tasks, and the program's futures complete as cancelled.",
            "If JOB is a program that was started on this machine with `gridspace"
                    + " run --detach`, its process is stopped as well."
        })
public final class CancelCommand extends OneJobCommand {
    /** The time that a program gets to exit, beyond the grace period of its consumers. */
    private static final long EXIT_MILLIS = 5_000;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = MillisecondsConverter.class,
            defaultValue = "5s",
            description = "Duration to wait for the program to cancel the job itself before"
                    + " this command does so, such as 500ms or 90s. Default: ${DEFAULT-VALUE}.")
    private long timeoutMillis;

    @Override
    public Integer call() throws Exception {
        if (timeoutMillis < 0) {
            throw UsageErrors.of("--timeout " + timeoutMillis + ": must not be negative");
        }
        Optional<BackgroundRunRegistry.Run> run =
                space == null ? BackgroundRunRegistry.ofThisUser().named(job) : Optional.empty();
        if (run.isPresent()) {
            Optional<ProcessHandle> process = run.get().alive();
            if (process.isPresent()) {
                end(run.get(), process.get());
            }
            printResult(run.get().id(), run.get().shortId(), run.get().name(), process.isPresent());
            return ExitCode.DONE.number();
        }
        try (JobSearch search = network.jobs(space, JobAdvisor.NONE, this)) {
            JobListing jobs = search.listing();
            JobSummary chosen = search.choose(job);
            Optional<LocalGridLookup> local = search.localGridOf(chosen);
            if (!chosen.isOpen() || local.isPresent() && chosen.name().equals(JobInspector.shown(job))) {
                jobs.requireComplete(); // a running job may have the same name
            }
            end(chosen, search);
            printResult(chosen.job(), jobs.shortId(chosen), chosen.name(), chosen.isOpen());
        }
        return ExitCode.DONE.number();
    }

    private void end(JobSummary chosen, JobSearch search) throws InterruptedException, RemoteException {
        if (chosen.isOpen()) {
            JobCanceller.cancel(search.spaceOf(chosen).typed(), chosen, Duration.ofMillis(timeoutMillis));
        }
    }

    /**
     * Stops a background program. Its job, if any, is cancelled first, because workers would otherwise
     * keep running the tasks for a while. Most programs then exit by themselves.
     */
    private void end(BackgroundRunRegistry.Run run, ProcessHandle process) throws Exception {
        try (JobSearch search = network.jobs(null, JobAdvisor.NONE, this)) {
            for (JobSummary listed : search.listing().all()) {
                if (listed.job().equals(run.id())) {
                    end(listed, search);
                    awaitExit(process, timeoutMillis);
                }
            }
        } catch (GridUnavailable e) {
            // The program uses a grid that cannot be reached, or none.
        }
        process.destroy();
        if (!awaitExit(process, Timeout.CONSUMER_GRACE.millis() + EXIT_MILLIS)) {
            process.destroyForcibly();
        }
    }

    private static boolean awaitExit(ProcessHandle process, long millis) throws InterruptedException {
        try {
            process.onExit().get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return !process.isAlive();
        }
    }

    private void printResult(UUID id, String shortId, String name, boolean wasOpen) {
        if (output.json()) {
            Json.print(out(), Json.object("job", id, "name", name, "wasOpen", wasOpen));
        } else {
            out().println(shortId + " " + name + (wasOpen ? " was cancelled" : " had already finished"));
            out().flush();
        }
    }
}
