package org.gridspace.worker.sandbox;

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
 * Reads the CPU time of a process and its descendants from {@code /proc}. The descendants are looked up only once,
 * because a sandbox process starts no further processes after it is ready. Thread-safe.
 */
final class CpuTimeReader {
    private static final String RUNNABLE = ") R";

    private final ProcessHandle outermost;
    private List<ProcessHandle> processes = List.of(); // guarded by this

    CpuTimeReader(ProcessHandle outermost) {
        this.outermost = outermost;
    }

    /** Returns the process and its descendants. */
    synchronized List<ProcessHandle> processes() {
        if (processes.isEmpty()) {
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

    /** Returns the total CPU time so far, in nanoseconds. Processes that have exited are not included. */
    long nanos() {
        long sum = 0;
        for (ProcessHandle process : processes()) {
            sum += process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
        }
        return sum;
    }
}
