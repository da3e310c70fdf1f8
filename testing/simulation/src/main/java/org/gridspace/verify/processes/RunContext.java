package org.gridspace.verify.processes;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The releases, directory, network and cleanup process that all parts of a process-level test run share.
 *
 * @param release the release under test
 * @param initialRelease the release that the hosts and half of the other processes start with; equal to {@code release} unless
 *     an upgrade is tested
 * @param folder the temporary directory for data and logs
 */
record RunContext(
        ProductRelease release,
        ProductRelease initialRelease,
        Path folder,
        NetworkTopology topology,
        RunCleaner cleaner) {
    /** Creates the network of a test run. */
    @FunctionalInterface
    interface TopologyFactory {
        NetworkTopology create(String runName, RunCleaner cleaner) throws IOException;
    }

    /** Starts the cleanup process of a new test run, and creates its directory and network. */
    static RunContext open(ProductRelease release, ProductRelease initialRelease, TopologyFactory topology)
            throws IOException {
        String name = "gridspace-" + ProcessHandle.current().pid() + "-" + Long.toString(System.nanoTime(), 36);
        RunCleaner cleaner = RunCleaner.start(name);
        try {
            Path folder = Files.createTempDirectory(name);
            cleaner.addCleanupCommand("rm -rf '" + folder + "'");
            return new RunContext(release, initialRelease, folder, topology.create(name, cleaner), cleaner);
        } catch (IOException | RuntimeException e) {
            cleaner.close();
            throw e;
        }
    }

    /** Returns the directory that contains the logs of the processes. */
    Path logs() {
        return folder.resolve("logs");
    }

    /** Returns the log file of the named process. */
    Path log(String name) {
        return logs().resolve(name + ".log");
    }

    /** Returns a host's data directory. */
    Path data(int host) {
        return folder.resolve("data").resolve("host" + host);
    }

    /** Copies the logs to a directory that outlasts the test run. */
    void keepLogs(Path target) throws IOException {
        Files.createDirectories(target);
        try (DirectoryStream<Path> all = Files.newDirectoryStream(logs())) {
            for (Path log : all) {
                Files.copy(log, target.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Returns whether the hosts start with another release and must be upgraded. */
    boolean upgrades() {
        return !release.equals(initialRelease);
    }

    /** Starts a process on machine 0, with a log of the same name. See {@link #command} for the parameters. */
    ManagedProcess start(String name, List<String> java, List<String> options, List<String> arguments)
            throws IOException {
        return new ManagedProcess(name, command(0, java, options, arguments), log(name), line -> {});
    }

    /**
     * Returns a builder for a process that runs on the given machine and is killed when the test run ends.
     *
     * @param java the {@code java} executable, its options and the class path
     * @param options additional JVM options
     */
    ProcessBuilder command(int machine, List<String> java, List<String> options, List<String> arguments)
            throws IOException {
        Files.createDirectories(logs());
        var command = new ArrayList<>(topology.commandPrefix(machine));
        command.addAll(java);
        command.addAll(1 + topology.commandPrefix(machine).size(), options);
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        cleaner.mark(builder.environment());
        return builder;
    }
}
