package org.gridspace.console.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.processes.Campaign;
import org.gridspace.verify.processes.FaultKind;
import org.gridspace.verify.processes.Plan;
import org.gridspace.verify.processes.Release;
import org.gridspace.verify.processes.RoundReport;
import org.gridspace.verify.report.HistoryPage;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code gridspace verify processes}: the checker against real processes. */
@Command(
        name = "processes",
        mixinStandardHelpOptions = true,
        header = "Does the same with real processes and the real log.",
        description = {
            "Starts a tracker, three hosts that keep one space, and clients that use it, each a process. In each round "
                    + "something happens to a host while the clients work; then everybody has to be served again, and what the "
                    + "clients saw is judged as in gridspace verify. As root, with iproute2, each host has a network of its own."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class VerifyProcessesCommand extends GridCommand implements WithFooter {
    private static final int HALF = 50;

    @Option(names = "--seed", paramLabel = "N", description = "Chooses work and faults. Default: the time.")
    private @Nullable Long seed;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "10",
            description = "How many faults, one after the other. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--faults",
            paramLabel = "KIND",
            split = ",",
            defaultValue = "kill",
            description = {
                "Which, separated by commas: kill (kill -9 of the leader, and a restart), kill_all (of all hosts), "
                        + "stop (SIGSTOP of the leader for 10 s), "
                        + "cut_leader and cut_follower (from everybody or from the other hosts), full_disk and slow_disk (of the leader), "
                        + "old_copy (of a host's directory, started beside it and put in its place), "
                        + "clients (one is stopped with a lock, one killed with an entry that was taken for it). Default: ${DEFAULT-VALUE}."
            })
    private Set<FaultKind> faults;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "8",
            description = "How many client processes, 2 to 64. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--upgrade-from",
            paramLabel = "DIR",
            description = {
                "An unpacked archive of the release before, with which the hosts and half of the clients begin. In the first round "
                        + "the hosts are upgraded, one by one, while workers and masters of both releases are at work, too."
            })
    private @Nullable Path before;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Where the logs and the history go if something is wrong. Default: gridspace-verify-SEED.")
    private @Nullable Path folder;

    @Override
    public Integer call() throws IOException, InterruptedException {
        long chosen = seed == null ? System.currentTimeMillis() : seed;
        Path to = folder == null ? Path.of("gridspace-verify-" + chosen) : folder;
        Release release = OwnRelease.get();
        Release first = before == null ? release : before(before);
        Plan plan = Misuse.told(() -> new Plan(chosen, rounds, faults, clients, release, first, to));
        out().println("seed " + chosen);
        try (Campaign campaign = Campaign.start(plan, err()::println)) {
            List<RoundReport> reports = campaign.run(this::tell);
            RoundReport last = reports.get(reports.size() - 1);
            summarize(reports);
            if (last.isRight()) {
                out().println("Nothing is wrong.");
                return ExitCode.DONE.number();
            }
            explain(last, to);
            return ExitCode.FAILED.number();
        }
    }

    private static Release before(Path dist) {
        if (!Files.isDirectory(dist.resolve("lib"))) {
            throw Misuse.of("--upgrade-from " + dist + ": there's no lib in it");
        }
        return Release.in(dist.toAbsolutePath());
    }

    private void tell(RoundReport report) {
        out().printf(
                        "round %d: %s; first answer after %d ms, everybody after %d ms; %d operations%s%n",
                        report.number(),
                        report.fault(),
                        report.shortestGapMillis(),
                        report.longestGapMillis(),
                        report.history().operations().size(),
                        report.undecided() == 0 ? "" : "; " + report.undecided() + " parts too tangled to be decided");
    }

    private void summarize(List<RoundReport> reports) {
        out().println("gap in service, p50 and longest, in ms:");
        out().println("  nobody was served: " + spread(reports.stream().map(RoundReport::shortestGapMillis)));
        out().println("  a client wasn't:   "
                + spread(reports.stream().map(RoundReport::gapsMillis).flatMap(Collection::stream)));
    }

    private static String spread(Stream<Long> gaps) {
        long[] sorted = gaps.mapToLong(Long::longValue).sorted().toArray();
        return sorted.length == 0
                ? "none"
                : sorted[(sorted.length - 1) * HALF / 100] + " and " + sorted[sorted.length - 1];
    }

    private void explain(RoundReport report, Path to) throws IOException {
        for (Violation violation : report.violations()) {
            out().println(violation.kind().title() + " is broken: " + violation.explanation());
        }
        Files.createDirectories(to);
        Path page = to.resolve("history.html");
        Files.writeString(
                page,
                HistoryPage.of("round " + report.number(), again(), report.history(), report.violations()),
                StandardCharsets.UTF_8);
        out().println("  history and logs: " + to.toAbsolutePath());
    }

    private String again() {
        return "gridspace verify processes --rounds " + rounds + " --clients " + clients + " --faults "
                + faults.stream()
                        .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(","));
    }

    @Override
    public String[] footer() {
        return new String[] {"  gridspace verify processes --rounds 100"};
    }

    @Override
    public String footerHeading() {
        return "%nExample:%n";
    }
}
