package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.disk.ControlGroup;
import org.gridspace.disk.Os;
import org.gridspace.policy.Resource;

/**
 * The control group (version 2) that the service manager has delegated to the worker. Each sandbox process gets a group
 * of its own, in which the kernel limits processes and memory of every kind. These groups share a parent, whose limits leave
 * room for the worker. See the kernel's {@code admin-guide/cgroup-v2}. Thread-safe.
 */
final class DelegatedCgroup {
    private static final Logger LOG = System.getLogger(DelegatedCgroup.class.getName());

    /** The group for the worker itself. A group that limits its subgroups must not contain processes. */
    private static final String WORKER = "gridspace-worker";

    /** The parent of the groups of all sandbox processes. */
    private static final String SANDBOXES = "gridspace-sandboxes";

    private static final String PROCESSES = "cgroup.procs";

    /** The number of bubblewrap's own processes in a sandbox. */
    private static final int WRAPPERS = 2;

    private static final int MAX_TRIES = 100;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Path sandboxes;
    private final SharedMemoryLimit shared;
    private final Queue<Path> unused = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private DelegatedCgroup(Path sandboxes, SharedMemoryLimit shared) {
        this.sandboxes = sandboxes;
        this.shared = shared;
    }

    /**
     * Takes over the control group of this process, or returns empty if it has not been delegated.
     *
     * @param sharedBytes the memory limit of all sandbox processes together, while the machine has room for it
     */
    static Optional<DelegatedCgroup> claim(long sharedBytes) {
        return Os.isLinux()
                ? claim(
                        Path.of("/proc/self/cgroup"),
                        Path.of("/sys/fs/cgroup"),
                        DelegatedCgroup::userManagerDelegates,
                        sharedBytes)
                : Optional.empty();
    }

    /**
     * Takes over a control group, but only if systemd has marked it as delegated and this process is the first that runs in it.
     *
     * @param membership the file that names the groups of this process
     * @param mount the mount point of the unified hierarchy
     * @param isUserUnitDelegated asks the user's service manager about a unit, because only the system's marks its groups
     */
    static Optional<DelegatedCgroup> claim(
            Path membership, Path mount, Predicate<String> isUserUnitDelegated, long sharedBytes) {
        Level onFailure = Level.DEBUG;
        try {
            Optional<Path> own = Files.readAllLines(membership).stream()
                    .filter(line -> line.startsWith("0::/"))
                    .map(line -> mount.resolve(line.substring("0::/".length())))
                    .map(group -> group.endsWith(WORKER) ? group.getParent() : group)
                    .findFirst();
            if (own.isPresent() && isExclusive(own.get()) && isDelegated(own.get(), isUserUnitDelegated)) {
                onFailure = Level.WARNING;
                takeOver(own.get());
                Path sandboxes = Files.createDirectories(own.get().resolve(SANDBOXES));
                enableControllers(sandboxes);
                var shared = new SharedMemoryLimit(ControlGroup.own(), sandboxes, sharedBytes);
                writeIfSupported(sandboxes.resolve("pids.max"), Long.toString(maxProcesses() / 4 * 3));
                return Optional.of(new DelegatedCgroup(sandboxes, shared));
            }
        } catch (IOException e) {
            LOG.log(onFailure, "Cannot use a control group; the worker measures the memory of tasks itself", e);
        }
        return Optional.empty();
    }

    /** Returns the memory limit that all sandbox processes share. */
    SharedMemoryLimit shared() {
        return shared;
    }

    private static void enableControllers(Path group) throws IOException {
        Files.writeString(group.resolve("cgroup.subtree_control"), "+memory");
        writeIfSupported(group.resolve("cgroup.subtree_control"), "+memory +pids");
    }

