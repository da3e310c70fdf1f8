package org.gridspace.local.worker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gridspace.grid.LocalOptions;
import org.gridspace.policy.Confinement;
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
public final class LocalTaskPolicy {
    private static final long MEBI = 1 << 20;
    private static final int MAX_THREADS = 1_000;
    private static final long METASPACE_BYTES = 1L << 30;
    private static final long NATIVE_MEMORY_BYTES = 512 * MEBI;
    private static final long SCRATCH_BYTES = 1L << 30;

    /** Number of tasks per slot that may wait for each other at the same time. */
    private static final int MAX_WAITING_TASKS = 24;

    private static final int MAX_PROCESSES = 10_000;
    private static final long LARGEST_PROGRAM_BYTES = 1L << 38;
    private static final String READ = "read";
    private static final long LARGEST_FILE_BYTES = 1L << 44;

    private final LocalOptions options;
    private final boolean isBoundToRoot = SandboxLocation.isBoundToRoot();

    private final boolean sharesMemory;

    LocalTaskPolicy(LocalOptions options) {
        this(options, false);
    }

    private LocalTaskPolicy(LocalOptions options, boolean sharesMemory) {
        this.options = options;
        this.sharesMemory = sharesMemory;
    }

    /** Returns the policy for a machine that does not run the program, where a task's heap is a share of the worker's memory. */
    public static LocalTaskPolicy sharingMemory(LocalOptions options) {
        return new LocalTaskPolicy(options, true);
    }

    /** Returns how far tasks are kept from the machine. Root's tasks need to be root to use the paths that it names. */
    public Confinement confinement() {
        if (options.unconfined()) {
            return Confinement.NONE;
        }
        return isBoundToRoot || !options.read().isEmpty() || !options.write().isEmpty()
                ? Confinement.SANDBOX_AS_ROOT
                : Confinement.SANDBOX;
    }

    /** Returns whether the options name files, hosts or programs, to which tasks must then be confined. */
    public boolean hasGrants() {
        return options.programs()
                || !options.read().isEmpty()
                || !options.write().isEmpty()
                || !options.network().isEmpty();
    }

    /** Returns a warning if tasks run as root although the program has not asked for anything that needs it. */
    public Optional<String> rootNotice() {
        return isBoundToRoot && !options.unconfined()
                ? Optional.of(
                        "Tasks run as root, because this machine lacks setpriv from util-linux or the right to switch users")
                : Optional.empty();
    }

    /**
     * Returns the text of the policy file. Tasks may read the program's working directory, unless it is one that no
     * policy may grant, such as a whole home directory or {@code /tmp}, or one that sandbox processes cannot enter, which would
     * keep bubblewrap from starting.
     *
     * @throws IllegalArgumentException if the options name a path that cannot be granted
     */
    public String policy() {
        if (options.unconfined()) {
            return policy(List.of());
        }
        Path directory = workingDirectory();
        List<String> lines = new ArrayList<>();
        List<Path> outer = new ArrayList<>(options.read());
        outer.addAll(options.write());
        if (canEnter(directory) && problemOf(directory).isEmpty()) {
            lines.addAll(grant(directory, READ));
            outer.add(directory);
        }
        if (outer.stream().anyMatch(directory::startsWith)) {
            lines.add("    permission org.gridspace.policy.SandboxPermission \"workingDirectory\", "
                    + quoted(directory.toString()) + ";");
        }
        options.read().forEach(path -> lines.addAll(grantNamed(path, false, outer)));
        options.write().forEach(path -> lines.addAll(grantNamed(path, true, outer)));
        return policy(lines);
    }

