package org.gridspace.console.each;

import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.disk.TreeDeleter;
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
    private static final int MAX_UNDECLARED = 5;

    /** The exit code of a command that has run out of time. */
    static final int TIMED_OUT = -1;

    /**
     * The settings that all commands share.
     *
     * @param timeoutMillis 0 for no limit
     * @param variables changes to the environment, in which an empty value removes a variable
     * @param delayMillis the pause before another attempt
     * @param streams the folder in which the output of all attempts is appended, or null to keep only that of the last
     */
    record Settings(
            int attempts,
            long timeoutMillis,
            Map<String, String> variables,
            long delayMillis,
            @Nullable String streams) implements Serializable {
        Settings(int attempts, long timeoutMillis, Map<String, String> variables) {
            this(attempts, timeoutMillis, variables, 0, null);
        }
    }

    /**
     * The files that a command needs and makes, under names that are relative to its working directory.
     *
     * @param named the paths in its text, if it runs among the user's files
     * @param isOwn whether the command gets a new directory, rather than that of the process
     */
    record Folder(List<GridFile> sent, List<String> returned, List<String> named, boolean isOwn)
            implements Serializable {}

    /**
     * The outcome of a command.
     *
     * @param outputs for each name that it is to return, what it has left there or null; empty if it has failed
     * @param undeclared some of the other files that it has made
     * @param isReused whether it comes from the cache
     */
    record Result(
            int exitCode,
            long startMillis,
            long ranMillis,
            @Nullable GridFile out,
            @Nullable GridFile err,
            List<OutputWatch.@Nullable Output> outputs,
            List<String> undeclared,
            boolean isReused)
            implements Serializable {}

    /** Returns the text of the command, by which inspection clients name it. */
    @Override
    public String toString() {
        return line;
    }

    /** Runs the command until it succeeds or has used its attempts. */
    Result run() throws Exception {
        return runWith(List.of());
    }

    /** Like {@link #run()}, for a command whose outputs are among the user's files. */
    Result run(OutputWatch.Running running) throws Exception {
        List<OutputWatch> watches = watchesIn(Path.of(""));
        running.add(watches);
        try {
            begin(watches);
            return runWith(watches);
        } finally {
            running.remove(watches);
        }
    }

    private Result runWith(List<OutputWatch> watches) throws Exception {
        Result result = attempt(settings.attempts() == 1, watches);
        for (int done = 1; result == null; done++) {
            TimeUnit.MILLISECONDS.sleep(settings.delayMillis());
            result = attempt(settings.attempts() == done + 1, watches);
        }
        return result;
    }

    private List<OutputWatch> watchesIn(Path directory) {
        return folder == null
                ? List.of()
                : folder.returned().stream()
                        .map(name -> new OutputWatch(directory.resolve(name), folder.named(), folder.isOwn()))
                        .toList();
    }

    private static List<OutputWatch> begin(List<OutputWatch> watches) throws IOException {
        for (OutputWatch watch : watches) {
            watch.begin();
        }
        return watches;
    }

    private @Nullable Result attempt(boolean isLast, List<OutputWatch> here) throws Exception {
        Path streams = settings.streams() == null ? GridFile.tempFolder() : Path.of(settings.streams());
        Path directory = folder == null || !folder.isOwn() ? null : prepare(folder);
        List<OutputWatch> watches = directory == null ? here : begin(watchesIn(directory));
        long startMillis = System.currentTimeMillis();
        int exitCode = CommandProcess.run(this, directory, streams);
        long ranMillis = System.currentTimeMillis() - startMillis;
        if (exitCode == 128 + 15 || exitCode == 128 + 9) {
            TimeUnit.SECONDS.sleep(1); // if the signal is on its way to the worker too, the command runs again
        }
        if (exitCode != 0 && !isLast) {
            return null;
        }
        List<OutputWatch.@Nullable Output> outputs = new ArrayList<>();
        List<String> undeclared = new ArrayList<>();
        if (exitCode == 0 && folder != null) {
            for (OutputWatch watch : watches) {
                outputs.add(watch.end());
            }
            undeclared.addAll(directory == null ? List.of() : undeclaredIn(directory, folder));
        }
        return new Result(
                exitCode,
                startMillis,
                ranMillis,
                unlessEmpty(streams, "out"),
                unlessEmpty(streams, "err"),
                outputs,
                undeclared,
                false);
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
        for (GridFile file : files.sent()) {
            Path place = directory.resolve(file.name());
            TreeDeleter.tryDelete(place); // a sent folder may contain other sent or returned names
            file.saveAs(place);
        }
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
}
