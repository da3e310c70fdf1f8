package org.gridspace.worker.sandbox;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads from {@code /proc} how much memory one process uses, including what the kernel holds on its behalf. Where the
 * kernel does not report the size of an object, the largest size that the {@link SystemCallFilter} allows is assumed.
 * All results are in bytes. Immutable.
 */
final class ProcessMemory {
    private static final long PIPE_BYTES = 64 << 10;

    /** Overhead of an Internet socket, in addition to its queued data. */
    private static final long SOCKET_BYTES = 16 << 10;

    /** The charge for a file lock or epoll registration. It exceeds their size because listing them takes CPU time. */
    private static final long REGISTRATION_BYTES = 4 << 10;

    /** Number of Unix sockets that a JVM opens for itself. */
    private static final int JVM_SOCKETS = 2;

    private static final String TIME_WAIT = "06";

    private final Path process;

    /** @param process the process's directory in {@code /proc} */
    ProcessMemory(Path process) {
        this.process = process;
    }

    /**
     * Returns the private memory, whether resident or swapped out, and the page tables.
     *
     * @throws IOException if the process or its first thread has exited
     */
    long privateBytes() throws IOException {
        String status = lines(process.resolve("status"));
        if (status.contains("\nState:\tZ")) { // the other threads may still run
            throw new IOException("the main thread of the sandbox process has exited");
        }
        long kib = 0;
        for (String field : List.of("RssAnon:", "VmSwap:", "VmPTE:", "HugetlbPages:")) {
            kib += number(status, field).orElse(0);
        }
        return kib << 10;
    }

