package org.gridspace.cli.command.check;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.HelpFooterProvider;
import org.gridspace.cli.command.SecondsConverter;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.verify.processes.OutageCampaign;
import org.gridspace.verify.processes.OutagePlan;
import org.gridspace.verify.processes.OutageReport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code gridspace verify outages}, which checks that taken entries do not reappear after hosts are killed
 * and restarted.
 */
@Command(
        name = "outages",
        header = "Check that taken entries stay taken across host outages.",
        description = {
            "Kill the hosts of a space 0 to 20 ms after a client has taken an entry, restart them"
                    + " after up to four session lease periods, and observe the space for two more lease periods."
                    + " Entries that the client received must not reappear, and every other entry must be"
                    + " present exactly once. A space has one host, or three that are killed together;"
                    + " a client has one thread or twenty. Some clients are also killed before"
                    + " they can confirm a take; those entries must reappear."
        })
public final class VerifyOutagesCommand extends BaseCommand implements HelpFooterProvider {
    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed that selects the outages. Default: the current time.")
    private @Nullable Long seed;

    @Option(
            names = "--variations",
            paramLabel = "N",
            defaultValue = "300",
            description = "Number of spaces that undergo an outage. Default: ${DEFAULT-VALUE}.")
    private int variations;

    @Option(
            names = "--lease",
            paramLabel = "TIME",
            converter = SecondsConverter.class,
            defaultValue = "3",
            description = "Duration of the clients' session lease, such as 3s or 1m; a bare number means"
                    + " seconds. Real programs use 30s. Default: ${DEFAULT-VALUE}.")
    private Duration lease;

    @Option(
            names = "--together",
            paramLabel = "N",
            defaultValue = "9",
            description = "Number of host groups to test in parallel, 1 to 64. Every third"
                    + " group has three hosts. Default: ${DEFAULT-VALUE}.")
    private int together;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Directory for the logs if a check fails. Default: gridspace-verify-SEED.")
    private @Nullable Path folder;

    private final List<OutageReport> reports = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        logErrorsOnly(); // warnings about lost sessions are expected here
        long chosen = seed == null ? System.currentTimeMillis() : seed;
        Path to = folder == null ? Path.of("gridspace-verify-" + chosen) : folder;
        long leaseMillis = TimeUnit.MILLISECONDS.convert(lease);
        OutagePlan plan = UsageErrors.validate(() ->
                new OutagePlan(chosen, variations, leaseMillis, together, CurrentRelease.get(), to.toAbsolutePath()));
        out().println("seed " + chosen);
        try (OutageCampaign outages = OutageCampaign.prepare(plan)) {
            outages.run(this::printReport);
        }
        out().printf(
                        "%d outages of %d spaces: surviving clients had taken %d"
                                + " entries, and %d more could be taken afterwards.%n",
                        reports.size(),
                        reports.stream().mapToInt(OutageReport::spaces).sum(),
                        reports.stream().mapToLong(OutageReport::takenBefore).sum(),
                        reports.stream().mapToLong(OutageReport::takenAfter).sum());
        if (reports.stream().allMatch(report -> report.violations().isEmpty())) {
            out().println("No violations found.");
            return ExitCode.DONE.number();
        }
        out().println("  logs: " + plan.folder());
        return ExitCode.FAILED.number();
    }

    private synchronized void printReport(OutageReport report) {
        reports.add(report);
        out().println(report.outage() + (report.violations().isEmpty() ? "" : ": FAILED"));
        report.violations().forEach(wrong -> out().println("  " + wrong));
    }

    @Override
    public String[] footer() {
        return new String[] {"  gridspace verify outages --variations 20 --lease 30 --together 12"};
    }

    @Override
    public String footerHeading() {
        return "%nExample:%n";
    }
}
