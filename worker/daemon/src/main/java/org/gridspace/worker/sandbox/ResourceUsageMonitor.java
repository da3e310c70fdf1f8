package org.gridspace.worker.sandbox;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the limits on memory and scratch space by measuring a sandbox process from outside. It is used for processes
 * that is not unconfined. The measured memory includes temporary files in memory, and the
 * kernel's buffers for the process.
 *
 * <p>The kernel's resource limits are not enough: the data limit leaves room for large stacks and ignores shared memory
 * and buffers, and bubblewrap's tmpfs can hold millions of files. The monitor runs while the process has a job. It
 * checks the process's own memory ten times a second, and everything that is expensive to measure less often.
 *
 * <p>A worker that may not {@linkplain ProcessMemory#isInspectable inspect} the process uses a coarser estimate of the
 * buffers, and measures scratch space as the process's user.
 */
final class ResourceUsageMonitor {
    private static final long PAUSE_NANOS = 100_000_000;
    private static final long LONG_PAUSE_NANOS = 5 * PAUSE_NANOS;

    /** An expensive measurement is repeated after this multiple of its duration, or after the long pause. */
    private static final long PAUSE_FACTOR = 100;

    /** Less than the CPU time needed to create ten thousand files. */
    private static final long WORTH_COUNTING_NANOS = 20_000_000;

    /** Kernel memory for one file in a tmpfs. */
    private static final long INODE_BYTES = 1024;

    private static final int MAX_FAILURES = 3;

    private final ProcessHandle outermost;
    private final CpuTimeReader cpuTime;
    private final SandboxProfile profile;
    private final Layout layout;
    private final long maxMemory;
    private final boolean isInspectable;
    private final Watchdog watchdog;
    private final ExitState exitState;
    private final @Nullable StartedPrograms programs;
    private final ResultBufferFiles buffers;
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private long nextLookNanos = System.nanoTime() + PAUSE_NANOS; // confined to the watchdog thread
    private @Nullable ProcessHandle java; // confined to the measuring thread, as are all below
    private long nextEstimateNanos = System.nanoTime();
    private long nextCountNanos = System.nanoTime() + LONG_PAUSE_NANOS;
    private long countedAtNanos;
    private long kernelBytes;
    private long otherBytes;
    private long fileCount;
    private long scratchBytes;
    private int failures;

    /**
     * Describes where the resources of a process are.
     *
     * @param isIsolated whether the process runs under bubblewrap
     * @param scratch the scratch directory as the process sees it, or null if it has none
     * @param disk its directory on disk as the worker sees it, or null if it has none
     */
    record Layout(
            boolean isIsolated,
            @Nullable Path scratch,
            @Nullable Path disk) {}

    ResourceUsageMonitor(
            ProcessHandle outermost,
            CpuTimeReader cpuTime,
            SandboxProcessContext context,
            Layout layout,
            ExitState exitState,
            @Nullable StartedPrograms programs,
            ResultBufferFiles buffers) {
        this.buffers = buffers;
        this.outermost = outermost;
        this.programs = programs;
        this.java = programs == null ? null : programs.java();
        this.cpuTime = cpuTime;
        this.profile = context.profile();
        this.layout = layout;
        this.maxMemory = new KernelLimits(profile).memory();
        // Decided before the job's code runs, so that a task cannot choose the coarser measurement.
        this.isInspectable = new ProcessMemory(folderOf(outermost)).isInspectable();
        this.watchdog = context.watchdog();
        this.exitState = exitState;
    }

    /**
     * Schedules a measurement if one is due, and returns the number of nanoseconds until the next one. Called by the
     * watchdog, which must not block.
     */
    long measureIfDue(long nowNanos) {
        if (nextLookNanos - nowNanos <= 0) {
            nextLookNanos = nowNanos + PAUSE_NANOS;
            if (exitState.isOpen() && isScheduled.compareAndSet(false, true)) {
                watchdog.runOnHelperThread(this::measure);
            }
        }
        return nextLookNanos - nowNanos;
    }

    private void measure() {
        try {
            checkMemory();
            checkPrograms();
            checkScratchIfDue();
            checkBuffers();
            failures = 0;
        } catch (IOException | RuntimeException e) { // a process must not run on without being measured
            boolean isExiting = new ProcessMemory(folderOf(java == null ? outermost : java)).isExiting();
            if (!isExiting && ++failures == MAX_FAILURES && exitState.isOpen()) {
                exitState.kill(
                        new ExitReason("was killed because its resource usage cannot be measured: " + e.getMessage()));
            }
        } finally {
            isScheduled.set(false);
        }
    }

    private void checkMemory() throws IOException {
        var memory = new ProcessMemory(folderOf(java()));
        estimateIfDue(memory);
        long withoutFiles = memory.privateBytes() + otherBytes + kernelBytes;
        long temporary = temporaryBytes(maxMemory - withoutFiles);
        long all = withoutFiles + temporary;
        if (all > maxMemory) {
            List<ProcessHandle> started = outermost.descendants().toList();
            exitState.kill(ExitReason.measured(
                    Resource.NATIVE_MEMORY,
                    "it used " + (all >> 20) + " MiB of memory" + including(temporary, "temporary files")
                            + including(kernelBytes, "pipes, sockets and file locks")
                            + including(otherBytes, "shared memory and child processes") + "; the policy allows "
                            + (maxMemory >> 20) + " MiB in total"));
            started.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void checkPrograms() {
        long bytes = 0;
        for (ProcessHandle each : programs == null ? List.<ProcessHandle>of() : programs.all()) {
            bytes += readOrZero(new ProcessMemory(folderOf(each))::proportionalBytes);
        }
        if (bytes > profile.programMemory()) {
            exitState.kill(ExitReason.measured(
                    Resource.PROGRAM_MEMORY,
                    "its programs used " + (bytes >> 20) + " MiB of memory; the policy allows "
                            + Resource.PROGRAM_MEMORY.format(profile.programMemory())
                            + ", and the job option programMemory asks for more"));
        }
    }

    private void checkBuffers() {
        long limit = profile.limit(Resource.RESULT);
        if (buffers.longest() > limit) {
            exitState.kill(ExitReason.measured(
                    Resource.RESULT,
                    "it wrote more than " + Resource.RESULT.format(limit) + " into a file for results"));
        }
    }

    private static String including(long bytes, String what) {
        return bytes >> 20 == 0 ? "" : ", including " + (bytes >> 20) + " MiB of " + what;
    }

    private void estimateIfDue(ProcessMemory memory) throws IOException {
        long start = System.nanoTime();
        if (nextEstimateNanos - start > 0) {
            return;
        }
        if (layout.isIsolated()) { // programs have their own limit, and all shared memory is in scratch space
            kernelBytes = kernelBytesOf(memory, profile.hosts().isEmpty());
        } else {
            estimateWithoutIsolation(memory);
        }
        long end = System.nanoTime();
        nextEstimateNanos = end + Math.min(LONG_PAUSE_NANOS, PAUSE_FACTOR * (end - start));
    }

    private long kernelBytesOf(ProcessMemory memory, boolean hasOwnNetwork) throws IOException {
        return isInspectable ? memory.kernelBytes(hasOwnNetwork, maxMemory) : memory.visibleKernelBytes(hasOwnNetwork);
    }

    /** Adds up what can be read, because child processes may exit at any time. */
    private void estimateWithoutIsolation(ProcessMemory memory) {
        otherBytes = readOrZero(memory::sharedBytes);
        kernelBytes = readOrZero(() -> kernelBytesOf(memory, false));
        for (ProcessHandle each : programs == null ? outermost.descendants().toList() : List.<ProcessHandle>of()) {
            var child = new ProcessMemory(folderOf(each));
            otherBytes += readOrZero(child::privateBytes) + readOrZero(child::sharedBytes);
        }
    }

    private interface Reading {
        long bytes() throws IOException;
    }

    private static long readOrZero(Reading reading) {
        try {
            return reading.bytes();
        } catch (IOException e) {
            return 0;
        }
    }

    /**
     * Returns the memory that the private tmpfs takes.
     *
     * @param room an amount up to which the result may be that of the last count
     */
    private long temporaryBytes(long room) throws IOException {
        Path scratch = layout.scratch();
        if (scratch == null || !layout.isIsolated()) {
            return 0;
        }
        if (isInspectable) {
            File files = mounted(scratch).toFile();
            scratchBytes = files.getTotalSpace() - files.getFreeSpace();
        } else if (scratchBytes > 0 && scratchBytes > room - fileCount * INODE_BYTES) {
            countMounted(scratch); // the task may have deleted files since
        }
        return scratchBytes + fileCount * INODE_BYTES;
    }

    private void countMounted(Path scratch) throws IOException {
        FileSystemStatus status = isInspectable || !LaunchPlan.dropsRoot()
                ? FileSystemStatus.of(mounted(scratch))
                : FileSystemStatus.asUser(
                        Files.getAttribute(folderOf(outermost), "unix:uid").toString(), mounted(scratch));
        scratchBytes = status.usedBytes();
        fileCount = status.inodes() - status.freeInodes() - 1; // minus the directory
    }

    /** Counts the files in scratch space, but only if the process has used CPU time since the last count. */
    private void checkScratchIfDue() throws IOException {
        Path scratch = layout.scratch();
        long start = System.nanoTime();
        if (scratch == null || nextCountNanos - start > 0) {
            return;
        }
        nextCountNanos = start + LONG_PAUSE_NANOS;
        long nanos = cpuTime.nanos();
        if (nanos - countedAtNanos < WORTH_COUNTING_NANOS) {
            return;
        }
        long maxFiles = profile.limit(Resource.FILES);
        if (layout.isIsolated()) {
            countMounted(scratch);
        } else {
            ScratchUsage usage = ScratchUsage.of(scratch, maxFiles);
            nextCountNanos += 10 * (System.nanoTime() - start); // walking a large tree takes long
            fileCount = usage.files();
            checkScratchSize(usage.bytes());
        }
        countedAtNanos = nanos;
        checkDisk(maxFiles);
        if (fileCount > maxFiles) {
            exitState.kill(ExitReason.measured(
                    Resource.FILES, "its job has " + fileCount + " files; the policy allows " + maxFiles));
        }
    }

    private void checkDisk(long maxFiles) throws IOException {
        Path disk = layout.disk();
        if (disk == null) {
            return;
        }
        long start = System.nanoTime();
        ScratchUsage usage = ScratchUsage.of(disk, maxFiles);
        nextCountNanos += 10 * (System.nanoTime() - start);
        if (usage.bytes() > profile.limit(Resource.DISK) || usage.files() > maxFiles) {
            exitState.kill(ExitReason.measured(
                    usage.files() > maxFiles ? Resource.FILES : Resource.DISK,
                    "its temporary folders have " + usage.files() + " files of " + (usage.bytes() >> 20)
                            + " MiB; the policy allows " + maxFiles + " of "
                            + Resource.DISK.format(profile.limit(Resource.DISK))));
        }
    }

    private void checkScratchSize(long bytes) {
        long limit = profile.limit(Resource.SCRATCH);
        if (bytes > limit) {
            exitState.kill(ExitReason.measured(
                    Resource.SCRATCH,
                    "its temporary files take " + (bytes >> 20) + " MiB; the policy allows "
                            + Resource.SCRATCH.format(limit)));
        }
    }

    /** Returns the path through which the worker reaches a directory of an isolated process. */
    private Path mounted(Path inside) throws IOException {
        return folderOf(java()).resolve("root" + inside);
    }

    private static Path folderOf(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    /** Returns the JVM. Under bubblewrap, it is the innermost process. */
    private ProcessHandle java() throws IOException {
        ProcessHandle known = layout.isIsolated() ? java : outermost;
        if (known == null) {
            known = outermost
                    .descendants()
                    .filter(each -> each.children().findAny().isEmpty())
                    .findFirst()
                    .orElseThrow(() -> new IOException("the JVM process no longer exists"));
            java = known;
        }
        return known;
    }
}
