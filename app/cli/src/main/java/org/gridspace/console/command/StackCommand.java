package org.gridspace.console.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.console.outcome.CommandFailedException;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.LogEntry;
import org.gridspace.viewer.model.JobAdvisor;
import org.gridspace.viewer.model.JobSummary;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code gridspace stack JOB}. Workers add the stacks to the output of their tasks, from where the job's
 * program copies them into the job's log.
 */
@Command(
        name = "stack",
        mixinStandardHelpOptions = true,
        header = "Print where the running tasks of a job are.",
        description =
                "Print the stacks of the job's running tasks, and of the threads that they have started. A task answers once it has run for a second.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class StackCommand extends BaseCommand {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(8);

    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "JOB", description = "Name of the job, or a prefix of its ID.")
    private String job;

    @Option(
            names = "--space",
            paramLabel = "NAME",
            description = "Name of the space in which to look for the job. Default: all spaces.")
    private @Nullable String space;

    /** The lines of the stacks that have not ended yet, by the task's number and worker. */
    private final Map<String, List<String>> unfinished = new HashMap<>();

    private long nextLine;
    private int printed;

    @Override
    public Integer call() throws Exception {
        try (JobSearch search = network.jobs(space, JobAdvisor.NONE, this)) {
            JobSummary chosen = search.listing().named(job);
            if (!chosen.isOpen()) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "job " + chosen.name() + " has finished; for its output, use `gridspace logs`");
            }
            show(search.spaceOf(chosen).typed(), chosen);
        }
        if (printed == 0) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "no task has answered: none has been running for a second, or the job's program does not collect their output; try again when `gridspace jobs` shows running tasks");
        }
        return ExitCode.DONE.number();
    }

    private void show(TypedSpace at, JobSummary chosen) throws InterruptedException {
        int request = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
        BlockingQueue<Entry> incoming = new LinkedBlockingQueue<>();
        try (TypedSpace.Watch watch =
                at.watch(List.of(Query.of(LogEntry.class).where("job").is(chosen.job())), incoming::add)) {
            at.write(
                    ControlEntry.showStacks(chosen.job(), request),
                    Duration.ofMillis(ControlEntry.STACKS_LEASE_MILLIS));
            long deadline = System.nanoTime() + TIMEOUT_NANOS;
            while (printed < Math.max(1, chosen.running())
                    && incoming.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS) instanceof LogEntry log) {
                read(log, chosen.name(), request);
            }
        }
    }

    /** An entry may repeat the lines of the one before it. */
    private void read(LogEntry log, String name, int request) {
        long number = log.first == null ? nextLine : log.first;
        String mark = " " + ControlEntry.STACK_LINE + request + " ";
        for (String line : String.valueOf(log.text).lines().toList()) {
            int at = number++ < nextLine ? -1 : line.indexOf(mark);
            if (at > 0) {
                add(
                        name,
                        DeathCertificate.cleaned(line.substring(0, at), at),
                        DeathCertificate.cleaned(line.substring(at + mark.length()), line.length()));
            }
        }
        nextLine = Math.max(nextLine, number);
    }

    private void add(String name, String source, String text) {
        List<String> lines = unfinished.computeIfAbsent(source, first -> new ArrayList<>());
        String[] parts = source.split(" ", 2);
        if (!text.isEmpty()) {
            lines.add(text);
        } else if (parts.length == 2 && parts[0].matches("\\d{1,9}")) {
            if (output.json()) {
                Json.print(out(), Json.object("task", Integer.valueOf(parts[0]), "worker", parts[1], "lines", lines));
            } else {
                out().println("[" + name + " " + parts[0] + " @" + parts[1] + "]");
                lines.forEach(out()::println);
            }
            out().flush();
            unfinished.remove(source);
            printed++;
        }
    }
}
