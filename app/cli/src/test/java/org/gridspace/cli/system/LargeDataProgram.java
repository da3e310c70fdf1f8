package org.gridspace.cli.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;

/**
 * Runs one job whose tasks compute the checksum of some large data. The arguments are the URI of the space, the
 * {@link Kind} of the data, its size in MiB and its seed. Each line of standard input is a step:
 *
 * <ul>
 *   <li>{@code warm N TASKS} runs tasks without the data, this many at a time, until N workers have answered.
 *   <li>{@code read N TASKS} does the same with tasks that read the data.
 * </ul>
 *
 * <p>After each step, the program prints the line and the milliseconds until the last of these answers. It fails if any
 * task fails or finds other data.
 */
public final class LargeDataProgram {
    private static final int MIB = 1 << 20;
    private static final int JAR_BYTES = MIB / 2;
    private static final long TASK_MILLIS = 200;

    /** The ways in which data reaches a task. */
    public enum Kind {
        FILE,
        FOLDER,
        BROADCAST,
        CLASS_PATH
    }

    private LargeDataProgram() {}

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    public static void main(String[] args) throws Exception {
        System.setProperty("gridspace.local-results", "false"); // the workers stand for other machines
        Kind kind = Kind.valueOf(args[1]);
        byte[] data = new byte[Integer.parseInt(args[2]) * MIB];
        new SplittableRandom(Long.parseLong(args[3])).nextBytes(data);
        JobOptions options = prepare(kind, data, Files.createDirectory(Path.of("data-" + args[3])));
        var steps = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (Grid grid = Grid.connect(args[0]);
                GridExecutor pool = grid.executor("large", options)) {
            GridCallable<Long> reading = reading(kind, data, pool);
            for (String step = steps.readLine(); step != null; step = steps.readLine()) {
                List<String> words = List.of(step.split(" "));
                int workers = Integer.parseInt(words.get(1));
                int tasks = Integer.parseInt(words.get(2));
                long millis = step.startsWith("warm")
                        ? run(pool, () -> 0L, 0, workers, tasks)
                        : run(pool, reading, checksum(data), workers, tasks);
                System.out.println(step + " " + millis);
            }
        }
    }

    /** Writes the data to files, and reduces the class path that is sent to the test classes and the data. */
    private static JobOptions prepare(Kind kind, byte[] data, Path folder) throws Exception {
        var classes = LargeDataProgram.class.getProtectionDomain().getCodeSource();
        List<String> classPath = new ArrayList<>();
        classPath.add(Path.of(classes.getLocation().toURI()).toString());
        for (int i = 0; kind == Kind.CLASS_PATH && i < data.length / JAR_BYTES; i++) {
            Path jar = folder.resolve("library-" + i + ".jar").toAbsolutePath();
            try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
                out.setLevel(Deflater.NO_COMPRESSION);
                out.putNextEntry(new ZipEntry(resource(i)));
                out.write(data, i * JAR_BYTES, JAR_BYTES);
            }
            classPath.add(jar.toString());
        }
        System.setProperty("java.class.path", String.join(File.pathSeparator, classPath));
        var options = JobOptions.builder().anyWorker();
        if (kind == Kind.FILE || kind == Kind.FOLDER) {
            Path file = Files.write(folder.resolve("data.bin"), data);
            options.input("data", kind == Kind.FILE ? file : folder);
        }
        return options.build();
    }

    private static String resource(int jar) {
        return "tables/part-" + jar + ".bin";
    }

    private static GridCallable<Long> reading(Kind kind, byte[] data, GridExecutor pool) {
        int jars = data.length / JAR_BYTES;
        return switch (kind) {
            case FILE -> () -> checksum(JobSpace.current().input("data"));
            case FOLDER -> () -> checksum(JobSpace.current().input("data").resolve("data.bin"));
            case CLASS_PATH -> () -> checksumOfResources(jars);
            case BROADCAST -> {
                Supplier<byte[]> value = pool.broadcast(data);
                yield () -> checksum(value.get());
            }
        };
    }

    private static long checksum(byte[] data) {
        var sum = new CRC32();
        sum.update(data);
        return sum.getValue();
    }

    private static long checksum(Path file) throws IOException {
        var out = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32());
        Files.copy(file, out);
        return out.getChecksum().getValue();
    }

    private static long checksumOfResources(int jars) throws IOException {
        var out = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32());
        for (int i = 0; i < jars; i++) {
            try (InputStream in = LargeDataProgram.class.getResourceAsStream("/" + resource(i))) {
                in.transferTo(out);
            }
        }
        return out.getChecksum().getValue();
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the sleep is the task's work
    private static long run(GridExecutor pool, GridCallable<Long> work, long expected, int workers, int tasks)
            throws Exception {
        GridCallable<Long> task = () -> {
            Long result = work.call();
            Thread.sleep(TASK_MILLIS); // leaves the other tasks to other workers
            return result;
        };
        BlockingQueue<GridFuture<Long>> finished = new LinkedBlockingQueue<>();
        Set<String> answered = new HashSet<>();
        long startNanos = System.nanoTime();
        long millis = 0;
        for (int unfinished = 0; answered.size() < workers || unfinished > 0; unfinished--) {
            for (; answered.size() < workers && unfinished < tasks; unfinished++) {
                GridFuture<Long> future = pool.submit(task);
                future.whenComplete((result, failure) -> finished.add(future));
            }
            GridFuture<Long> next = finished.take();
            if (next.get() != expected) {
                throw new IllegalStateException(next.worker() + " has read other data");
            } else if (answered.size() < workers && answered.add(next.worker().orElseThrow())) {
                millis = (System.nanoTime() - startNanos) / 1_000_000;
            }
        }
        return millis;
    }
}
