package org.gridspace.console.each;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.gridspace.task.GridFile;
import org.jspecify.annotations.Nullable;

/**
 * One command with its files, which is an element of the mapping. Immutable.
 *
 * @param number its number, from 1
 * @param part its standard input, if it has any
 * @param folder the files that it needs and makes, or null if none are declared
 */
record ShellCommand(
        long number,
        String line,
        @Nullable GridFile part,
        @Nullable Folder folder,
        Settings settings) implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final long GRACE_MILLIS = 300;
    private static final int MAX_UNDECLARED = 5;

    /** The exit code of a command that has run out of time. */
    static final int TIMED_OUT = -1;

    /**
     * The settings that all commands share.
     *
     * @param timeoutMillis 0 for no limit
     * @param variables changes to the environment, in which an empty value removes a variable
     */
    record Settings(int attempts, long timeoutMillis, Map<String, String> variables) implements Serializable {}

    /**
     * The files that a command needs and makes, under names that are relative to its working directory.
     *
     * @param isOwn whether the command gets a new directory, rather than that of the process
     */
    record Folder(List<GridFile> sent, List<String> returned, boolean isOwn) implements Serializable {}

    /**
     * The outcome of a command.
     *
     * @param files for each name that it is to return, the file or null; empty if it has failed
     * @param undeclared some of the other files that it has made
     */
    record Result(
            int exitCode,
            long startMillis,
            long ranMillis,
            @Nullable GridFile out,
            @Nullable GridFile err,
            List<@Nullable GridFile> files,
            List<String> undeclared)
            implements Serializable {}

    /** Runs the command until it succeeds or has used its attempts. */
    Result run() throws Exception {
        Result result = attempt(settings.attempts() == 1);
        for (int done = 1; result == null; done++) {
            result = attempt(settings.attempts() == done + 1);
        }
        return result;
    }

    private @Nullable Result attempt(boolean isLast) throws Exception {
        Path streams = GridFile.tempFolder();
        var builder = new ProcessBuilder("bash", "-c", line)
                .redirectOutput(streams.resolve("out").toFile())
                .redirectError(streams.resolve("err").toFile());
        Map<String, String> environment = builder.environment();
        settings.variables()
                .forEach((name, value) -> environment.compute(name, (same, old) -> value.isEmpty() ? null : value));
        environment.put("PARALLEL_SEQ", Long.toString(number));
        Path directory = folder == null || !folder.isOwn() ? null : prepare(folder);
        builder.directory(directory == null ? null : directory.toFile());
        long startMillis = System.currentTimeMillis();
        int exitCode = execute(builder);
        long ranMillis = System.currentTimeMillis() - startMillis;
        if (exitCode != 0 && !isLast) {
            return null;
        }
        List<@Nullable GridFile> files = new ArrayList<>();
        List<String> undeclared = new ArrayList<>();
        if (exitCode == 0 && folder != null) {
            folder.returned().stream()
                    .map(name -> directory == null ? Path.of(name) : directory.resolve(name))
                    .forEach(path -> files.add(Files.exists(path) ? GridFile.of(path) : null));
            undeclared.addAll(directory == null ? List.of() : undeclaredIn(directory, folder));
        }
        return new Result(
                exitCode,
                startMillis,
                ranMillis,
                unlessEmpty(streams, "out"),
                unlessEmpty(streams, "err"),
                files,
                undeclared);
    }

    private static @Nullable GridFile unlessEmpty(Path streams, String name) {
        return new File(streams.toFile(), name).length() == 0 ? null : GridFile.of(streams.resolve(name));
    }

    private static Path prepare(Folder files) throws IOException {
        Path directory = GridFile.tempFolder();
        for (String name : files.returned()) {
            Files.createDirectories(directory.resolve(name).resolveSibling(""));
        }
        // Copies, because programs such as tar and gzip treat links differently.
        files.sent().forEach(file -> file.saveAs(directory.resolve(file.name())));
        return directory;
    }

    private static List<String> undeclaredIn(Path directory, Folder files) throws IOException {
        List<Path> known = Stream.concat(files.sent().stream().map(GridFile::name), files.returned().stream())
                .map(name -> directory.resolve(name).normalize())
                .toList();
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(
                            path -> Files.isRegularFile(path) && known.stream().noneMatch(path::startsWith))
                    .limit(MAX_UNDECLARED)
                    .map(path -> directory.relativize(path).toString())
                    .toList();
        }
    }

    private int execute(ProcessBuilder builder) throws Exception {
        try (InputStream input = part == null ? null : part.open()) {
            Process process = builder.redirectInput(
                            input == null
                                    ? ProcessBuilder.Redirect.from(new File("/dev/null"))
                                    : ProcessBuilder.Redirect.PIPE)
                    .start();
            try {
                FutureTask<Long> feeding = input == null ? null : feed(input, process);
                if (!process.waitFor(
                        settings.timeoutMillis() == 0 ? Integer.MAX_VALUE * 1_000L : settings.timeoutMillis(),
                        TimeUnit.MILLISECONDS)) {
                    return TIMED_OUT;
                } else if (feeding != null && feeding.isDone()) {
                    feeding.get();
                }
                return process.exitValue();
            } finally {
                if (process.isAlive()) {
                    stop(process.descendants().toList(), process.toHandle());
                }
            }
        }
    }

    /** Fails if the input cannot be read, but not if the command stops reading it. */
    private static FutureTask<Long> feed(InputStream input, Process process) {
        var feeding =
                new FutureTask<Long>(() -> {
                    byte[] buffer = new byte[1 << 16];
                    long bytes = 0;
                    for (int count = input.read(buffer);
                            count >= 0 && write(buffer, count, process);
                            count = input.read(buffer)) {
                        bytes += count;
                    }
                    return bytes;
                }) {
                    @Override
                    protected void done() { // only now does the command see the end of its input
                        write(null, 0, process);
                    }
                };
        new Thread(feeding, "gridspace-each-input").start(); // It ends with the command.
        return feeding;
    }

    /** @param bytes null to close the stream */
    private static boolean write(byte @Nullable [] bytes, int count, Process process) {
        try {
            OutputStream out = process.getOutputStream();
            if (bytes == null) {
                out.close();
            } else {
                out.write(bytes, 0, count);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Asks processes to end, and kills those that do not. */
    static void stop(List<ProcessHandle> descendants, @Nullable ProcessHandle first) {
        List<ProcessHandle> all =
                Stream.concat(Stream.ofNullable(first), descendants.stream()).toList();
        all.forEach(ProcessHandle::destroy);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(GRACE_MILLIS);
        while (all.stream().anyMatch(ProcessHandle::isAlive) && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        all.forEach(ProcessHandle::destroyForcibly);
    }
}
