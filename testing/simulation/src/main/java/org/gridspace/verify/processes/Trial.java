package org.gridspace.verify.processes;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * What every part of a trial uses.
 *
 * @param release what is tried
 * @param before the release that hosts, and half of all others, begin with: the same, unless an upgrade is tried
 * @param folder where data and logs go
 */
record Trial(Release release, Release before, Path folder, Machines machines, Keeper keeper) {
    /** Where the programs' logs are. */
    Path logs() {
        return folder.resolve("logs");
    }

    /** Where a program's log is. */
    Path log(String name) {
        return logs().resolve(name + ".log");
    }

    /** Where a host keeps its replicas. */
    Path data(int host) {
        return folder.resolve("data").resolve("host" + host);
    }

    /** What the processes logged stays in another folder, beside what else is told there. */
    void keepLogs(Path kept) throws IOException {
        Files.createDirectories(kept);
        try (DirectoryStream<Path> all = Files.newDirectoryStream(logs())) {
            for (Path log : all) {
                Files.copy(log, kept.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Whether hosts begin with another release. */
    boolean upgrades() {
        return !release.equals(before);
    }

    /**
     * A process on a machine, which ends with the trial.
     *
     * @param java the JVM, its options, and the class path
     * @param options more of them
     */
    ProcessBuilder command(int machine, List<String> java, List<String> options, List<String> arguments)
            throws IOException {
        Files.createDirectories(logs());
        var command = new ArrayList<>(machines.on(machine));
        command.addAll(java);
        command.addAll(1 + machines.on(machine).size(), options);
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        keeper.mark(builder.environment());
        return builder;
    }
}
