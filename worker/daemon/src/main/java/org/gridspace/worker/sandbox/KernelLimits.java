package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.JvmArguments;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;

/** Computes the kernel resource limits that {@code prlimit} sets for one sandbox process. Immutable. */
final class KernelLimits {
    private static final long MEBI = 1 << 20;
    private static final long UNLIMITED_BYTES = 1L << 46;
    private static final long OPEN_FILES = 4_096;

    /** The part of a thread's stack that is assumed to be in use. */
    private static final long USED_STACK = 128 << 10;

    /** Allowance for one thread with a very large stack, as used by deeply recursive programs. */
    private static final long LARGE_STACK = 512 * MEBI;

    /** Number of threads that the JVM itself needs for compilation, garbage collection and housekeeping. */
    private static final long JVM_THREADS = 40;

    /** Address space that the C library may reserve per thread without using it. */
    private static final long ARENA = 64 * MEBI;

    /** Maximum total size of the granted files that a process may map into memory. */
    private static final long MAPPED_FILES = 8L << 30;

    /** CPU time allowed in addition to two full tasks, to cover startup and the watchdog's delay. */
    private static final long CPU_SLACK_SECONDS = 10;

    /** CPU time between the soft limit (SIGXCPU) and the hard limit (SIGKILL). */
    private static final long CPU_GRACE_SECONDS = 5;

    private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4}).*");

    private static final String OWN_LIMITS = readOwnLimits();
    private static final String CORE = "Max core file size";
    private static final String FILES = "Max open files";
    private static final String FILE_SIZE = "Max file size";
    private static final String DATA = "Max data size";
    private static final String ADDRESSES = "Max address space";
    private static final String CPU = "Max cpu time";

    private final SandboxProfile profile;

    KernelLimits(SandboxProfile profile) {
        this.profile = profile;
    }

    /**
     * Returns the maximum memory of one process in bytes: heap, direct memory, metaspace, JVM overhead and thread
     * stacks.
     */
    long memory() {
        return profile.limit(Resource.MEMORY)
                + JvmOptions.youngBytes(profile.limit(Resource.MEMORY))
                + profile.limit(Resource.DIRECT_MEMORY)
                + profile.limit(Resource.METASPACE)
                + profile.limit(Resource.NATIVE_MEMORY)
                + profile.limit(Resource.THREADS) * (profile.everythingInside() ? USED_STACK : MEBI);
    }

    /** Returns the maximum memory including programs and scratch space, which only {@code everythingInside} counts as part of it. */
    long memoryWithScratch() {
        return memory()
                + profile.programMemory()
                + (profile.scratch() && !profile.everythingInside() ? profile.limit(Resource.SCRATCH) : 0);
    }

    /** Returns the maximum number of threads of the JVM and of its programs together. */
    long processes() {
        return profile.limit(Resource.THREADS) + JVM_THREADS + profile.limit(Resource.PROCESSES);
    }

    /** Lowers a number of processes and threads to the worker's own hard limit. */
    static long atMostOwnProcesses(long wanted) {
        return atMostHard("Max processes", wanted);
    }

    /**
     * Returns the kernel's data limit. The kernel counts whole stacks, whether used or not. If a policy allows many
     * threads, this limit is far above the real usage, so the worker also monitors the usage ({@link ResourceUsageMonitor}).
     */
    private long data() {
        if (profile.runsPrograms()) {
            return UNLIMITED_BYTES; // Programs inherit it, and many reserve far more than they use.
        } else if (!profile.everythingInside()) {
            return memory();
        }
        long threads = profile.limit(Resource.THREADS);
        long localStacks = (threads + JVM_THREADS) * JvmArguments.stackBytes(JvmOptions.localOptions());
        return memory() + Math.max(threads * MEBI, localStacks) + LARGE_STACK;
    }

    /** Returns the size of the largest stack for which the data limit has room, in bytes. */
    long largestStack() {
        return profile.everythingInside() ? LARGE_STACK : profile.limit(Resource.NATIVE_MEMORY) / 4;
    }

    /**
     * Returns the address space limit in bytes. It is far larger than needed; its purpose is to bound the kernel's page
     * tables, which take 1/512 of it. Without it, repeatedly mapping a small file could create gigabytes of page
     * tables, which no other limit counts.
     */
    private long addresses() {
        return data() + (profile.limit(Resource.THREADS) + JVM_THREADS) * ARENA + MAPPED_FILES;
    }

    /**
     * Returns whether the kernel counts a sandbox's processes and threads separately from others of the same user.
     * Since Linux 5.14 it counts them per user namespace. On older kernels, the hundreds of threads of a desktop would
     * use up a task's limit.
     *
     * @param ownUser whether the sandbox process has its own user ID
     * @param ownNamespace whether it has its own user namespace
     * @param release the kernel release, such as {@code 6.1.0-35-amd64}
     */
    static boolean countsApart(boolean ownUser, boolean ownNamespace, String release) {
        Matcher numbers = RELEASE.matcher(release);
        return ownUser
                || ownNamespace
                        && (!numbers.matches()
                                || Integer.parseInt(numbers.group(1)) * 1_000 + Integer.parseInt(numbers.group(2))
                                        >= 5_014);
    }

    /**
     * Returns the limits that every process has if {@code prlimit} is installed, keyed by their names in
     * {@code /proc/PID/limits}.
     */
    Map<String, Long> expectedLimits() {
        Map<String, Long> limits = new HashMap<>(Map.of(
                CORE,
                0L,
                FILES,
                OPEN_FILES,
                FILE_SIZE,
                profile.limit(Resource.FILE_SIZE),
                DATA,
                data(),
                ADDRESSES,
                addresses(),
                CPU,
                cpuSeconds()));
        limits.replaceAll(KernelLimits::atMostHard);
        return limits;
    }

    /** No process can raise its hard limits, which shared servers and batch jobs set. */
    private static long atMostHard(String name, long wanted) {
        Matcher hard = Pattern.compile(name + " +\\S+ +(\\d{1,18}) ").matcher(OWN_LIMITS);
        return hard.find() ? Math.min(wanted, Long.parseLong(hard.group(1))) : wanted;
    }

    private static String readOwnLimits() {
        try {
            return Files.readString(Path.of("/proc/self/limits"));
        } catch (IOException e) {
            return ""; // not Linux
        }
    }

    /**
     * Returns the arguments for {@code prlimit}.
     *
     * @param countsApart whether the number of processes can be limited, see {@link #countsApart}
     */
    List<String> options(boolean countsApart) {
        Map<String, Long> expected = expectedLimits();
        List<String> limits = new ArrayList<>(List.of(
                "--core=0",
                "--nofile=" + expected.get(FILES),
                "--fsize=" + expected.get(FILE_SIZE),
                "--data=" + expected.get(DATA),
                "--as=" + expected.get(ADDRESSES),
                "--cpu=" + expected.get(CPU) + ":" + atMostHard(CPU, cpuSeconds() + CPU_GRACE_SECONDS)));
        if (countsApart) {
            limits.add("--nproc=" + atMostOwnProcesses(processes()));
        }
        return limits;
    }

    /**
     * Returns the kernel's CPU limit. It applies to the whole lifetime of a process, so it only backs up the watchdog's
     * per-task limit. A process that has used one task's allowance gets no further task.
     */
    private long cpuSeconds() {
        return 2 * (profile.limit(Resource.CPU_TIME) + 999) / 1_000 + CPU_SLACK_SECONDS;
    }
}
