package org.gridspace.worker.sandbox;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;

/** The kernel's resource limits for one child, as {@code prlimit} sets them. Immutable. */
final class KernelLimits {
    private static final long MEBI = 1 << 20;
    private static final long OPEN_FILES = 4_096;

    /** Of a thread's stack, what it uses. */
    private static final long USED_STACK = 128 << 10;

    /** Room for one thread with so much stack, as programs make it that go deep. */
    private static final long LARGE_STACK = 512 * MEBI;

    /** Threads that the JVM itself needs: compiler, collector, housekeeping. */
    private static final long JVM_THREADS = 40;

    /** What the C library may reserve for a thread, without using it. */
    private static final long ARENA = 64 * MEBI;

    /** What a child may map into memory of files that it was granted, all mappings together. */
    private static final long MAPPED_FILES = 8L << 30;

    /** What a child's processor time may exceed two full tasks by: its start, and how late the watch may be. */
    private static final long CPU_SLACK_SECONDS = 10;

    /** From the signal that tells the limit on processor time to the one that can't be ignored. */
    private static final long CPU_GRACE_SECONDS = 5;

    private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4}).*");

    private final SandboxProfile profile;

    KernelLimits(SandboxProfile profile) {
        this.profile = profile;
    }

    /** The most memory that one child can have, in bytes: heap, direct memory, classes, the JVM's own, its threads' stacks. */
    long memory() {
        return profile.limit(Resource.MEMORY)
                + profile.limit(Resource.DIRECT_MEMORY)
                + profile.limit(Resource.METASPACE)
                + profile.limit(Resource.NATIVE_MEMORY)
                + profile.limit(Resource.THREADS) * (profile.everythingInside() ? USED_STACK : MEBI);
    }

    /**
     * What the kernel lets it ask for. It counts a stack as a whole, used or not: where a policy allows many threads, that is far more than
     * they take, and the worker watches what is used ({@link Usage}).
     */
    private long data() {
        return profile.everythingInside() ? memory() + profile.limit(Resource.THREADS) * MEBI + LARGE_STACK : memory();
    }

    /**
     * The most addresses that one child can have in use, in bytes. Far more than it needs: this bounds the kernel's page tables, a 512th of it.
     * Without it, a file of some megabytes that is mapped again and again fills gigabytes with them, which no other limit counts.
     */
    private long addresses() {
        return data() + (profile.limit(Resource.THREADS) + JVM_THREADS) * ARENA + MAPPED_FILES;
    }

    /**
     * Whether the kernel counts a child's processes, and threads, apart from others of the same user. It does so in each user namespace since Linux
     * 5.14; before, a desktop's own hundreds would use up a task's limit.
     *
     * @param ownUser whether the child is a user of its own
     * @param ownNamespace whether it has a user namespace
     * @param release the kernel's, such as {@code 6.1.0-35-amd64}
     */
    static boolean countsApart(boolean ownUser, boolean ownNamespace, String release) {
        Matcher numbers = RELEASE.matcher(release);
        return ownUser
                || ownNamespace
                        && (!numbers.matches()
                                || Integer.parseInt(numbers.group(1)) * 1_000 + Integer.parseInt(numbers.group(2))
                                        >= 5_014);
    }

    /** Limits that every child has where {@code prlimit} is installed, by their names in {@code /proc/PID/limits}. */
    Map<String, Long> promised() {
        return Map.of(
                "Max core file size",
                0L,
                "Max open files",
                OPEN_FILES,
                "Max file size",
                profile.limit(Resource.FILE_SIZE),
                "Max data size",
                data(),
                "Max address space",
                addresses(),
                "Max cpu time",
                cpuSeconds());
    }

    /**
     * What to tell {@code prlimit}.
     *
     * @param countsApart whether processes can be counted, as {@link #countsApart} says
     */
    List<String> options(boolean countsApart) {
        List<String> limits = new ArrayList<>();
        limits.add("--core=0");
        limits.add("--nofile=" + OPEN_FILES);
        limits.add("--fsize=" + profile.limit(Resource.FILE_SIZE));
        limits.add("--data=" + data());
        limits.add("--as=" + addresses());
        limits.add("--cpu=" + cpuSeconds() + ":" + (cpuSeconds() + CPU_GRACE_SECONDS));
        if (countsApart) {
            limits.add("--nproc=" + (profile.limit(Resource.THREADS) + JVM_THREADS));
        }
        return limits;
    }

    /**
     * The kernel's limit is on all that a child ever uses, so it stands behind the watch's, which is on each task: a child
     * that has used one task's worth gets no further task.
     */
    private long cpuSeconds() {
        return 2 * (profile.limit(Resource.CPU_TIME) + 999) / 1_000 + CPU_SLACK_SECONDS;
    }
}
