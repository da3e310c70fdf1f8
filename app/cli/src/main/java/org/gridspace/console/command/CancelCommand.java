package org.gridspace.console.command;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.RemoteSpace;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.viewer.sight.JobLine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gridspace cancel}: ends a job. */
@Command(
        name = "cancel",
        mixinStandardHelpOptions = true,
        header = "Ends a job.",
        description = {
            "Ends JOB, wherever its program runs, and also if that is gone: tasks that wait are withdrawn, workers stop those that they run, and the program's futures end as cancelled.",
            "A program that `gridspace run --detach` has started here ends altogether."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class CancelCommand extends GridCommand {
    private static final long EXIT_MILLIS = 10_000;

    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(index = "0", paramLabel = "JOB", description = "The job's name, or the beginning of its identity.")
    private String job;

    @Option(names = "--space", paramLabel = "NAME", description = "Look for the job in this space only.")
    private @Nullable String space;

    @Option(
            names = "--timeout",
            paramLabel = "MS",
            converter = Milliseconds.class,
            defaultValue = "5000",
            description =
                    "How long the program may take to end the job itself, in milliseconds. Default: ${DEFAULT-VALUE}.")
    private long timeoutMillis;

    @Override
    public Integer call() throws Exception {
        if (timeoutMillis < 0) {
            throw Misuse.of("--timeout " + timeoutMillis + ": milliseconds, 0 or more");
        }
        Optional<BackgroundRuns.Run> run =
                space == null ? BackgroundRuns.ofThisUser().named(job) : Optional.empty();
        if (run.isPresent()) {
            Optional<ProcessHandle> process = run.get().alive();
            if (process.isPresent()) {
                end(run.get(), process.get());
            }
            tell(run.get().id(), run.get().shortId(), run.get().name(), process.isPresent());
            return ExitCode.DONE.number();
        }
        try (GridLookup grid = network.lookup(err())) {
            GridJobs jobs = GridJobs.in(grid, space);
            JobLine chosen = jobs.named(job);
            end(chosen, grid);
            tell(chosen.job(), jobs.shortId(chosen), chosen.name(), chosen.isOpen());
        }
        return ExitCode.DONE.number();
    }

    private void end(JobLine chosen, GridLookup grid) throws InterruptedException {
        if (chosen.isOpen()) {
            var at = new RemoteSpace(grid.awaitSpace(chosen.space()).address());
            var ending = new JobEnding(at.typed(), chosen.job());
            if (!ending.isEndedByItsProgram(Duration.ofMillis(timeoutMillis))) {
                ending.end();
            }
        }
    }

    /** Its job in this grid ends first, if it has one, as workers would go on with that for a while. Then most programs end by themselves. */
    private void end(BackgroundRuns.Run run, ProcessHandle process) throws Exception {
        try (GridLookup grid = network.lookup(err())) {
            for (JobLine its : GridJobs.in(grid, null).all()) {
                if (its.job().equals(run.id())) {
                    end(its, grid);
                    isGone(process, timeoutMillis);
                }
            }
        } catch (GridUnavailable e) {
            // the program has a grid of its own, or none
        }
        process.destroy();
        if (!isGone(process, EXIT_MILLIS)) {
            process.destroyForcibly();
        }
    }

    private static boolean isGone(ProcessHandle process, long millis) throws InterruptedException {
        try {
            process.onExit().get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return !process.isAlive();
        }
    }

    private void tell(UUID id, String shortId, String name, boolean wasOpen) {
        if (output.json()) {
            Json.print(out(), Json.object("job", id, "name", name, "wasOpen", wasOpen));
        } else {
            out().println(shortId + " " + name + (wasOpen ? " is cancelled" : " was over already"));
            out().flush();
        }
    }
}
