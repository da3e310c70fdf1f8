package com.example.benchmark;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.gridspace.disk.Os;
import org.gridspace.task.GridFile;

/** Runs the workloads with files and commands, each beside its baseline. Confined to one thread. */
final class FileWorkloads {
    private static final int WORKERS = 2;
    private static final int WIDTH = 1_600;
    private static final int HEIGHT = 1_200;
    private static final int SHRINKING = 8;
    private static final int TENTH = 10;

    /** The levels of the JIT compilers that the launcher selects for short commands, and for {@code consume --stream}. */
    private static final int QUICK_COMPILER = 1;

    private static final int ALL_COMPILERS = 4;

    private final Path folder = GridFile.tempFolder();
    private final TaskSystem system;
    private final TaskWorkloads.PartListener parts;

    private FileWorkloads(TaskSystem system, TaskWorkloads.PartListener parts) {
        this.system = system;
        this.parts = parts;
    }

    /** Returns the measured values. */
    static double[] run(String workload, int count, TaskSystem system, TaskWorkloads.PartListener parts)
            throws InterruptedException, ExecutionException {
        var files = new FileWorkloads(system, parts);
        try {
            return switch (workload) {
                case "thumbnails" -> files.thumbnails(count);
                case "folder" -> files.folder(count);
                case "consume-command" -> new CommandConsumerWorkload(gridspace()).run(count, files.folder, parts);
                case "consume-stream" ->
                    new CommandConsumerWorkload(gridspace(ALL_COMPILERS)).stream(count, files.folder, parts);
                default -> files.commands(count);
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    private static byte[] shrink(InputStream picture) throws IOException {
        try (picture) {
            ImageIO.setUseCache(false);
            var small = new BufferedImage(WIDTH / SHRINKING, HEIGHT / SHRINKING, BufferedImage.TYPE_INT_RGB);
            small.getGraphics().drawImage(ImageIO.read(picture), 0, 0, small.getWidth(), small.getHeight(), null);
            var bytes = new ByteArrayOutputStream();
            ImageIO.write(small, "jpg", bytes);
            return bytes.toByteArray();
        }
    }

    /** The pictures have about 300 KB. Each ends with its own number, so that no cache has it. */
    private double[] thumbnails(int count) throws IOException, InterruptedException, ExecutionException {
        var image = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
        IntStream.range(0, WIDTH * HEIGHT)
                .forEach(i -> image.setRGB(i % WIDTH, i / WIDTH, (i % WIDTH ^ i / WIDTH) * 0x010203));
        var picture = new ByteArrayOutputStream();
        ImageIO.write(image, "jpg", picture);
        for (int i = 0; i < count; i++) {
            GridFile.write((i < count / TENTH ? "warm/" : "") + i + ".jpg", out -> {
                        picture.writeTo(out);
                        out.write(Long.toString(System.nanoTime()).getBytes(StandardCharsets.UTF_8));
                    })
                    .saveIn(folder.resolve("in"));
        }
        onThreads("warm/*");
        double baseline = onThreads("*");
        onGrid("warm/*");
        parts.start();
        double seconds = onGrid("*");
        parts.end(count - count / TENTH);
        return new double[] {100 * baseline / seconds};
    }

    private double onThreads(String glob) throws IOException, InterruptedException, ExecutionException {
        Path out = Files.createDirectories(folder.resolve("out/warm")).resolveSibling("");
        long start = System.nanoTime();
        List<Callable<Path>> tasks = GridFile.list(folder.resolve("in"), glob)
                .<Callable<Path>>map(
                        file -> () -> Files.write(out.resolve(file.name()), shrink(Files.newInputStream(file.path()))))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
        try {
            for (Future<Path> each : threads.invokeAll(tasks)) {
                each.get();
            }
        } finally {
            threads.shutdown();
        }
        return secondsSince(start);
    }

    private double onGrid(String glob) {
        long start = System.nanoTime();
        ((GridspaceSystem) system)
                .mapFiles(
                        GridFile.list(folder.resolve("in"), glob),
                        file -> GridFile.write(file.name(), out -> out.write(shrink(file.open()))),
                        small -> small.saveIn(folder.resolve("grid")));
        double seconds = secondsSince(start);
        GridFile.list(folder.resolve("out"), glob)
                .forEach(expected -> expected.saveIn(folder.resolve("grid"))); // refuses other content
        return seconds;
    }

    private double[] folder(int count) throws IOException, InterruptedException {
        int few = Math.max(1, count / TENTH);
        Path small = filled("small", few);
        Path large = filled("large", count);
        read(small, few);
        double baseline = read(small, few) / few;
        parts.start();
        double seconds = read(large, count);
        parts.end(count);
        return new double[] {seconds / count / baseline, seconds};
    }

    private Path filled(String name, int count) throws IOException {
        Path files = Files.createDirectory(folder.resolve(name));
        for (int i = 0; i < count; i++) {
            Files.write(files.resolve(i + ".bin"), new byte[] {1, (byte) i});
        }
        return files;
    }

    private double read(Path files, int count) {
        long start = System.nanoTime();
        var sum = new AtomicLong();
        ((GridspaceSystem) system)
                .mapFiles(
                        GridFile.list(files, "*"),
                        file -> {
                            try (InputStream in = file.open()) {
                                return (long) in.read();
                            }
                        },
                        sum::addAndGet);
        if (sum.get() != count) {
            throw new IllegalStateException("the tasks have read " + sum + " of " + count + " files");
        }
        return secondsSince(start);
    }

    private double[] commands(int count) throws IOException, InterruptedException {
        Path list = Files.write(
                folder.resolve("list"),
                IntStream.range(0, count).mapToObj(Integer::toString).toList());
        double baseline = time(List.of("parallel", "--will-cite"), list);
        parts.start();
        double seconds =
                time(Stream.concat(gridspace().stream(), Stream.of("each")).toList(), list);
        parts.end(count);
        return new double[] {seconds / baseline, seconds};
    }

    private static List<String> gridspace() throws IOException {
        return gridspace(QUICK_COMPILER);
    }

    private static List<String> gridspace(int compilerLevel) throws IOException {
        return List.of(
                Os.java(Path.of(System.getProperty("java.home"))).toString(),
                "-XX:TieredStopAtLevel=" + compilerLevel,
                "-XX:+UseSerialGC",
                "-cp",
                libraries(),
                "org.gridspace.console.Gridspace");
    }

    private static String libraries() throws IOException {
        try {
            return Path.of(GridFile.class
                                    .getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation()
                                    .toURI())
                            .getParent() + File.separator + "*";
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    private double time(List<String> program, Path list) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("-k", "-j" + WORKERS, "/bin/echo", "::::", list.toString()));
        Path output = folder.resolve("output");
        long start = System.nanoTime();
        int exitCode = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        double seconds = secondsSince(start);
        if (exitCode != 0 || Files.mismatch(list, output) >= 0) {
            throw new IllegalStateException(command + " has printed something else than its arguments");
        }
        return seconds;
    }
}
