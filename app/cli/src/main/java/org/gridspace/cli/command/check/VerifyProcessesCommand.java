package org.gridspace.cli.command.check;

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
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.HelpFooterProvider;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.processes.FaultCampaign;
import org.gridspace.verify.processes.FaultCampaignPlan;
import org.gridspace.verify.processes.FaultKind;
import org.gridspace.verify.processes.ProductRelease;
import org.gridspace.verify.processes.RoundReport;
import org.gridspace.verify.report.HistoryPage;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code gridspace verify processes}, which injects faults into real processes and checks the recorded
 * operations for violations of the space's guarantees.
 */
@Command(
        name = "processes",
        header = "Check the space's guarantees with real processes and faults.",
        description = {
            "Start a tracker, three hosts that replicate one space, and several clients, each"
                    + " in its own process. Each round injects a fault while the clients are working."
                    + " All clients must then be served again, and their history is checked as in"
                    + " `gridspace verify`. When the command runs as root and iproute2 is"
                    + " installed, each host gets its own network namespace."
        })
public final class VerifyProcessesCommand extends BaseCommand implements HelpFooterProvider {
    private static final int MEDIAN_PERCENTILE = 50;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed that selects the workload and the faults. Default: the current time.")
    private @Nullable Long seed;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of rounds, with one fault each. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--faults",
            paramLabel = "KIND",
            split = ",",
            defaultValue = "kill",
            description = {
                "Faults to inject, separated by commas: kill (kill -9 and restart the leader),"
                        + " kill_all (kill and restart all hosts), kill_followers (kill and restart the"
                        + " followers in turn), stop (suspend the leader for 10 s with"
                        + " SIGSTOP), cut_leader and cut_follower (disconnect a host from all processes or"
                        + " from the other hosts), full_disk and slow_disk (fill or slow down the leader's"
                        + " disk), old_copy (start an old copy of a host's directory next to the host,"
                        + " then in its place), clients (suspend one client that owns a lock, and"
                        + " kill one during a take). Default: ${DEFAULT-VALUE}."
            })
    private Set<FaultKind> faults;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "8",
            description = "Number of client processes, 2 to 64. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--upgrade-from",
            paramLabel = "DIR",
            description = {
                "Directory with the unpacked previous release, on which the hosts and half of the"
                        + " clients start. The first round upgrades the hosts one by one. Default: no upgrade."
            })
    private @Nullable Path previousRelease;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Directory for the logs and the history if a check fails. Default: gridspace-verify-SEED.")
    private @Nullable Path folder;

    @Override
    public Integer call() throws IOException, InterruptedException {
        long chosen = seed == null ? System.currentTimeMillis() : seed;
        Path to = folder == null ? Path.of("gridspace-verify-" + chosen) : folder;
        ProductRelease release = CurrentRelease.get();
        ProductRelease first = previousRelease == null ? release : previousRelease(previousRelease);
        FaultCampaignPlan plan =
                UsageErrors.validate(() -> new FaultCampaignPlan(chosen, rounds, faults, clients, release, first, to));
        out().println("seed " + chosen);
        try (FaultCampaign campaign = FaultCampaign.start(plan, err()::println)) {
            List<RoundReport> reports = campaign.run(this::printRound);
            RoundReport last = reports.get(reports.size() - 1);
            summarize(reports);
            if (last.passed()) {
                out().println("No violations found.");
                return ExitCode.DONE.number();
            }
            explain(last, to);
            return ExitCode.FAILED.number();
        }
    }

    private static ProductRelease previousRelease(Path dist) {
        if (!Files.isDirectory(dist.resolve("lib"))) {
            throw UsageErrors.of("--upgrade-from " + dist + ": not an unpacked release; it has no lib directory");
        }
        return ProductRelease.in(dist.toAbsolutePath());
    }

    private void printRound(RoundReport report) {
        out().printf(
                        "round %d: %s; first client served after %d ms, all"
                                + " clients after %d ms; longest wait %d ms; %d operations%s%n",
                        report.number(),
                        report.fault(),
                        report.shortestGapMillis(),
                        report.longestGapMillis(),
                        report.longestWaitMillis(),
                        report.history().operations().size(),
                        report.undecided() == 0
                                ? ""
                                : "; " + report.undecided() + " groups of operations were too complex to check");
    }

    private void summarize(List<RoundReport> reports) {
        out().println("service interruption in ms, median and maximum:");
        out().println("  for all clients: " + spread(reports.stream().map(RoundReport::shortestGapMillis)));
        out().println("  per client:      "
                + spread(reports.stream().map(RoundReport::gapsMillis).flatMap(Collection::stream)));
    }

    private static String spread(Stream<Long> gaps) {
        long[] sorted = gaps.mapToLong(Long::longValue).sorted().toArray();
        return sorted.length == 0
                ? "none"
                : sorted[(sorted.length - 1) * MEDIAN_PERCENTILE / 100] + " and " + sorted[sorted.length - 1];
    }

    private void explain(RoundReport report, Path to) throws IOException {
        for (Violation violation : report.violations()) {
            out().println("The check '" + violation.kind().title() + "' failed: " + violation.explanation());
        }
        Files.createDirectories(to);
        Path page = to.resolve("history.html");
        Files.writeString(
                page,
                HistoryPage.of("round " + report.number(), reproduceCommand(), report.history(), report.violations()),
                StandardCharsets.UTF_8);
        out().println("  history and logs: " + to.toAbsolutePath());
    }

    private String reproduceCommand() {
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
