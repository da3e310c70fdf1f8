package org.gridspace.benchmarks.scale;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.benchmarks.process.ChildProcess;

/**
 * A sample of the kernel's counters for some processes together. Immutable.
 *
 * @param written the bytes written to sockets and files so far, with the overhead of TLS but not that of TCP
 * @param read the bytes read, likewise
 */
record ProcessCounters(long threads, long written, long read) {
    private static final String SOCKET = "socket:[";

    static ProcessCounters of(List<ChildProcess> processes) throws IOException {
        long threads = 0;
        long written = 0;
        long read = 0;
        for (ChildProcess process : processes) {
            threads += number(folder(process).resolve("status"), "Threads:");
            written += number(folder(process).resolve("io"), "wchar:");
            read += number(folder(process).resolve("io"), "rchar:");
        }
        return new ProcessCounters(threads, written, read);
    }

    /** Returns the inodes of the sockets that a process has open. */
    static Set<String> sockets(ChildProcess process) throws IOException {
        Set<String> inodes = new HashSet<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(folder(process).resolve("fd"))) {
            for (Path file : files) {
                try {
                    String target = Files.readSymbolicLink(file).toString();
                    if (target.startsWith(SOCKET)) {
                        inodes.add(target.substring(SOCKET.length(), target.length() - 1));
                    }
                } catch (NoSuchFileException e) {
                    // the file has just been closed
                }
            }
        }
        return inodes;
    }

    private static Path folder(ChildProcess process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    /** Returns the number that follows a label at the start of a line, or {@link Long#MAX_VALUE} for "unlimited". */
    static long number(Path file, String label) throws IOException {
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(label)) {
                String word = line.substring(label.length()).strip().split("\\s", -1)[0];
                return word.matches("\\d+") ? Long.parseLong(word) : Long.MAX_VALUE;
            }
        }
        throw new IOException(file + " has no line that starts with '" + label + "'");
    }
}
