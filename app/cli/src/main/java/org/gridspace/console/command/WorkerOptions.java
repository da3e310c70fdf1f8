package org.gridspace.console.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.policy.PolicyPlace;
import org.gridspace.worker.MachineMemory;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How a worker runs. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class WorkerOptions {
    private static final String AUTO = "auto";

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description = {
                "The Java policy file that binds every task. Default: the one that ships with Gridspace;"
                        + " `gridspace policy explain` says what it allows."
            })
    private @Nullable Path policy;

    @Option(
            names = "--slots",
            paramLabel = "N",
            description = "How many tasks run at a time. Default: one a processor.")
    private @Nullable Integer slots;

    @Mixin
    private LendingOptions lending;

    @Option(
            names = "--sandbox",
            paramLabel = "auto|LEVEL",
            defaultValue = AUTO,
            description = {
                "The sandbox level to run at: full (bubblewrap and security manager), os (bubblewrap), jvm (security"
                        + " manager), process (limits only), or auto for the strongest that probes confirm here. Below"
                        + " full, strangers' tasks are taken only if the level is named. Default: ${DEFAULT-VALUE}."
            })
    private String sandbox;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = {
                "The most memory that all sandboxed processes together may take, such as 4g; with too little for the"
                        + " slots, fewer are run. Default: three quarters of the machine's or container's."
            })
    private @Nullable String memory;

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            converter = Milliseconds.class,
            description =
                    "How long a task stays this worker's without a sign of life. Default: 10s, and less for one that has just begun.")
    private @Nullable Long holdMillis;

    /** The worker in a network, after all that can be wrong has been told. */
    Function<GridNetwork, WorkerConfig> config() {
        Path file = policy == null ? PolicyPlace.standard() : policy;
        WorkerConfig usual = WorkerConfig.draft(file).withSandbox(level()).withLending(lending.lending());
        Long hold = holdMillis;
        WorkerConfig held = hold == null ? usual : Misuse.told(() -> usual.withHold(Duration.ofMillis(hold)));
        Integer count = slots;
        WorkerConfig counted = count == null ? held : Misuse.told(() -> held.withSlots(count));
        String size = memory;
        WorkerConfig config = size == null ? counted : Misuse.told(() -> counted.withMemory(MachineMemory.parse(size)));
        return config::in;
    }

    /** The policy file, if one is named. */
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
        throw Misuse.of("--sandbox " + sandbox + ": auto, "
                + Arrays.stream(SandboxLevel.values())
                        .map(SandboxLevel::toString)
                        .collect(Collectors.joining(" or ")));
    }
}
