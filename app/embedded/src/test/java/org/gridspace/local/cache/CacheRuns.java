package org.gridspace.local.cache;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.cache.SavedFailure;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;

/** Runs programs one after the other with one cache. The cache moves before each run, so that this process sees it as a new one would. */
final class CacheRuns {
    private static final String DIRECTORY = "gridspace.cache.directory";
    private static final Pattern SUMMARY = Pattern.compile("([\\d,]+) results? reused, ([\\d,]+) computed");
    private static final AtomicInteger PLACES = new AtomicInteger();

    private final Path parent;
    private Path cache;

    /** The result of a program, and what it has printed. The counts are those of all its jobs. */
    record Run<T>(T value, String printed) {
        long reused() {
            return count(1);
        }

        long computed() {
            return count(2);
        }

        private long count(int group) {
            return SUMMARY.matcher(printed)
                    .results()
                    .mapToLong(found -> Long.parseLong(found.group(group).replace(",", "")))
                    .sum();
        }
    }

    /** The part of a program that uses its job. */
    interface Program<T> {
        T run(GridExecutor pool) throws Exception;
    }

    CacheRuns(Path parent) throws IOException {
        this.parent = parent;
        this.cache = Files.createDirectory(nextPlace());
    }

    private Path nextPlace() {
        return parent.resolve("cache-" + PLACES.incrementAndGet());
    }

    List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(cache)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** Returns runs that start with what this cache has now. */
    CacheRuns copy() throws IOException {
        var copy = new CacheRuns(parent);
        for (Path file : files()) {
            Path target = copy.cache.resolve(cache.relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
        return copy;
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava")
    <T> Run<T> run(Callable<T> program) throws Exception {
        cache = Files.move(cache, nextPlace());
        var printed = new ByteArrayOutputStream();
        PrintStream original = System.err;
        System.setProperty(DIRECTORY, cache.toString());
        System.setProperty(SavedFailure.PROPERTY, "false");
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            T value = program.call();
            return new Run<>(value, printed.toString(StandardCharsets.UTF_8));
        } finally {
            System.setErr(original);
            System.clearProperty(DIRECTORY);
            System.clearProperty(SavedFailure.PROPERTY);
        }
    }

    <T> Run<T> run(Grid grid, Program<T> program) throws Exception {
        return run(grid, JobOptions.builder().cache("test").build(), program);
    }

    <T> Run<T> run(Grid grid, JobOptions options, Program<T> program) throws Exception {
        return run(() -> {
            try (GridExecutor pool = grid.executor("cached", options)) {
                return program.run(pool);
            }
        });
    }
}
