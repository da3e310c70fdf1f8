package org.gridspace.worker.sandbox;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the CPU time of a process and its descendants from {@code /proc}. Unless tasks may start programs, the descendants
 * are looked up only once after the process has {@linkplain #started started}. Thread-safe.
 */
final class CpuTimeReader {
    private static final String RUNNABLE = ") R";

    private static final boolean HAS_PROC = Files.exists(Path.of("/proc/self/stat"));
    private static final int MAX_STAT_BYTES = 1024;
    private static final long LISTING_NANOS = 100_000_000;

    /** Linux reports times in ticks of this length, whatever its timer. */
    private static final long TICK_NANOS = 10_000_000;

    private final ProcessHandle outermost;
    private final boolean hasPrograms;

    @GuardedBy("this")
    private List<ProcessHandle> processes = List.of();

    @GuardedBy("this")
    private long listedAtNanos;

    CpuTimeReader(ProcessHandle outermost, boolean hasPrograms) {
        this.hasPrograms = hasPrograms;
        this.outermost = outermost;
    }

    /** Reports that the JVM is running. An earlier measurement may have seen only the programs that launch it. */
    synchronized void started() {
        processes = List.of();
    }

    /** Returns the process and its descendants. */
    synchronized List<ProcessHandle> processes() {
        if (processes.isEmpty() || hasPrograms && System.nanoTime() - listedAtNanos > LISTING_NANOS) {
            listedAtNanos = System.nanoTime();
            processes =
                    Stream.concat(Stream.of(outermost), outermost.descendants()).toList();
        }
        return processes;
    }

    /**
     * Returns whether any thread is running or runnable. Returns false if the processes have exited or there is no
     * {@code /proc}.
     */
    boolean isComputing() {
        for (ProcessHandle process : processes()) {
            try (DirectoryStream<Path> threads =
                    Files.newDirectoryStream(Path.of("/proc", String.valueOf(process.pid()), "task"))) {
                for (Path thread : threads) {
                    String line = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
                    if (line.startsWith(RUNNABLE, line.lastIndexOf(')'))) { // the state follows the name in parentheses
                        return true;
                    }
                }
            } catch (IOException | DirectoryIteratorException e) {
                continue; // the thread or process has exited
            }
        }
        return false;
    }

    /** Returns the total CPU time so far, in nanoseconds. A program that has exited counts for its parent. */
    long nanos() {
        long sum = 0;
        for (ProcessHandle process : processes()) {
            sum += HAS_PROC
                    ? nanosInProc(process)
                    : process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
        }
        return sum;
    }

    /** Unlike {@link ProcessHandle#info}, this does not also look up the command line and the user. */
    private long nanosInProc(ProcessHandle process) {
        try (var in = new FileInputStream("/proc/" + process.pid() + "/stat")) {
            String line = new String(in.readNBytes(MAX_STAT_BYTES), StandardCharsets.ISO_8859_1);
            String[] fields = line.substring(line.lastIndexOf(')') + 1)
                    .split(" ", 17); // from the second field of proc_pid_stat(5)
            long ticks = 0;
            for (int i = 12; i < (hasPrograms ? 16 : 14) && fields.length == 17; i++) {
                ticks += Long.parseLong(fields[i]);
            }
            return process.isAlive() ? ticks * TICK_NANOS : 0; // otherwise another process may have its ID
        } catch (IOException e) {
            return 0; // the process has exited
        }
    }
}
