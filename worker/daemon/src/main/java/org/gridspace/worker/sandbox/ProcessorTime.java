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
 * The processor time of a process and of what it started, read from {@code /proc}. Thread-safe. The
 * descendants are looked up once: a child starts no more processes after it is ready.
 */
final class ProcessorTime {
    private static final String RUNNABLE = ") R";

    private final ProcessHandle outermost;
    private List<ProcessHandle> processes = List.of(); // guarded by this

    ProcessorTime(ProcessHandle outermost) {
        this.outermost = outermost;
    }

    private synchronized List<ProcessHandle> processes() {
        if (processes.isEmpty()) {
            processes =
                    Stream.concat(Stream.of(outermost), outermost.descendants()).toList();
        }
        return processes;
    }

    /** Whether a thread computes just now, or would if it had a processor; false of what has ended, and where there is no {@code /proc}. */
    boolean isComputing() {
        for (ProcessHandle process : processes()) {
            try (DirectoryStream<Path> threads =
                    Files.newDirectoryStream(Path.of("/proc", String.valueOf(process.pid()), "task"))) {
                for (Path thread : threads) {
                    String line = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
                    if (line.startsWith(RUNNABLE, line.lastIndexOf(')'))) { // its name is in parentheses
                        return true;
                    }
                }
            } catch (IOException | DirectoryIteratorException e) {
                continue; // a thread or a process has ended
            }
        }
        return false;
    }

    /** The sum so far, in nanoseconds; of processes that have ended it knows nothing more. */
    long nanos() {
        long sum = 0;
        for (ProcessHandle process : processes()) {
            sum += process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
        }
        return sum;
    }
}
