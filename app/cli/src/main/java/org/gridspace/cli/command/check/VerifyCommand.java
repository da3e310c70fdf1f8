package org.gridspace.cli.command.check;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.HelpFooterProvider;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.verify.SeedReport;
import org.gridspace.verify.SimulationVerifier;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.report.HistoryPage;
import org.gridspace.verify.simulation.SimulationSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code gridspace verify}, which simulates a space and its clients, and checks the recorded operations for
 * violations of the space's guarantees.
 */
@Command(
        name = "verify",
        header = "Check the space's guarantees under simulated faults.",
        subcommands = {VerifyProcessesCommand.class, VerifyOutagesCommand.class, VerifySoakCommand.class},
        description = {
            "Run the space's engine and service and the client library in this process, on a"
                    + " simulated command log, network and clock that are driven by a random seed. The"
                    + " simulated faults include broken and stalled connections, crashed and paused clients,"
                    + " deposed leaders that still believe they lead, commands with unknown outcomes, killed"
                    + " replicas and clock jumps. The command then checks what the clients observed: every"
                    + " entry is taken once and none is lost, no lock has two owners, claimed entries keep their"
                    + " attempts and due times and end with one result or as dead entries, conditions, groups and limits hold,"
                    + " the operations are"
                    + " linearizable, and programs see shared objects as threads would, in a"
                    + " consistent state that includes all changes made in a monitor before they"
                    + " entered it. The same seed always produces the same history.",
            "Without --seed or --seeds, the command tries new seeds for one minute.",
            "The exit code is 0 if no violation is found. Otherwise, the command prints"
                    + " the seed, the violation and the command that reproduces it, writes"
                    + " the history as an HTML page, and exits with code 1."
        })
public final class VerifyCommand extends BaseCommand implements HelpFooterProvider {
    private static final Pattern RANGE = Pattern.compile("(-?\\d{1,18})\\.\\.(-?\\d{1,18})");
    private static final long DEFAULT_MINUTES = 1;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Single seed to run. Default: new seeds, starting from the current time.")
    private @Nullable Long seed;

    @Option(
            names = "--seeds",
            paramLabel = "FROM..TO",
            description = "Inclusive range of seeds to run, such as 1..1000. Default:"
                    + " new seeds, starting from the current time.")
    private @Nullable String seeds;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description = "Number of minutes for which to try new seeds. Default: 1.")
    private @Nullable Double minutes;

    @Option(
            names = "--steps",
            paramLabel = "N",
            defaultValue = "200",
            description = "Number of operations in each history. Default: ${DEFAULT-VALUE}.")
    private int steps;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "4",
            description = "Number of concurrent clients, at most 64. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of replicas of the space, at most 9. Default: ${DEFAULT-VALUE}.")
    private int replicas;

    @Option(
            names = "--consumers",
            description = "Simulate programs that run consumers and schedules, and also check that they finish"
                    + " their entries once the faults have ended. --steps is then the largest number of entries.")
    private boolean consumers;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "HTML file for the history of the first failing seed, or of the last"
                    + " seed if none fails. Default: gridspace-verify-SEED.html in the"
                    + " current directory, written only if a seed fails.")
    private @Nullable Path html;

    private @Nullable SeedReport last;
    private long generatedFirstSeed;
    private long histories;
    private long operations;
    private long undecided;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var verifier = new SimulationVerifier(settings());
        long started = System.nanoTime();
        verifier.run(firstSeed(), next -> isWanted(next, started), this::count);
        double seconds = (System.nanoTime() - started) / 1e9;
        out().printf(
                        Locale.ROOT,
                        "%d seeds from %d, %d %s, %.1f seeds/s%s%n",
                        histories,
                        firstSeed(),
                        operations,
                        consumers ? "events" : "operations",
                        histories / Math.max(seconds, 1e-3),
                        undecided == 0 ? "" : ", " + undecided + " groups of operations were too complex to check");
        if (last == null || last.passed()) {
            out().println("No violations found.");
            if (last != null && html != null) {
                writePage(html, last);
            }
            return ExitCode.DONE.number();
        }
        printViolations(verifier.shrink(last));
        return ExitCode.FAILED.number();
    }

    /** Adds a report to the totals and returns whether to continue with the next seed. */
    private boolean count(SeedReport report) {
        last = report;
        histories++;
        operations += (consumers ? report.history().notes() : report.history().operations()).size();
        undecided += report.undecided();
        return report.passed();
    }

    private SimulationSettings settings() {
        if (seed != null && (seeds != null || minutes != null) || seeds != null && minutes != null) {
            throw UsageErrors.of("specify only one of --seed, --seeds and --minutes");
        }
        if (minutes != null && !(minutes > 0)) {
            throw UsageErrors.of("--minutes " + minutes + ": must be greater than 0");
        }
        try {
            return new SimulationSettings(steps, clients, replicas, consumers);
        } catch (IllegalArgumentException e) {
            throw UsageErrors.of(String.valueOf(e.getMessage()));
        }
    }

    private long firstSeed() {
        if (seed != null) {
            return seed;
        } else if (seeds != null) {
            return Long.parseLong(range(seeds).group(1));
        }
        if (generatedFirstSeed == 0) {
            generatedFirstSeed = System.currentTimeMillis();
        }
        return generatedFirstSeed;
    }

    private boolean isWanted(long next, long startedNanos) {
        if (seed != null) {
            return next == seed;
        } else if (seeds != null) {
            return next <= Long.parseLong(range(seeds).group(2));
        }
        double limitMinutes = minutes == null ? DEFAULT_MINUTES : minutes;
        return System.nanoTime() - startedNanos < limitMinutes * TimeUnit.MINUTES.toNanos(1);
    }

    private static Matcher range(String text) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches() || Long.parseLong(range.group(1)) > Long.parseLong(range.group(2))) {
            throw UsageErrors.of("--seeds " + text + ": must be an ascending range such as 1..1000");
        }
        return range;
    }

    private void printViolations(SeedReport report) throws IOException {
        Violation first = report.violations().get(0);
        out().printf(
                        "Seed %d: the check '%s' failed.%n",
                        report.seed(), first.kind().title());
        out().println("  " + first.explanation());
        if (report.violations().size() > 1) {
            out().printf("  and %d more%n", report.violations().size() - 1);
        }
        out().println("  reproduce with: " + report.command());
        writePage(html == null ? Path.of("gridspace-verify-" + report.seed() + ".html") : html, report);
    }

    private void writePage(Path file, SeedReport report) throws IOException {
        String title = "gridspace verify: seed " + report.seed();
        Files.writeString(
                file,
                HistoryPage.of(title, report.command(), report.history(), report.violations()),
                StandardCharsets.UTF_8);
        out().println("  history: " + file.toAbsolutePath());
    }

    @Override
    public String[] footer() {
        return new String[] {
            "  gridspace verify --minutes 10",
            "  gridspace verify --consumers --minutes 10",
            "  gridspace verify --seed 4711 --html history.html"
        };
    }

    @Override
    public String footerHeading() {
        return "%nExamples:%n";
    }
}