    /** A link inside another granted folder is visible already, and needs only its target. */
    private static List<String> grantNamed(Path path, boolean writes, List<Path> granted) {
        String refusal = "tasks cannot " + (writes ? "write to " : "read ") + path + ": ";
        List<Path> absent = Stream.iterate(path, each -> each != null && !Files.exists(each), Path::getParent)
                .toList();
        Path real;
        try {
            real = (writes && !Files.exists(path) ? Files.createDirectories(path) : path).toRealPath();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    refusal
                            + (writes
                                    ? "it cannot be created; check the permissions of its parent"
                                    : "it does not exist; check the path"),
                    e);
        }
        problemOf(path).ifPresent(problem -> {
            absent.forEach(created -> created.toFile().delete());
            throw new IllegalArgumentException(
                    refusal + problem + ". With the option unconfined, tasks can use all of your files");
        });
        String actions = !writes ? READ : Files.isDirectory(real) ? "read,write,delete" : "read,write";
        List<String> lines = new ArrayList<>(grant(real, actions));
        if (!real.equals(path) && granted.stream().noneMatch(outer -> !outer.equals(path) && path.startsWith(outer))) {
            lines.addAll(grant(path, actions));
        }
        return lines;
    }

    /** Returns why no policy may grant a path. */
    private static Optional<String> problemOf(Path path) {
        if (path.toString().contains("${")) {
            return Optional.of("a policy cannot name a path that contains ${; rename it");
        }
        try {
            SandboxProfile.compile(
                    PolicyFile.parse("", "grant {" + grant(path, READ).get(0) + "};"));
            return Optional.empty();
        } catch (PolicyProblem e) {
            return Optional.of(String.valueOf(e.getMessage()).replaceFirst("(?s)^.*is refused: ", ""));
        }
    }

    /** Grants a folder itself, and everything below it. */
    private static List<String> grant(Path path, String actions) {
        return (Files.isDirectory(path) ? Stream.of(path + "/-", path.toString()) : Stream.of(path.toString()))
                .map(target -> "    permission java.io.FilePermission " + quoted(target) + ", \"" + actions + "\";")
                .toList();
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }

    private boolean canEnter(Path directory) {
        return confinement() != Confinement.SANDBOX || SandboxLocation.isReachable(directory);
    }

    private static Path workingDirectory() {
        return Path.of("").toAbsolutePath().normalize();
    }

    /** Returns what to tell the user when a task cannot find a file, if the working directory is closed to tasks. */
    public Optional<String> missingFileNotice() {
        Path directory = workingDirectory();
        return canEnter(directory)
                ? Optional.empty()
                : Optional.of(
                        "Tasks cannot read files in the working directory " + directory + ": the tasks of root"
                                + " run as an unprivileged user, who cannot enter it. Name it in the option read of LocalOptions or gridspace run");
    }

    private String policy(List<String> more) {
        var lines = new ArrayList<String>();
        lines.add("grant {");
        lines.add("    permission org.gridspace.policy.SandboxPermission \"everythingInside\";");
        lines.addAll(more);
        lines.addAll(sharesMemory ? List.of() : limits());
        for (HostPort host : options.unconfined() ? List.<HostPort>of() : options.network()) {
            lines.add("    permission java.net.SocketPermission \"" + HostPort.text(host.host(), host.port())
                    + "\", \"connect\";");
        }
        lines.add("};");
        List<String> owner = new ArrayList<>(sharesMemory ? limits() : List.of());
        if (!options.unconfined()) {
            owner.add(limit("disk", LARGEST_FILE_BYTES));
            if (options.programs()) {
                owner.add("    permission java.io.FilePermission \"/usr/-\", \"read,execute\";");
                owner.addAll(
                        List.of(limit("processes", MAX_PROCESSES), limit("program-memory", LARGEST_PROGRAM_BYTES)));
            }
        }
        if (!owner.isEmpty()) {
            lines.add("grant principal org.gridspace.policy.OwnerPrincipal \"self\" {");
            lines.addAll(owner);
            lines.add("};");
        }
        lines.add("");
        return String.join("\n", lines);
    }

    private List<String> limits() {
        Duration time = options.time();
        String longest = time == null ? "none" : time.toMillis() + "ms";
        return List.of(
                limit("memory", sharesMemory ? "share" : options.memoryBytes()),
                limit(
                        "direct-memory",
                        sharesMemory ? NATIVE_MEMORY_BYTES : options.memoryBytes()), // grows to the heap, as in any JVM
                limit("metaspace", METASPACE_BYTES),
                limit("native-memory", NATIVE_MEMORY_BYTES),
                limit("threads", MAX_THREADS),
                limit("scratch", SCRATCH_BYTES),
                limit("file-size", LARGEST_FILE_BYTES),
                limit("files", 1_000_000),
                limit("result", 1L << 30),
                limit("result-files", LARGEST_FILE_BYTES),
                limit("output", 16 * MEBI),
                limit("wall-time", longest),
                limit("cpu-time", "none"));
    }

    private static String limit(String name, Object amount) {
        return "    permission org.gridspace.policy.ResourcePermission \"" + name + "\", \"" + amount + "\";";
    }

    /**
     * Returns the memory budget for the tasks of one slot, in bytes. Each task counts with its maximum, which tasks
     * rarely reach, so the budget may exceed the machine's memory, just as the sum of the heap limits of all programs
     * may.
     */
    long slotMemoryBytes() {
        return MAX_WAITING_TASKS
                * (3 * options.memoryBytes() + METASPACE_BYTES + NATIVE_MEMORY_BYTES + MAX_THREADS * MEBI);
    }
}
