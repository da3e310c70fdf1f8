package org.gridspace.local;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.grid.LocalOptions;
import org.gridspace.job.OwnerSecret;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.vocabulary.HostPort;

/**
 * The policy for tasks of a program's own grid: as on a thread pool, they may do whatever stays inside, with as much of everything as the program
 * itself could take. What leads outside its options name. Immutable.
 */
final class TaskRights {
    private static final long MEBI = 1 << 20;
    private static final int THREADS = 1_000;
    private static final long CLASSES = 1L << 30;
    private static final long OTHERS = 512 * MEBI;
    private static final long FILES = 1L << 30;

    /** So many tasks of a worker may wait for one another at a time. */
    private static final int WAITING = 24;

    private final LocalOptions options;

    TaskRights(LocalOptions options) {
        this.options = options;
    }

    /** The policy file's text. Where the program runs is among what tasks may read, unless no policy may grant that: all of a home, or of {@code /tmp}. */
    String policy() {
        Path directory = Path.of("").toAbsolutePath().normalize();
        String name = directory.toString().replace("\\", "\\\\").replace("\"", "\\\"");
        List<String> there = List.of(
                "    permission java.io.FilePermission \"" + name + "/-\", \"read\";",
                "    permission org.gridspace.policy.SandboxPermission \"workingDirectory\", \"" + name + "\";");
        String text = policy(there);
        try {
            boolean isIt = directory.equals(SandboxProfile.compile(PolicyFile.parse("tasks.policy", text))
                    .directory());
            OwnerSecret.load(
                    OwnerSecret.defaultFile()); // without it a worker would take anybody's tasks, and show them this
            return isIt ? text : policy(List.of());
        } catch (PolicyProblem | IOException e) {
            return policy(List.of());
        }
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
                limit("direct-memory", options.memoryBytes()), // as Java has it
                limit("metaspace", CLASSES),
                limit("native-memory", OTHERS),
                limit("threads", THREADS),
                limit("scratch", FILES),
                limit("file-size", FILES),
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
     * What all tasks of a worker may have together, in bytes. Each counts with the most that it could take, which hardly one does; so this is more than the machine may
     * have, as the heap sizes of all its programs are.
     */
    long memoryOfAll() {
        return WAITING * (2 * options.memoryBytes() + CLASSES + OTHERS + THREADS * MEBI);
    }
}
