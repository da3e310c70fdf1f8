package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.disk.Os;

/**
 * The control group (version 2) that the service manager has delegated to the worker. Each sandbox process gets a group
 * below it, in which the kernel limits memory of every kind. See the kernel's {@code admin-guide/cgroup-v2}.
 * Thread-safe.
 */
final class DelegatedCgroup {
    private static final Logger LOG = System.getLogger(DelegatedCgroup.class.getName());

    /** The group for the worker itself. A group that limits its subgroups must not contain processes. */
    private static final String WORKER = "gridspace-worker";

    private static final String PROCESSES = "cgroup.procs";

    private final Path root;
    private final Queue<Path> unused = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private DelegatedCgroup(Path root) {
        this.root = root;
    }

    /** Takes over the control group of this process, or returns empty if it has not been delegated. */
    static Optional<DelegatedCgroup> claim() {
        return Os.isLinux()
                ? claim(Path.of("/proc/self/cgroup"), Path.of("/sys/fs/cgroup"), DelegatedCgroup::userManagerDelegates)
                : Optional.empty();
    }

    /**
     * Takes over a control group, but only if systemd has marked it as delegated and no other program runs in it.
     *
     * @param membership the file that names the groups of this process
     * @param mount the mount point of the unified hierarchy
     * @param isUserUnitDelegated asks the user's service manager about a unit, because only the system's marks its groups
     */
    static Optional<DelegatedCgroup> claim(Path membership, Path mount, Predicate<String> isUserUnitDelegated) {
        try {
            Optional<Path> own = Files.readAllLines(membership).stream()
                    .filter(line -> line.startsWith("0::/"))
                    .map(line -> mount.resolve(line.substring("0::/".length())))
                    .map(group -> group.endsWith(WORKER) ? group.getParent() : group)
                    .findFirst();
            if (own.isPresent() && isExclusive(own.get()) && isDelegated(own.get(), isUserUnitDelegated)) {
                moveOut(own.get());
                Files.writeString(own.get().resolve("cgroup.subtree_control"), "+memory");
                return Optional.of(new DelegatedCgroup(own.get()));
            }
        } catch (IOException | SecurityException e) {
            LOG.log(Level.DEBUG, "Cannot use a control group; the worker measures the memory of tasks itself", e);
        }
        return Optional.empty();
    }

    private static boolean isDelegated(Path group, Predicate<String> isUserUnitDelegated) throws IOException {
        Path controllers = group.resolve("cgroup.controllers");
        if (!Files.exists(controllers)
                || !List.of(Files.readString(controllers).strip().split(" ")).contains("memory")) {
            return false;
        }
        if (group.toString().matches(".*/user@\\d+\\.service/.+")) {
            return isUserUnitDelegated.test(String.valueOf(group.getFileName()));
        }
        var attributes = Files.getFileAttributeView(group, UserDefinedFileAttributeView.class);
        ByteBuffer value = ByteBuffer.allocate(8);
        return attributes != null && attributes.read("delegate", value) == 1 && value.get(0) == '1';
    }

    private static boolean userManagerDelegates(String unit) {
        return SystemTools.find("systemctl")
                .map(tool -> SystemTools.outputOf(tool, "--user", "show", "--property=Delegate", "--", unit))
                .filter(answer -> answer.strip().equals("Delegate=yes"))
                .isPresent();
    }

    /** Returns whether a group has no members other than this process and its descendants. */
    private static boolean isExclusive(Path group) throws IOException {
        List<Long> members = members(group);
        Set<Long> own = withDescendants(ProcessHandle.current()).collect(Collectors.toSet());
        return members.stream().noneMatch(pid -> !own.contains(pid) && isAlive(pid));
    }

    private static List<Long> members(Path group) throws IOException {
        return Files.readAllLines(group.resolve(PROCESSES)).stream()
                .map(Long::valueOf)
                .toList();
    }

    /** Moves the members of a group into the worker's group. */
    private static void moveOut(Path group) throws IOException {
        Path worker = Files.createDirectories(group.resolve(WORKER));
        for (long pid : members(group)) {
            move(pid, worker);
        }
    }

    private static boolean isAlive(long pid) {
        return ProcessHandle.of(pid).isPresent();
    }

    private static Stream<Long> withDescendants(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants()).map(ProcessHandle::pid);
    }

    private static void move(long pid, Path group) throws IOException {
        try {
            Files.writeString(
                    group.resolve(PROCESSES), pid + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            if (isAlive(pid)) {
                throw e;
            }
        }
    }

    /**
     * Moves a process that has run no job code yet, with its descendants, into a new group. If that fails, the worker's
     * own measurements still limit the process.
     *
     * @param name a name that no other group has
     * @return tells, once the process has exited, whether the kernel killed it at the limit
     */
    BooleanSupplier confine(Process process, String name, long maxBytes) {
        removeUnused();
        Path group = root.resolve(name);
        try {
            Files.createDirectory(group);
            Files.writeString(group.resolve("memory.max"), Long.toString(maxBytes));
            writeIfSupported(group.resolve("memory.swap.max"), "0");
            writeIfSupported(group.resolve("memory.oom.group"), "1");
            for (long pid : withDescendants(process.toHandle()).toList()) {
                move(pid, group);
            }
        } catch (IOException e) {
            LOG.log(
                    hasWarned.getAndSet(true) ? Level.DEBUG : Level.WARNING,
                    "Cannot set up the control group " + group + "; the worker measures the memory of tasks itself: "
                            + e);
        }
        CompletableFuture<Boolean> wasKilled = process.onExit().thenApply(exited -> finish(group));
        return () -> !process.isAlive() && wasKilled.join();
    }

    /** Kills what remains in the group of a process that has exited, and returns whether it ran out of memory. */
    private boolean finish(Path group) {
        boolean wasKilled;
        try {
            List<String> events = Files.readAllLines(group.resolve("memory.events"));
            wasKilled = hasHappened(events, "oom") && hasHappened(events, "oom_kill");
        } catch (IOException e) {
            wasKilled = false;
        }
        writeIfSupported(group.resolve("cgroup.kill"), "1");
        unused.add(group);
        removeUnused();
        return wasKilled;
    }

    private static boolean hasHappened(List<String> events, String event) {
        return events.stream().anyMatch(line -> line.startsWith(event + " ") && !line.equals(event + " 0"));
    }

    private static void writeIfSupported(Path setting, String value) {
        try {
            Files.writeString(setting, value);
        } catch (IOException e) {
            LOG.log(Level.TRACE, "The kernel does not support " + setting, e);
        }
    }

    /** Removes the groups of exited processes. A group whose last process is still dying stays until the next call. */
    void removeUnused() {
        unused.removeIf(group -> group.toFile().delete() || !Files.exists(group));
    }
}