    /** Returns whether all threads have given up their memory. The kernel may need a while to free it. */
    boolean isExiting() {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
            for (Path thread : threads) {
                if (number(lines(thread.resolve("status")), "RssAnon:").isPresent()) {
                    return false;
                }
            }
            return true;
        } catch (IOException | DirectoryIteratorException e) {
            return false;
        }
    }

    /** Returns the memory that no file holds. A page that processes share counts in part. */
    long proportionalBytes() throws IOException {
        try {
            String sums = lines(process.resolve("smaps_rollup"));
            OptionalLong anonymous = number(sums, "Pss_Anon:");
            if (anonymous.isPresent()) {
                return (anonymous.getAsLong()
                                + number(sums, "Pss_Shmem:").orElse(0)
                                + number(sums, "SwapPss:").orElse(0))
                        << 10;
            }
        } catch (AccessDeniedException | NoSuchFileException e) {
            return privateBytes();
        }
        return privateBytes();
    }

    /** Returns the highest peak of resident memory among the processes, or -1 if there is none to read. */
    static long peakBytes(List<ProcessHandle> processes) {
        long kib = -1;
        for (ProcessHandle each : processes) {
            try {
                Path status = Path.of("/proc", Long.toString(each.pid()), "status");
                kib = Math.max(kib, number(lines(status), "VmHWM:").orElse(-1));
            } catch (IOException e) {
                continue; // the process has exited, or there is no /proc
            }
        }
        return kib < 0 ? -1 : kib << 10;
    }

    /** Returns the mapped shared memory: anonymous, System V, POSIX and memory files. */
    long sharedBytes() throws IOException {
        long kib = number(lines(process.resolve("status")), "RssShmem:").orElse(0);
        if (kib == 0) {
            return 0;
        }
        try { // slower, but counts a page once however often it is mapped
            return number(lines(process.resolve("smaps_rollup")), "Pss_Shmem:").orElse(kib) << 10;
        } catch (AccessDeniedException | NoSuchFileException e) {
            return kib << 10;
        }
    }

    /**
     * Returns whether the worker may see the descriptors and mounts of the process. For a process of another user, even
     * root needs {@code CAP_SYS_PTRACE}, which containers lack by default.
     */
    boolean isInspectable() {
        try {
            Files.readSymbolicLink(process.resolve("root"));
            Files.newDirectoryStream(process.resolve("fd")).close();
            return true;
        } catch (IOException e) {
            return !(e instanceof AccessDeniedException); // otherwise the process has exited
        }
    }

    /**
     * Like {@link #kernelBytes}, for a process that is not {@linkplain #isInspectable inspectable}. Every descriptor
     * counts as a pipe. File locks, epoll registrations and the sockets of a shared network are not visible.
     */
    long visibleKernelBytes(boolean hasOwnNetwork) throws IOException {
        return descriptorCount() * PIPE_BYTES + (hasOwnNetwork ? socketBytes(true, Set.of()) : 0);
    }

    private long descriptorCount() throws IOException {
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            return descriptors.count();
        } catch (AccessDeniedException e) { // the size of the descriptor table is an upper bound
            return number(lines(process.resolve("status")), "FDSize:").orElse(0);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Estimates the kernel memory behind the process's file descriptors: the buffers of pipes and sockets, file locks
     * and epoll registrations.
     *
     * @param hasOwnNetwork whether all sockets of the process's network namespace are its own, which includes those
     *     that it has closed or has not accepted yet
     * @param enough an amount above which the result need not be exact
     */
    long kernelBytes(boolean hasOwnNetwork, long enough) throws IOException {
        Set<String> pipes = new HashSet<>();
        Set<String> sockets = new HashSet<>();
        long bytes = 0;
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    String target = Files.readSymbolicLink(descriptor).toString();
                    if (target.startsWith("pipe:[")) {
                        pipes.add(target);
                        continue;
                    }
                    if (target.startsWith("socket:[")) {
                        sockets.add(target.substring("socket:[".length(), target.length() - 1));
                    }
                    bytes += bytes > enough ? 0 : registeredBytes(descriptor, enough);
                } catch (NoSuchFileException e) {
                    continue; // closed in the meantime
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        bytes += pipes.size() * PIPE_BYTES;
        if (hasOwnNetwork || sockets.size() > 1) {
            bytes += socketBytes(hasOwnNetwork, sockets);
        }
        return bytes;
    }

    private long registeredBytes(Path descriptor, long enough) throws IOException {
        long bytes = 0;
        try (BufferedReader info = reader(process.resolve("fdinfo").resolve(descriptor.getFileName()))) {
            for (String line = info.readLine(); line != null && bytes <= enough; line = info.readLine()) {
                if (line.startsWith("lock:") || line.startsWith("tfd:")) {
                    bytes += REGISTRATION_BYTES;
                } else if (line.startsWith("scm_fds:")) { // descriptors in transit, which may be full pipes
                    bytes += number("\n" + line, "scm_fds:").orElse(0) * PIPE_BYTES;
                }
            }
        } catch (IOException e) {
            return bytes; // closed in the meantime
        }
        return bytes;
    }

    private long socketBytes(boolean hasOwnNetwork, Set<String> inodes) throws IOException {
        long bytes = 0;
        for (String table : List.of("tcp", "udp", "tcp6", "udp6")) {
            if (isInUse(table)) {
                bytes += queuedBytes(table, hasOwnNetwork, inodes);
            }
        }
        long unix;
        try (BufferedReader table = reader(process.resolve("net/unix"))) {
            unix = table.lines()
                    .skip(1)
                    .map(row -> row.split(" +", 8))
                    .filter(fields -> fields.length > 6 && (hasOwnNetwork || inodes.contains(fields[6])))
                    .count();
        } catch (NoSuchFileException e) {
            unix = 0;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return unix > JVM_SOCKETS ? bytes + (unix - JVM_SOCKETS) * unixSocketBytes() : bytes;
    }

    /** Checks the summary first, because reading even an empty TCP table scans a large hash table of the kernel. */
    private boolean isInUse(String table) throws IOException {
        Path summary = process.resolve(table.endsWith("6") ? "net/sockstat6" : "net/sockstat");
        return Files.exists(summary)
                && number(lines(summary), table.toUpperCase(Locale.ROOT) + ": inuse")
                                .orElse(0)
                        > 0;
    }

    /** Adds up the send and receive queues in a table of sockets, see proc_net(5). */
    private long queuedBytes(String table, boolean hasOwnNetwork, Set<String> inodes) throws IOException {
        long bytes = 0;
        try (BufferedReader rows = reader(process.resolve("net").resolve(table))) {
            rows.readLine(); // the heading
            for (String row = rows.readLine(); row != null; row = rows.readLine()) {
                String[] fields = row.strip().split(" +", 11);
                if (fields.length > 9
                        && !fields[3].equals(TIME_WAIT)
                        && (hasOwnNetwork || inodes.contains(fields[9]))) {
                    String[] queues = fields[4].split(":", 2);
                    bytes += SOCKET_BYTES + Long.parseLong(queues[0], 16) + Long.parseLong(queues[1], 16);
                }
            }
        }
        return bytes;
    }

    /** Returns what a Unix socket can queue. The last message may exceed the send buffer by the buffer's size. */
    private static long unixSocketBytes() throws IOException {
        Path setting = Path.of("/proc/sys/net/core/wmem_default");
        return 2 * number(Files.exists(setting) ? lines(setting) : "", "").orElse(208 << 10);
    }

    /** Returns the number that follows the given start of one of the {@link #lines}. */
    private static OptionalLong number(String lines, String start) {
        int at = lines.indexOf("\n" + start);
        if (at < 0) {
            return OptionalLong.empty();
        }
        int from = at + 1 + start.length();
        int end = lines.indexOf('\n', from);
        return OptionalLong.of(Long.parseLong(
                lines.substring(from, end < 0 ? lines.length() : end).strip().split(" ", 2)[0]));
    }

    /** Returns the text of a small file, with a line break before each line. */
    private static String lines(Path file) throws IOException {
        try (var in = new BufferedInputStream(Files.newInputStream(file))) { // a setting must be read in one call
            return "\n" + new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private static BufferedReader reader(Path file) throws IOException {
        return Files.newBufferedReader(file, StandardCharsets.ISO_8859_1);
    }
}
