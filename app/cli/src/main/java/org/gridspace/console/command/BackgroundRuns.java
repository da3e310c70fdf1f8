package org.gridspace.console.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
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
import org.gridspace.console.output.Json;
import org.gridspace.job.OwnerSecret;
import org.jspecify.annotations.Nullable;

/**
 * The programs that this user has running in the background of this machine, or had within a week: of each a file that says which process it is, and one with all that it prints. Thread-safe.
 */
final class BackgroundRuns {
    /** Tells a program's process, and the first job that it makes, its identity. */
    static final String IDENTITY = "gridspace.run";

    private static final Duration KEPT = Duration.ofDays(7);
    private static final String ENTRY = ".run";
    private static final int SHORT = 8;
    private static final int LEAST = 4;

    private final Path folder;

    BackgroundRuns(Path folder) {
        this.folder = folder;
    }

    /** Those of this user. */
    static BackgroundRuns ofThisUser() {
        return new BackgroundRuns(OwnerSecret.localFile().resolveSibling("runs"));
    }

    /**
     * A program.
     *
     * @param name its file, without the folder
     * @param process the number of its process
     * @param begun when that was started, in milliseconds since 1970: other processes have its number later
     * @param output where it prints
     */
    record Run(UUID id, String name, long process, long begun, Path output) {
        /** Its process, if that goes on. */
        Optional<ProcessHandle> alive() {
            return ProcessHandle.of(process).filter(its -> its.isAlive() && begun(its) == begun);
        }

        /** As much of its identity as people type. */
        String shortId() {
            return id.toString().substring(0, SHORT);
        }

        /** What programs may know of it. */
        Map<String, @Nullable Object> json() {
            return Json.object("run", id, "name", name, "process", process, "output", output.toString());
        }

        private static long begun(ProcessHandle process) {
            return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        }
    }

    /** Where a program prints; makes room for it, and removes what is old. */
    Path outputOf(UUID id) throws IOException {
        Files.createDirectories(folder);
        try (Stream<Path> files = Files.list(folder)) {
            for (Path old : files.toList()) {
                FileTime changed = Files.getLastModifiedTime(old);
                if (changed.toInstant().isBefore(Instant.now().minus(KEPT)) && !isOfALivingRun(old)) {
                    Files.deleteIfExists(old);
                }
            }
        }
        return folder.resolve(id + ".log");
    }

    private boolean isOfALivingRun(Path file) {
        String name = file.getFileName().toString();
        return all().stream()
                .anyMatch(run ->
                        name.startsWith(run.id().toString()) && run.alive().isPresent());
    }

    /** This process begins to run a program, maybe in the background: then others are told. */
    void begin(String name) throws IOException {
        String id = System.getProperty(IDENTITY);
        if (id == null) {
            return;
        }
        var entry = new Properties();
        entry.setProperty("name", name);
        entry.setProperty("process", Long.toString(ProcessHandle.current().pid()));
        entry.setProperty("begun", Long.toString(Run.begun(ProcessHandle.current())));
        Path whole = folder.resolve(id + ENTRY);
        Path fresh = folder.resolve(id + ".new");
        try (OutputStream out = Files.newOutputStream(fresh)) {
            entry.store(out, null);
        }
        Files.move(fresh, whole, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The program of that identity, once it has begun. */
    Optional<Run> of(UUID id) {
        return all().stream().filter(run -> run.id().equals(id)).findFirst();
    }

    /** All of them, the oldest first. */
    List<Run> all() {
        List<Run> runs = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.toString().endsWith(ENTRY))
                        .forEach(file -> read(file).ifPresent(runs::add));
            } catch (IOException e) {
                return List.of(); // nobody but its user may look
            }
        }
        runs.sort(Comparator.comparingLong(Run::begun));
        return runs;
    }

    private Optional<Run> read(Path file) {
        var entry = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            entry.load(in);
            String name = file.getFileName().toString();
            UUID id = UUID.fromString(name.substring(0, name.length() - ENTRY.length()));
            return Optional.of(new Run(
                    id,
                    entry.getProperty("name", ""),
                    Long.parseLong(entry.getProperty("process")),
                    Long.parseLong(entry.getProperty("begun")),
                    folder.resolve(id + ".log")));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty(); // no file of ours
        }
    }

    /** The one that somebody means by the beginning of its identity, or by its name: then the latest. */
    Optional<Run> named(String typed) {
        String start = typed.toLowerCase(Locale.ROOT);
        List<Run> begunAlike = all().stream()
                .filter(run -> start.length() >= LEAST && run.id().toString().startsWith(start))
                .toList();
        return begunAlike.size() == 1
                ? Optional.of(begunAlike.get(0))
                : all().stream().filter(run -> run.name().equals(typed)).reduce((older, later) -> later);
    }
}
