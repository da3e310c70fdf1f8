package org.gridspace.console.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.verify.processes.OutagePlan;
import org.gridspace.verify.processes.OutageReport;
import org.gridspace.verify.processes.Outages;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code gridspace verify outages}: whether what was taken stays taken. */
@Command(
        name = "outages",
        mixinStandardHelpOptions = true,
        header = "Looks whether what was taken stays taken while hosts are away.",
        description = {
            "Kills hosts 0 to 20 ms after a client was given an entry, starts them again after up to four leases of the client's session, "
                    + "and looks for two more: what the client has mustn't be there again, and everything else has to be, once. Some spaces have one host "
                    + "and some three, which are killed together; a client has one thread or twenty. Some clients are killed, too, before they could confirm "
                    + "what they had taken: that has to be back."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class VerifyOutagesCommand extends GridCommand implements WithFooter {
    @Option(names = "--seed", paramLabel = "N", description = "Chooses the outages. Default: the time.")
    private @Nullable Long seed;

    @Option(
            names = "--variations",
            paramLabel = "N",
            defaultValue = "300",
            description = "How many spaces have an outage. Default: ${DEFAULT-VALUE}.")
    private int variations;

    @Option(
            names = "--lease",
            paramLabel = "SECONDS",
            defaultValue = "3",
            description = "The lease of clients' sessions; programs have 30. Default: ${DEFAULT-VALUE}.")
    private int leaseSeconds;

    @Option(
            names = "--together",
            paramLabel = "N",
            defaultValue = "9",
            description = "At how many sites at a time; every third has three hosts. Default: ${DEFAULT-VALUE}.")
    private int together;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Where the logs go if something is wrong. Default: gridspace-verify-SEED.")
    private @Nullable Path folder;

    private final List<OutageReport> reports = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        logErrorsOnly(); // sessions are lost all the time
        long chosen = seed == null ? System.currentTimeMillis() : seed;
        Path to = folder == null ? Path.of("gridspace-verify-" + chosen) : folder;
        long leaseMillis = TimeUnit.SECONDS.toMillis(leaseSeconds);
        OutagePlan plan = Misuse.told(
                () -> new OutagePlan(chosen, variations, leaseMillis, together, OwnRelease.get(), to.toAbsolutePath()));
        out().println("seed " + chosen);
        try (Outages outages = Outages.prepare(plan)) {
            outages.run(this::tell);
        }
        out().printf(
                        "%d outages of %d spaces: clients that lived on had taken %d entries, %d could be taken afterwards.%n",
                        reports.size(),
                        reports.stream().mapToInt(OutageReport::spaces).sum(),
                        reports.stream().mapToLong(OutageReport::kept).sum(),
                        reports.stream().mapToLong(OutageReport::left).sum());
        if (reports.stream().allMatch(report -> report.wrongs().isEmpty())) {
            out().println("Nothing is wrong.");
            return ExitCode.DONE.number();
        }
        out().println("  logs: " + plan.folder());
        return ExitCode.FAILED.number();
    }

    private synchronized void tell(OutageReport report) {
        reports.add(report);
        out().println(report.outage() + (report.wrongs().isEmpty() ? "" : ": WRONG"));
        report.wrongs().forEach(wrong -> out().println("  " + wrong));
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
