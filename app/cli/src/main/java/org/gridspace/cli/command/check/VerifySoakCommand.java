package org.gridspace.cli.command.check;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.HelpFooterProvider;
import org.gridspace.cli.command.SecondsConverter;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.verify.processes.SoakCampaign;
import org.gridspace.verify.processes.SoakPlan;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code gridspace verify soak}, which checks that a job survives the ordinary troubles of its nodes. */
@Command(
        name = "soak",
        header = "Check that a long job survives faults of its nodes.",
        description = {
            "Run one job with a known answer on four nodes, while nodes are killed, restarted, cut off,"
                    + " given new addresses and run out of disk space, including the master's node. The answer"
                    + " must be right, each task must count once, and all nodes must work again in the end."
                    + " Each node has its own network namespace, so the command needs root, iproute2 and nftables."
        })
public final class VerifySoakCommand extends BaseCommand implements HelpFooterProvider {
    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed that selects the faults. Default: the current time.")
    private @Nullable Long seed;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = SecondsConverter.class,
            defaultValue = "20m",
            description = "Time over which the faults are spread, from 10s to 2h; a bare number means seconds."
                    + " Every run contains each kind of fault. Default: ${DEFAULT-VALUE}.")
    private Duration duration;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Directory for the logs if a check fails. Default: gridspace-verify-SEED.")
    private @Nullable Path folder;

    @Override
    public Integer call() throws IOException, InterruptedException {
        long chosen = seed == null ? System.currentTimeMillis() : seed;
        Path to = folder == null ? Path.of("gridspace-verify-" + chosen) : folder;
        SoakPlan plan =
                UsageErrors.validate(() -> new SoakPlan(chosen, duration, CurrentRelease.get(), to.toAbsolutePath()));
        try (SoakCampaign soak = prepare(plan)) {
            out().println("seed " + chosen);
            if (soak.run(out()::println)) {
                out().println("No violations found.");
                return ExitCode.DONE.number();
            }
        }
        out().println("  logs: " + plan.folder());
        return ExitCode.FAILED.number();
    }

    private static SoakCampaign prepare(SoakPlan plan) {
        try {
            return SoakCampaign.prepare(plan);
        } catch (IOException e) {
            throw new CommandFailedException(ExitCode.FAILED, "cannot start the test: " + e.getMessage(), e);
        }
    }

    @Override
    public String[] footer() {
        return new String[] {"  gridspace verify soak --seed 7 --duration 1m"};
    }

    @Override
    public String footerHeading() {
        return "%nExample:%n";
    }
}
