package org.gridspace.console.command;

import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.disk.Os;
import org.gridspace.server.host.Keeping;
import org.gridspace.server.replication.Durability;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where and how a space is kept. */
final class KeepingOptions {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = {
                "Keep the space in DIR, where it is found again after a restart, and keep replicas of other hosts' spaces there.",
                "Default: only in memory."
            })
    private @Nullable Path data;

    @Option(
            names = "--durability",
            paramLabel = "memory|async|fsync",
            description = {
                "When what is acknowledged is safe: fsync, once it is on the disk; async, once it is in the operating system's hands (the "
                        + "end of the process loses nothing, that of the machine its last moments); memory, never.",
                "Default: fsync with --data, else memory."
            })
    private @Nullable String durability;

    @Option(
            names = "--accept-loss",
            description =
                    "Go on without what is missing in DIR, if no other host has it; what can't be used stays there. Default: say what is"
                            + " missing, and don't start.")
    private boolean acceptsLoss;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "1",
            description = {
                "How many hosts keep the space: 1, 3, 5 or 7. The others are found through the trackers among the hosts with --data.",
                "Default: ${DEFAULT-VALUE}."
            })
    private int replicas;

    @Option(
            names = "--replace-after",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "A host that is gone for this long is replaced by another one. Default: ${DEFAULT-VALUE}.")
    private long replaceAfter;

    /** Null for memory. */
    @Nullable
    Keeping keeping() {
        if (!Keeping.isReplicas(replicas)) {
            throw Misuse.of("--replicas " + replicas + ": 1, 3, 5 or 7");
        }
        Durability when = switch (durability == null ? "" : durability) {
            case "" -> data == null ? null : Durability.FSYNC;
            case "memory" -> null;
            case "async" -> Durability.ASYNC;
            case "fsync" -> Durability.FSYNC;
            default -> throw Misuse.of("--durability " + durability + ": memory, async or fsync");
        };
        if (data != null && data.toString().isEmpty()) {
            throw Misuse.of("--data needs a directory: it is empty");
        }
        if (data != null && Os.isWindows()) {
            throw Misuse.of("--data needs Linux or macOS: Windows can't bring a folder's changes to the disk");
        }
        if (acceptsLoss && data == null) {
            throw Misuse.of("--accept-loss is about what --data DIR keeps");
        }
        if (when == null) {
            if (data != null) {
                throw Misuse.of("--durability memory keeps nothing in --data " + data + ": leave one of them out");
            }
            if (replicas != 1) {
                throw Misuse.of("--replicas " + replicas + " needs --data DIR, where they are kept");
            }
            return null;
        }
        Path directory = data;
        if (directory == null) {
            throw Misuse.of("--durability " + durability + " needs --data DIR, where the space is kept");
        }
        return Misuse.told(() -> new Keeping(directory, when, replicas, Duration.ofSeconds(replaceAfter), acceptsLoss));
    }
}
