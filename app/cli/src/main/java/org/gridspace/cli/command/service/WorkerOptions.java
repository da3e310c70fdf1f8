package org.gridspace.cli.command.service;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gridspace.cli.command.MillisecondsConverter;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.common.ByteSizes;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.policy.PolicyLocator;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Declares the options that configure a worker, shared by {@code gridspace worker} and {@code gridspace node}. */
final class WorkerOptions {
    private static final String AUTO = "auto";

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description = {
                "Java policy file that applies to every task. Run `gridspace policy explain` to see"
                        + " what a policy allows. Default: worker.policy, which ships with Gridspace."
            })
    private @Nullable Path policy;

    @Option(
            names = "--slots",
            paramLabel = "N",
            description = "Maximum number of tasks that run at the same time. Default: one per core.")
    private @Nullable Integer slots;

    @Mixin
    private WorkerSharingOptions lending;

    @Option(
            names = "--sandbox",
            paramLabel = "auto|LEVEL",
            defaultValue = AUTO,
            description = {
                "Sandbox level at which tasks run. Every level uses a separate process with resource"
                        + " limits. The levels full and os add OS isolation (bubblewrap), and full also requires a"
                        + " policy that grants no hosts and only whole folders."
                        + " Level process adds nothing. The value auto selects the strongest level that works on this"
                        + " machine. At level os, the worker accepts other owners' tasks only if you select that level"
                        + " explicitly. At level process, or if the policy grants hosts, it refuses them. Default: ${DEFAULT-VALUE}."
            })
    private String sandbox;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = {
                "Maximum total memory of all sandbox processes, such as 512mb or 4gb; a bare number"
                        + " means bytes. If it is too small for all slots, fewer tasks run at a time."
                        + " Default: three quarters of the memory of the machine or container."
            })
    private @Nullable String memory;

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            converter = MillisecondsConverter.class,
            description = "Duration of the task lease, such as 30s or 5m."
                    + " If this worker is unresponsive for this long, its task is given to another"
                    + " worker. Default: 10s, or less for a task that has just started.")
    private @Nullable Long holdMillis;

    /** Validates the options and returns a function that creates the worker's configuration for a given network. */
    Function<GridNetwork, WorkerConfig> config() {
        Path file = policy == null ? PolicyLocator.standard() : policy;
        WorkerConfig defaults = WorkerConfig.draft(file).withSandbox(level()).withLending(lending.lending());
        Long hold = holdMillis;
        WorkerConfig held =
                hold == null ? defaults : UsageErrors.validate(() -> defaults.withHold(Duration.ofMillis(hold)));
        Integer count = slots;
        WorkerConfig counted = count == null ? held : UsageErrors.validate(() -> held.withSlots(count));
        String size = memory;
        WorkerConfig config = size == null
                ? counted
                : UsageErrors.validate(() -> counted.withMemory(
                        UsageErrors.checking("--memory", ByteSizes::parse).apply(size)));
        return config::in;
    }

    /** Returns the policy file, if one was specified. */
    Optional<Path> policy() {
        return Optional.ofNullable(policy);
    }

    private @Nullable SandboxLevel level() {
        if (sandbox.equals(AUTO)) {
            return null;
        }
        for (SandboxLevel level : SandboxLevel.values()) {
            if (level.toString().equals(sandbox)) {
                return level;
            }
        }
        throw UsageErrors.of("--sandbox " + sandbox + ": must be one of auto, "
                + Arrays.stream(SandboxLevel.values())
                        .map(SandboxLevel::toString)
                        .collect(Collectors.joining(", ")));
    }
}
