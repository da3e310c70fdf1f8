package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.child.ChildMain;
import org.gridspace.child.image.SandboxImage;
import org.gridspace.child.protocol.ChildSettings.Guard;
import org.gridspace.disk.Os;
import org.gridspace.policy.SandboxProfile;
import org.jspecify.annotations.Nullable;

/**
 * The command line that starts a child, for one level. Thread-safe; the only thing that changes is the next user id.
 *
 * <p>From the outside in: a shell that opens the system call filter for bubblewrap; {@code setpriv}, which gives a child
 * of root's a user id that nobody else has; bubblewrap; {@code prlimit}, inside, where its count of processes is the
 * child's own; the JVM. At the levels without bubblewrap the shell is missing, too, and {@code setpriv} makes the child end
 * with its parent. With bubblewrap it must not: whoever is killed before bubblewrap has told its inner process to go on
 * leaves that one waiting for ever; bubblewrap asks to die with its parent by itself, when it's time.
 */
final class LaunchPlan {
    private static final int FIRST_USER = 2_000_000_000;
    private static final int USERS = 1 << 27;
    private static final int SHARED_USER = 65_534;

    private final KernelLimits limits;
    private final Path directory;
    private final SandboxLevel level;
    private final boolean stepsDown;
    private final List<String> namespaces;
    private final @Nullable Path setpriv;
    private final int java;
    private final Path program;
    private final List<String> jvmOptions;
    private final AtomicInteger nextUser =
            new AtomicInteger(FIRST_USER + ThreadLocalRandom.current().nextInt(USERS / 2)); // none of another sandbox's

    private LaunchPlan(
            SandboxLevel level,
            SandboxProfile profile,
            TaskNetwork network,
            SandboxImage image,
            List<String> namespaces)
            throws IOException {
        this.limits = new KernelLimits(profile);
        this.directory = JvmOptions.start(profile, image);
        this.level = level;
        this.java = image.feature();
        this.program = Os.java(level.isolated() ? Walls.seen(image.jdk()) : image.jdk());
        this.jvmOptions = JvmOptions.of(profile, network, image, level, java);
        this.stepsDown = stepsDown();
        this.namespaces = List.copyOf(namespaces);
        this.setpriv = Tools.setpriv().orElse(null);
    }

    /** Whether children are other users than this process, which is root. */
    static boolean stepsDown() {
        return Tools.isRoot() && Tools.isMapped(SHARED_USER);
    }

    /** Nothing around it. */
    static LaunchPlan bare(SandboxLevel level, SandboxProfile profile, TaskNetwork network, SandboxImage image)
            throws IOException {
        LaunchPlan plan = new LaunchPlan(level, profile, network, image, List.of());
        if (plan.stepsDown && plan.setpriv == null) {
            throw new SandboxUnavailable(Tools.withoutSetpriv() + ": children of root would run as root");
        }
        return plan;
    }

    /**
     * Bubblewrap around it.
     *
     * @param filter the system call filter, a file for bubblewrap; null for none on this processor
     * @param inputs where inputs of jobs appear, which children see as {@link Walls#INPUTS}
     */
    static LaunchPlan isolated(
            SandboxLevel level,
            SandboxProfile profile,
            TaskNetwork network,
            SandboxImage image,
            @Nullable Path filter,
            Path inputs)
            throws IOException {
        requireTools(profile.scratch() && level.guard(profile) != Guard.ALL);
        Path bwrap = Tools.bubblewrap().orElseThrow();
        Path prlimit = Tools.find("prlimit").orElseThrow();
        List<String> command = Walls.around(profile, network, image, bwrap, prlimit, inputs);
        if (filter != null) {
            if (Tools.areKernelSettingsLocked()) {
                command.remove("--disable-userns"); // it writes one of them; the filter refuses new namespaces, too
            }
            command.addAll(List.of("--seccomp", "3"));
            command.addAll(0, List.of("/bin/sh", "-c", "exec \"$@\" 3<\"$0\"", filter.toString()));
        }
        command.addAll(List.of("--remount-ro", "/", "--"));
        return new LaunchPlan(level, profile, network, image, command);
    }

    /** All that is missing at once: nobody wants to start a worker four times to hear of four packages. */
    private static void requireTools(boolean measuresScratch) throws SandboxUnavailable {
        List<String> missing = new ArrayList<>();
        if (Tools.find("bwrap").isEmpty()) {
            missing.add("bubblewrap is not installed (" + OsPackage.BUBBLEWRAP.command() + ")");
        }
        if (Tools.find("prlimit").isEmpty()) {
            missing.add("prlimit is not installed (" + OsPackage.UTIL_LINUX.command() + ")");
        } else if (Tools.setpriv().isEmpty()) {
            missing.add(Tools.withoutSetpriv());
        }
        if (measuresScratch && Tools.find("stat").isEmpty()) {
            missing.add("stat is not installed (" + OsPackage.COREUTILS.command() + ")");
        }
        if (!missing.isEmpty()) {
            throw new SandboxUnavailable(String.join("; ", missing));
        }
    }

    SandboxLevel level() {
        return level;
    }

    /** The feature version of its Java. */
    int java() {
        return java;
    }

    /** Where a child is started. */
    Path directory() {
        return directory;
    }

    /**
     * The command for one child; each call names another user id where children have one.
     *
     * @param mark the option by which the child is found, see {@link Guardian}
     * @param scratch where the child has its temporary files and its home
     */
    List<String> command(String mark, Path scratch) {
        List<String> command = new ArrayList<>();
        int bubblewrap = namespaces.indexOf("--unshare-user") - 1;
        int shell = Math.max(bubblewrap, 0);
        command.addAll(namespaces.subList(0, shell));
        if (setpriv != null) {
            command.addAll(List.of(setpriv.toString(), "--no-new-privs"));
            if (!level.isolated()) {
                command.addAll(List.of("--pdeathsig", "KILL"));
            }
            if (stepsDown) {
                String user = Integer.toString(nextUser());
                command.addAll(List.of("--reuid", user, "--regid", user, "--clear-groups", "--bounding-set=-all"));
                command.add("--inh-caps=-all");
            }
        }
        command.addAll(namespaces.subList(shell, namespaces.size()));
        Tools.find("prlimit").ifPresent(prlimit -> {
            command.add(prlimit.toString());
            command.addAll(limits.options(
                    KernelLimits.countsApart(stepsDown, level.isolated(), System.getProperty("os.version"))));
            command.add("--");
        });
        command.add(program.toString());
        command.add(mark);
        command.addAll(jvmOptions);
        command.addAll(JvmOptions.places(scratch));
        command.add(ChildMain.class.getName());
        return command;
    }

    /** One that nothing else has; in a container that knows few users, the one that means nobody. */
    private int nextUser() {
        return Tools.isMapped(FIRST_USER + USERS) ? nextUser.getAndIncrement() : SHARED_USER;
    }

    /** The most memory that one child can have, in bytes. */
    long memory() {
        return limits.memory();
    }

    /** Limits that every child has where {@code prlimit} is installed, by their names in {@code /proc/PID/limits}. */
    Map<String, Long> promised() {
        return Tools.find("prlimit").isEmpty() ? Map.of() : limits.promised();
    }
}
