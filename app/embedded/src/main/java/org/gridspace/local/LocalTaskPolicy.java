package org.gridspace.local;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gridspace.grid.LocalOptions;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.sandbox.SandboxLocation;

/**
 * Generates the sandbox policy for the tasks of an embedded grid. As in a thread pool, tasks may do anything that stays
 * inside the sandbox, with resource limits comparable to those of the program itself. Access to anything outside the
 * sandbox is set by the grid's options. Immutable.
 */
final class LocalTaskPolicy {
    private static final long MEBI = 1 << 20;
    private static final int MAX_THREADS = 1_000;
    private static final long METASPACE_BYTES = 1L << 30;
    private static final long NATIVE_MEMORY_BYTES = 512 * MEBI;
    private static final long SCRATCH_BYTES = 1L << 30;

    /** Number of tasks per slot that may wait for each other at the same time. */
    private static final int MAX_WAITING_TASKS = 24;

    private final LocalOptions options;

    LocalTaskPolicy(LocalOptions options) {
        this.options = options;
    }

    /**
     * Returns the text of the policy file. Tasks may read the program's working directory, unless it is one that no
     * policy may grant, such as a whole home directory or {@code /tmp}, or one that sandbox processes cannot enter, which would
     * keep bubblewrap from starting.
     */
    String policy() {
        Path directory = workingDirectory();
        String name = directory.toString().replace("\\", "\\\\").replace("\"", "\\\"");
        List<String> there = List.of(
                "    permission java.io.FilePermission \"" + name + "/-\", \"read\";",
                "    permission org.gridspace.policy.SandboxPermission \"workingDirectory\", \"" + name + "\";");
        String text = policy(there);
        try {
            boolean isIt = directory.equals(SandboxProfile.compile(PolicyFile.parse("tasks.policy", text))
                    .directory());
            return isIt && SandboxLocation.isReachable(directory) ? text : policy(List.of());
        } catch (PolicyProblem e) {
            return policy(List.of());
        }
    }

    private static Path workingDirectory() {
        return Path.of("").toAbsolutePath().normalize();
    }

    /** Returns what to tell the user when a task cannot find a file, if the working directory is closed to tasks. */
    static Optional<String> missingFileNotice() {
        Path directory = workingDirectory();
        return SandboxLocation.isReachable(directory)
                ? Optional.empty()
                : Optional.of("Tasks cannot read files in the working directory " + directory + ": the tasks of root"
                        + " run as an unprivileged user, who cannot enter it. Start the program as another user, or"
                        + " run chmod o+rx on the directory and chmod o+x on its parents");
    }

    private String policy(List<String> more) {
        var lines = new ArrayList<String>();
        lines.add("grant {");
        lines.add("    permission org.gridspace.policy.SandboxPermission \"everythingInside\";");
        lines.addAll(more);
        limits().forEach(limit -> lines.add("    permission org.gridspace.policy.ResourcePermission " + limit + ";"));
        for (HostPort host : options.network()) {
            lines.add("    permission java.net.SocketPermission \"" + HostPort.text(host.host(), host.port())
                    + "\", \"connect\";");
        }
        lines.add("};\n");
        return String.join("\n", lines);
    }

    private List<String> limits() {
        Duration time = options.time();
        String longest = time == null ? "none" : time.toMillis() + "ms";
        return List.of(
                limit("memory", options.memoryBytes()),
                limit("direct-memory", options.memoryBytes()), // the JVM's default: same as the heap
                limit("metaspace", METASPACE_BYTES),
                limit("native-memory", NATIVE_MEMORY_BYTES),
                limit("threads", MAX_THREADS),
                limit("scratch", SCRATCH_BYTES),
                limit("file-size", SCRATCH_BYTES),
                limit("files", 1_000_000),
                limit("result", 1L << 30),
                limit("output", 16 * MEBI),
                "\"wall-time\", \"" + longest + "\"",
                "\"cpu-time\", \"none\"");
    }

    private static String limit(String name, long amount) {
        return "\"" + name + "\", \"" + amount + "\"";
    }

    /**
     * Returns the memory budget for the tasks of one slot, in bytes. Each task counts with its maximum, which tasks
     * rarely reach, so the budget may exceed the machine's memory, just as the sum of the heap limits of all programs
     * may.
     */
    long slotMemoryBytes() {
        return MAX_WAITING_TASKS
                * (2 * options.memoryBytes() + METASPACE_BYTES + NATIVE_MEMORY_BYTES + MAX_THREADS * MEBI);
    }
}
