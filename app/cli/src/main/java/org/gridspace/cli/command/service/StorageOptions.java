package org.gridspace.cli.command.service;

import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.cli.command.SecondsConverter;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.disk.Os;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.replication.Durability;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Declares the options that control how a space is stored and replicated. */
public final class StorageOptions {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = {
                "Directory in which to store the space. Replicas of other hosts' spaces are also stored there.",
                "Default: ~/.gridspace/spaces/NAME, or ~/.gridspace/space for a node, without replicas."
            })
    private @Nullable Path data;

    @Option(
            names = "--durability",
            paramLabel = "memory|async|fsync",
            description = {
                "How changes are stored before they are acknowledged. With fsync, they are"
                        + " flushed to disk. With async, they are handed to the operating system: a"
                        + " process crash loses nothing, but a machine crash can lose the latest"
                        + " changes. With memory, they are lost when the space stops.",
                "Default: fsync."
            })
    private @Nullable String durability;

    @Option(
            names = "--accept-loss",
            description = "Start even if data is missing from the data directory and no other"
                    + " host has it. Unusable files are left in the directory. Default:"
                    + " off; report what is missing and do not start.")
    private boolean acceptsLoss;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "1",
            description = {
                "Number of hosts that store the space: 1, 3, 5 or 7. The other hosts are"
                        + " found through the trackers and must run with --data.",
                "Default: ${DEFAULT-VALUE}."
            })
    private int replicas;

    @Option(
            names = "--replace-after",
            paramLabel = "TIME",
            converter = SecondsConverter.class,
            defaultValue = "300",
            description = "Duration after which an unreachable replica host is replaced by another host, such as"
                    + " 90s or 5m; a bare number means seconds. Default: ${DEFAULT-VALUE}.")
    private Duration replaceAfter = Duration.ZERO; // picocli sets the default value

    /**
     * Validates the options and returns the storage configuration, or null for an in-memory space.
     *
     * @param usual the directory to use without {@code --data}
     */
    @Nullable
    StorageConfig storage(Path usual) {
        if (!StorageConfig.isValidReplicaCount(replicas)) {
            throw UsageErrors.of("--replicas " + replicas + ": must be 1, 3, 5 or 7");
        }
        Durability when = switch (durability == null ? "fsync" : durability) {
            case "memory" -> null;
            case "async" -> Durability.ASYNC;
            case "fsync" -> Durability.FSYNC;
            default -> throw UsageErrors.of("--durability " + durability + ": must be memory, async or fsync");
        };
        if (data != null && data.toString().isEmpty()) {
            throw UsageErrors.of("--data requires a directory, but the value is empty");
        }
        if (data != null && Os.isWindows()) {
            throw UsageErrors.of(
                    "--data requires Linux or macOS, because Windows cannot flush directory changes to disk");
        }
        if (replicas != 1 && data == null) {
            throw UsageErrors.of("--replicas " + replicas + " requires --data DIR");
        }
        if (when == null) {
            if (data != null || acceptsLoss) {
                throw UsageErrors.of("--durability memory cannot be combined with "
                        + (data != null ? "--data " + data : "--accept-loss") + "; remove one of them");
            }
            return null;
        }
        Path directory = data == null ? usual : data;
        StorageConfig storage =
                UsageErrors.validate(() -> new StorageConfig(directory, when, replicas, replaceAfter, acceptsLoss));
        return data == null ? storage.byDefaultIn(usual) : storage;
    }
}
