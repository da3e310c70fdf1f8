package org.gridspace.cli.command.job;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.cli.output.Json;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.gridspace.job.OwnerSecret;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the programs that this user has started in the background on this machine. Each program has one file that
 * identifies its process and one that holds its output. The files of finished programs are kept for a week.
 * Thread-safe.
 */
public final class BackgroundRunRegistry {
    /**
     * The system property that passes the run ID to a program's process. The first job that the program creates uses
     * the same ID.
     */
    static final String RUN_ID_PROPERTY = "gridspace.run";

    private static final Duration RETENTION = Duration.ofDays(7);
    private static final String RUN_FILE_SUFFIX = ".run";
    private static final int SHORT_ID_LENGTH = 8;
    private static final int MIN_ID_PREFIX_LENGTH = 4;

    private final Path folder;

    BackgroundRunRegistry(Path folder) {
        this.folder = folder;
    }

    /** Returns the registry of the current user. */
    public static BackgroundRunRegistry ofThisUser() {
        return new BackgroundRunRegistry(OwnerSecret.localFile().resolveSibling("runs"));
    }

    /**
     * A program that was started in the background.
     *
     * @param name the program's file name, without the directory
     * @param process the process ID
     * @param startMillis the start time of the process in milliseconds since the epoch, needed because process IDs are reused
     * @param output the file that receives the program's output
     */
    public record Run(UUID id, String name, long process, long startMillis, Path output) {
        /** Returns the program's process if it is still running. */
        Optional<ProcessHandle> alive() {
            return ProcessHandle.of(process).filter(handle -> handle.isAlive() && startMillis(handle) == startMillis);
        }

        /** Returns the prefix of the ID that is shown to users. */
        public String shortId() {
            return id.toString().substring(0, SHORT_ID_LENGTH);
        }

        /** Returns the properties of this run for JSON output. */
        public Map<String, @Nullable Object> json() {
            return Json.object("run", id, "name", name, "process", process, "output", output.toString());
        }

        private static long startMillis(ProcessHandle process) {
            return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        }
    }

    /** Creates the private output file for a run, after deleting the files of expired runs. */
    Path outputOf(UUID id) throws IOException {
        OwnFolders.create(folder);
        long oldestMillis = Instant.now().minus(RETENTION).toEpochMilli();
        for (Run run : all()) {
            if (run.output().toFile().lastModified() < oldestMillis
                    && run.alive().isEmpty()) {
                for (String suffix : List.of(".log", RUN_FILE_SUFFIX)) {
                    Files.deleteIfExists(folder.resolve(run.id() + suffix));
                }
            }
        }
        return Files.createFile(folder.resolve(id + ".log"), Os.mode(folder, "rw-------"));
    }

    /**
     * Records that this process has started to run a program. Does nothing unless the process was started in the
     * background.
     */
    public void registerCurrentProcess(String name) throws IOException {
        String id = System.getProperty(RUN_ID_PROPERTY);
        if (id == null) {
            return;
        }
        var entry = new Properties();
        entry.setProperty("name", name);
        entry.setProperty("process", Long.toString(ProcessHandle.current().pid()));
        entry.setProperty("begun", Long.toString(Run.startMillis(ProcessHandle.current())));
        AtomicFiles.write(folder.resolve(id + ".new"), folder.resolve(id + RUN_FILE_SUFFIX), temporary -> {
            try (OutputStream out = Files.newOutputStream(temporary)) {
                entry.store(out, null);
            }
        });
    }

    /** Returns whether a command waits until this process registers itself. */
    public static boolean isAwaited() {
        return System.getProperty(RUN_ID_PROPERTY) != null;
    }

    /** Returns the run with the given ID, or empty if its program has not started yet. */
    Optional<Run> of(UUID id) {
        return all().stream().filter(run -> run.id().equals(id)).findFirst();
    }

    /** Returns all runs, oldest first. */
    List<Run> all() {
        List<Run> runs = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.toString().endsWith(RUN_FILE_SUFFIX))
                        .forEach(file -> read(file).ifPresent(runs::add));
            } catch (IOException e) {
                return List.of(); // only the directory's owner may read it
            }
        }
        runs.sort(Comparator.comparingLong(Run::startMillis));
        return runs;
    }

    private Optional<Run> read(Path file) {
        var entry = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            entry.load(in);
            String name = file.getFileName().toString();
            UUID id = UUID.fromString(name.substring(0, name.length() - RUN_FILE_SUFFIX.length()));
            return Optional.of(new Run(
                    id,
                    entry.getProperty("name", ""),
                    Long.parseLong(entry.getProperty("process")),
                    Long.parseLong(entry.getProperty("begun")),
                    folder.resolve(id + ".log")));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty(); // not a valid run file
        }
    }

    /** Returns the run with the given unique ID prefix, or else the latest run with the given name. */
    Optional<Run> named(String typed) {
        String start = typed.toLowerCase(Locale.ROOT);
        List<Run> prefixMatches = all().stream()
                .filter(run -> start.length() >= MIN_ID_PREFIX_LENGTH
                        && run.id().toString().startsWith(start))
                .toList();
        return prefixMatches.size() == 1
                ? Optional.of(prefixMatches.get(0))
                : all().stream().filter(run -> run.name().equals(typed)).reduce((older, later) -> later);
    }
}
