package org.gridspace.console.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.verify.SeedReport;
import org.gridspace.verify.Verification;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.report.HistoryPage;
import org.gridspace.verify.simulation.Settings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code gridspace verify}: looks for a history in which the space breaks a promise. */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        header = "Looks for faults of the space in simulated histories.",
        subcommands = {VerifyProcessesCommand.class, VerifyOutagesCommand.class},
        description = {
            "Runs the space's engine and service and its clients' sessions and proxies in this process, on a "
                    + "simulated command log, network and clock that a seed drives: broken and stalled connections, dying "
                    + "and stopped clients, deposed leaders that don't know it, commands of unknown fate, killed replicas, "
                    + "clocks that jump. Judges what the clients saw: every entry is taken once and none is lost, no lock is "
                    + "held twice, there is an order of the operations that explains all answers, and programs that share "
                    + "objects see them as threads do: as they were after one change, with all that was done in a monitor "
                    + "before they entered it. The same seed gives the same history.",
            "Without --seed and --seeds: fresh seeds for a minute.",
            "Ends with 0 if nothing is wrong, with 1 if something is; then it prints the seed, what is wrong "
                    + "and the command that shows it again, and writes the history as a page."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class VerifyCommand extends GridCommand implements WithFooter {
    private static final Pattern RANGE = Pattern.compile("(-?\\d{1,18})\\.\\.(-?\\d{1,18})");
    private static final long USUAL_MINUTES = 1;

    @Option(names = "--seed", paramLabel = "N", description = "This seed only.")
    private @Nullable Long seed;

    @Option(names = "--seeds", paramLabel = "FROM..TO", description = "These seeds, both ends included.")
    private @Nullable String seeds;

    @Option(names = "--minutes", paramLabel = "M", description = "Fresh seeds for so long. Default: 1.")
    private @Nullable Double minutes;

    @Option(
            names = "--steps",
            paramLabel = "N",
            defaultValue = "200",
            description = "How many operations a history has. Default: ${DEFAULT-VALUE}.")
    private int steps;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "4",
            description = "How many clients there are at a time, at most 64. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "3",
            description = "How many replicas the space has, at most 9. Default: ${DEFAULT-VALUE}.")
    private int replicas;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Where the page goes: of the last seed, or of the first that fails. Default: only of one that"
                    + " fails, as gridspace-verify-SEED.html in the current folder.")
    private @Nullable Path html;

    private @Nullable SeedReport last;
    private long fresh;
    private long histories;
    private long operations;
    private long undecided;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var verification = new Verification(settings());
        long started = System.nanoTime();
        verification.run(firstSeed(), next -> isWanted(next, started), this::count);
        double seconds = (System.nanoTime() - started) / 1e9;
        out().printf(
                        Locale.ROOT,
                        "%d seeds from %d, %d operations, %.1f seeds/s%s%n",
                        histories,
                        firstSeed(),
                        operations,
                        histories / Math.max(seconds, 1e-3),
                        undecided == 0 ? "" : ", " + undecided + " parts too tangled to be decided");
        if (last == null || last.isRight()) {
            out().println("Nothing is wrong.");
            if (last != null && html != null) {
                writePage(html, last);
            }
            return ExitCode.DONE.number();
        }
        tell(verification.shortened(last));
        return ExitCode.FAILED.number();
    }

    /** Whether there may be another one. */
    private boolean count(SeedReport report) {
        last = report;
        histories++;
        operations += report.history().operations().size();
        undecided += report.undecided();
        return report.isRight();
    }

    private Settings settings() {
        if (seed != null && (seeds != null || minutes != null) || seeds != null && minutes != null) {
            throw Misuse.of("only one of --seed, --seeds and --minutes");
        }
        if (minutes != null && !(minutes > 0)) {
            throw Misuse.of("--minutes " + minutes + ": more than 0");
        }
        try {
            return new Settings(steps, clients, replicas);
        } catch (IllegalArgumentException e) {
            throw Misuse.of(String.valueOf(e.getMessage()));
        }
    }

    private long firstSeed() {
        if (seed != null) {
            return seed;
        } else if (seeds != null) {
            return Long.parseLong(range(seeds).group(1));
        }
        if (fresh == 0) {
            fresh = System.currentTimeMillis();
        }
        return fresh;
    }

    private boolean isWanted(long next, long startedNanos) {
        if (seed != null) {
            return next == seed;
        } else if (seeds != null) {
            return next <= Long.parseLong(range(seeds).group(2));
        }
        double patience = minutes == null ? USUAL_MINUTES : minutes;
        return System.nanoTime() - startedNanos < patience * TimeUnit.MINUTES.toNanos(1);
    }

    private static Matcher range(String text) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches() || Long.parseLong(range.group(1)) > Long.parseLong(range.group(2))) {
            throw Misuse.of("--seeds " + text + ": two numbers as in 1..1000");
        }
        return range;
    }

    private void tell(SeedReport report) throws IOException {
        Violation first = report.violations().get(0);
        out().printf("Seed %d: %s is broken.%n", report.seed(), first.kind().title());
        out().println("  " + first.explanation());
        if (report.violations().size() > 1) {
            out().printf("  and %d more%n", report.violations().size() - 1);
        }
        out().println("  again: " + report.command());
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
        return new String[] {"  gridspace verify --minutes 10", "  gridspace verify --seed 4711 --html history.html"};
    }

    @Override
    public String footerHeading() {
        return "%nExamples:%n";
    }
}
