package org.gridspace.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The shell of a running command, with all processes that descend from it. Thread-safe.
 *
 * <p>A process can lose its parent, leave its process group and clear its environment, but it keeps its resource limits. So on
 * Linux, each shell sets a limit that the kernel has ignored since version 2.4.25, the number of file locks, to a number of its own.
 * Where that fails, only the processes that still have their parents are found.
 */
public final class ProcessTree implements AutoCloseable {
    private static final long GRACE_MILLIS = 300;
    private static final long LOWEST_MARK = 1L << 60;

    /** Without {@code --norc}, bash reads {@code .bashrc} if this process is the command of an ssh login. */
    private static final List<String> BASH = List.of("bash", "--norc", "-c");

    private static final List<String> SH = List.of("sh", "-c");

    /** The exit codes after SIGINT, SIGQUIT and SIGTERM. A shell's background processes ignore a terminal's SIGINT and SIGQUIT. */
    private static final Set<Integer> INTERRUPTED = Set.of(130, 131, 143);

    private static final Pattern LIMIT = Pattern.compile("Max file locks +(\\d+)");
    private static final Set<ProcessTree> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Queue<ProcessTree> STOPPING = new ConcurrentLinkedQueue<>();
    private static final ReadWriteLock STARTING = new ReentrantReadWriteLock();

    private final Process shell;
    private final String mark;

    private ProcessTree(Process shell, String mark) {
        this.shell = shell;
        this.mark = mark;
    }

    /** Starts bash with a command. Blocks if this process is exiting. */
    public static ProcessTree start(ProcessBuilder builder, String line) throws IOException {
        return start(builder, BASH, line);
    }

    /** Like {@link #start}, for a command that any POSIX shell can run. Prefers bash, which passes on all variables. */
    public static ProcessTree startInAnyShell(ProcessBuilder builder, String line) throws IOException {
        try {
            return start(builder, BASH, line);
        } catch (IOException noBash) {
            return start(builder, SH, line);
        }
    }

    private static ProcessTree start(ProcessBuilder builder, List<String> shell, String line) throws IOException {
        String mark = Long.toString(LOWEST_MARK + (UUID.randomUUID().getLeastSignificantBits() & (LOWEST_MARK - 1)));
        builder.command(new ArrayList<>(shell))
                .command()
                .add("ulimit -Sx " + mark + " 2>&- || ulimit -Sw " + mark + " 2>&- || :; " + line); // -w in dash
        STARTING.readLock().lock();
        try {
            var tree = new ProcessTree(builder.start(), mark);
            RUNNING.add(tree);
            OrphanKiller.add(mark);
            return tree;
        } finally {
            STARTING.readLock().unlock();
        }
    }

    /** Returns the process of the shell. */
    public Process shell() {
        return shell;
    }

    /** Ends all processes, unless the command has finished. A finished command may have started a server on purpose. */
    @Override
    public void close() {
        if (shell.isAlive() || INTERRUPTED.contains(shell.exitValue())) {
            end();
        } else {
            forget();
        }
    }

    /** Ends all processes, also those that a finished command has left behind. */
    public void end() {
        STOPPING.add(this);
        synchronized (STOPPING) { // commands that end together share the scans of all processes
            stop(Stream.generate(STOPPING::poll).takeWhile(Objects::nonNull).toList());
        }
        forget();
    }

    private void forget() {
        RUNNING.remove(this);
        OrphanKiller.remove(mark);
    }

    /** Ends the processes of all running commands, and lets no more start. */
    @SuppressWarnings("LockNotBeforeTry") // the lock is held until the process has exited
    public static void stopAll() {
        STARTING.writeLock().lock();
        stop(List.copyOf(RUNNING));
        OrphanKiller.stop();
    }

    /** Asks the processes to end, and then kills those that have not, with all that they have started in the meantime. */
    private static void stop(List<ProcessTree> trees) {
        Set<ProcessHandle> asked = processesOf(trees);
        asked.forEach(ProcessHandle::destroy);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(GRACE_MILLIS);
        while (asked.stream().anyMatch(ProcessHandle::isAlive) && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        Set<ProcessHandle> killed = new HashSet<>();
        kill(asked, killed);
        for (boolean more = true; more; ) {
            more = kill(processesOf(trees), killed);
        }
    }

    /** Returns whether a further process was killed. Those of another user, as under sudo, cannot be. */
    private static boolean kill(Set<ProcessHandle> found, Set<ProcessHandle> killed) {
        boolean any = false;
        for (ProcessHandle each : found) {
            any |= killed.add(each) && each.destroyForcibly();
        }
        return any;
    }

    /** Returns the shells first, so that none goes on with its next command when a child ends. */
    private static Set<ProcessHandle> processesOf(List<ProcessTree> trees) {
        Set<ProcessHandle> found = new LinkedHashSet<>();
        Set<String> marks = new HashSet<>();
        for (ProcessTree tree : trees) {
            found.add(tree.shell.toHandle());
            marks.add(tree.mark);
        }

        if (!trees.isEmpty()) {
            ProcessHandle.allProcesses()
                    .filter(each -> marks.contains(markOf(each)) || descendsFrom(found, each))
                    .forEach(found::add);
        }
        return found;
    }

    private static boolean descendsFrom(Set<ProcessHandle> ancestors, ProcessHandle process) {
        return process.parent()
                .filter(parent -> ancestors.contains(parent) || descendsFrom(ancestors, parent))
                .isPresent();
    }

    private static String markOf(ProcessHandle process) {
        try {
            Matcher limit = LIMIT.matcher(Files.readString(Path.of("/proc", Long.toString(process.pid()), "limits")));
            return limit.find() ? limit.group(1) : "";
        } catch (IOException e) { // it has ended, this is not Linux, or a sandbox will end it
            return "";
        }
    }
}
