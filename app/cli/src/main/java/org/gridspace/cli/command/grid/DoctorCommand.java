package org.gridspace.cli.command.grid;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.gridspace.admin.finding.Finding;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.MillisecondsConverter;
import org.gridspace.cli.command.NetworkOptions;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.command.service.NodeSettingsFile;
import org.gridspace.cli.doctor.GridChecks;
import org.gridspace.cli.doctor.MachineChecks;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.cli.output.Json;
import org.gridspace.common.Texts;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.policy.PolicyLocator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code gridspace doctor}, which checks this machine and its way to the grid. */
@Command(
        name = "doctor",
        header = "Check this machine and its way to the grid.",
        description = {
            "Check Java, the disks, the address, the node, the sandbox, the trackers, the clock, the ports in both"
                    + " directions, and whether a space is full, and print the remedy for each problem. To check incoming connections, a tracker or"
                    + " node on another machine connects back to this one. The command also works without a node or a"
                    + " grid. It exits with code 1 if it finds a problem; warnings do not change the exit code."
        })
public final class DoctorCommand extends BaseCommand {
    private static final long DEFAULT_TIMEOUT_MILLIS = 10_000;

    @Mixin
    private QueryOptions grid;

    @Mixin
    private OutputOptions output;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = MillisecondsConverter.class,
            description = "Duration to wait for each answer from another machine, such as 3s or 1m. Default: 10s.")
    private long timeoutMillis = DEFAULT_TIMEOUT_MILLIS;

    private final List<Finding> findings = new ArrayList<>();

    /** The options that locate the grid, which by default is that of this machine's node. */
    static final class QueryOptions extends NetworkOptions {
        @Override
        public boolean isService() {
            return false;
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        logErrorsOnly();
        if (timeoutMillis <= 0) {
            throw UsageErrors.of("--timeout must be longer than zero");
        }
        Duration timeout = Duration.ofMillis(Math.min(timeoutMillis, Integer.MAX_VALUE));
        List<TrackerAddress> trackers = grid.trackers();
        MachineChecks.run(
                PolicyLocator.standard(), file -> new NodeSettingsFile(file, false, Map.of()), timeout, this::report);
        checkGrid(new GridChecks(timeout, this::report), trackers);
        long problems = findings.stream()
                .filter(finding -> finding.level().equals(Finding.BAD))
                .count();
        if (output.json()) {
            Json.print(
                    out(),
                    Json.object(
                            "problems",
                            problems,
                            "checks",
                            findings.stream().map(DoctorCommand::json).toList()));
        } else {
            out().println(problems == 0 ? "No problems found." : "Problems found: " + problems);
        }
        return (problems == 0 ? ExitCode.DONE : ExitCode.FAILED).number();
    }

    private void checkGrid(GridChecks checks, List<TrackerAddress> trackers) throws InterruptedException {
        GridNetwork network;
        try {
            network = grid.network();
        } catch (CommandFailedException | PolicyDenied e) {
            checks.runWithoutAccess(FailureReport.of(e).line(), trackers);
            return;
        }
        checks.run(network);
    }

    private void report(Finding finding) {
        findings.add(finding);
        if (!output.json()) {
            print(status(finding), finding.cause(), finding.title());
            if (!finding.remedy().isEmpty()) {
                print("", "", "Remedy: " + finding.remedy());
            }
        }
    }

    /** Prints one line. The text can contain names that other members have chosen. */
    private void print(String status, String check, String text) {
        out().println(String.format(Locale.ROOT, "%-8s %-9s %s", status, check, Texts.cleaned(text, text.length())));
        out().flush();
    }

    private static String status(Finding finding) {
        return switch (finding.level()) {
            case Finding.OK -> "ok";
            case Finding.WARN -> "warning";
            case Finding.BAD -> "problem";
            default -> "skipped";
        };
    }

    private static Object json(Finding finding) {
        return Json.object(
                "check", finding.cause(),
                "status", status(finding),
                "message", finding.title(),
                "remedy", finding.remedy());
    }
}