    /** Returns the lowest limit on processes and threads that the worker shares with its sandboxes. */
    private static long maxProcesses() {
        return KernelLimits.atMostOwnProcesses(ControlGroup.own().maxProcesses());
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

    /**
     * Returns whether a group and its worker's group have only this process, its descendants and younger processes. The launcher's
     * background job, which creates a class archive, is younger but no descendant.
     */
    private static boolean isExclusive(Path group) throws IOException {
        List<Long> members = new ArrayList<>(members(group));
        if (Files.exists(group.resolve(WORKER).resolve(PROCESSES))) {
            members.addAll(members(group.resolve(WORKER)));
        }
        Set<Long> own = withDescendants(ProcessHandle.current()).collect(Collectors.toSet());
        Instant start = ProcessHandle.current().info().startInstant().orElse(Instant.MAX);
        return members.stream()
                .filter(pid -> !own.contains(pid))
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .allMatch(
                        other -> other.info().startInstant().orElse(Instant.MIN).isAfter(start) || !other.isAlive());
    }

    private static List<Long> members(Path group) throws IOException {
        return Files.readAllLines(group.resolve(PROCESSES)).stream()
                .map(Long::valueOf)
                .toList();
    }

    /**
     * Moves the members of a group into the worker's group, and lets the group limit its subgroups. The kernel refuses that while a
     * member remains, such as one that has started meanwhile, or one that is exiting and can no longer be moved.
     */
    private static void takeOver(Path group) throws IOException {
        Path worker = Files.createDirectories(group.resolve(WORKER));
        for (int tries = 1; ; tries++) {
            for (long pid : members(group)) {
                move(pid, worker);
            }
            try {
                enableControllers(group);
                return;
            } catch (IOException busy) {
                if (tries == MAX_TRIES) {
                    throw busy;
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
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
     * @return supplies the reason, once the process has exited, if the kernel killed it for lack of memory
     */
    Supplier<Optional<ExitReason>> confine(Process process, String name, KernelLimits limits) {
        removeUnused();
        Path group = sandboxes.resolve(name);
        long maxBytes = limits.memoryWithScratch();
        try {
            Files.createDirectory(group);
            Files.writeString(group.resolve("memory.max"), Long.toString(maxBytes));
            writeIfSupported(group.resolve("memory.swap.max"), "0");
            writeIfSupported(group.resolve("memory.oom.group"), "1");
            writeIfSupported(group.resolve("pids.max"), Long.toString(limits.processes() + WRAPPERS));
            for (long pid : withDescendants(process.toHandle()).toList()) {
                move(pid, group);
            }
        } catch (IOException e) {
            LOG.log(
                    hasWarned.getAndSet(true) ? Level.DEBUG : Level.WARNING,
                    "Cannot set up the control group " + group + "; the worker measures the memory of tasks itself: "
                            + e);
        }
        CompletableFuture<Optional<ExitReason>> kill = process.onExit().thenApply(exited -> finish(group, maxBytes));
        return () -> process.isAlive() ? Optional.empty() : kill.join();
    }

    /** Kills what remains in the group of a process that has exited, and returns the reason if the kernel killed it. */
    private Optional<ExitReason> finish(Path group, long maxBytes) {
        List<String> events;
        try {
            events = Files.readAllLines(group.resolve("memory.events"));
        } catch (IOException e) {
            events = List.of();
        }
        writeIfSupported(group.resolve("cgroup.kill"), "1");
        unused.add(group);
        removeUnused();
        if (!hasHappened(events, "oom_kill")) {
            return Optional.empty();
        }
        String cause = hasHappened(events, "oom") // counts only in the group whose limit was reached, and above it
                ? "; the policy allows " + (maxBytes >> 20) + " MiB in total"
                : "; the worker's tasks together ran out of memory, of which they share at most "
                        + (shared.bytes() >> 20) + " MiB, including their temporary files";
        LOG.log(Level.WARNING, "The kernel killed a sandbox process" + cause);
        return Optional.of(ExitReason.measured(Resource.NATIVE_MEMORY, "the kernel killed it" + cause));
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
