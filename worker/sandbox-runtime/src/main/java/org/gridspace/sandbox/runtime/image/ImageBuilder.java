package org.gridspace.sandbox.runtime.image;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.sandbox.runtime.ChildMain;
import org.gridspace.sandbox.runtime.grid.SandboxArchiveTraining;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;

/**
 * Builds runtime images, which consist of the sandbox runtime's jars and a class data sharing archive for one local
 * Java installation. The build also runs this class as a program, with the image directory as its argument. Stateless.
 */
public final class ImageBuilder {
    /** Keeps the JVM from leaving files in the temporary directory. */
    private static final String NO_PERF_DATA = "-XX:-UsePerfData";

    private static final String STAMP = "stamp";

    private ImageBuilder() {}

    /** Builds the image in the given directory, unless an up-to-date image is already there. */
    public static void main(String[] args) throws IOException {
        Path home = Path.of(args[0]).toAbsolutePath().normalize();
        SandboxRuntimeClasses classes = SandboxRuntimeClasses.collect();
        Jdk jdk = Jdk.running();
        if (!isCurrent(home, jdk, classes)) {
            TreeDeleter.delete(home);
            build(jdk, home, classes);
        }
    }

    /** Returns whether a directory contains an image of the given classes, for any Java installation. */
    static boolean hasSameClasses(Path home, SandboxRuntimeClasses classes) throws IOException {
        return stamp(home).startsWith(classes.fingerprint());
    }

    /** Returns whether a directory contains an image of the given classes for the given Java installation. */
    static boolean isCurrent(Path home, Jdk jdk, SandboxRuntimeClasses classes) throws IOException {
        return stamp(home).equals(stamp(jdk, classes));
    }

    private static String stamp(Path home) throws IOException {
        Path stamp = home.resolve(STAMP);
        return Files.exists(stamp) ? Files.readString(stamp) : "";
    }

    static String stamp(Jdk jdk, SandboxRuntimeClasses classes) throws IOException {
        return classes.fingerprint() + "\n" + jdk.build() + "\n";
    }

    /**
     * Builds an image. If two processes build it at the same time, one of them publishes its copy and both can use it.
     */
    static void build(Jdk jdk, Path home, SandboxRuntimeClasses classes) throws IOException {
        Path parent = home.toAbsolutePath().getParent();
        if (parent == null) {
            throw new IOException(home + " cannot be the directory of a runtime image");
        }
        Files.createDirectories(parent);
        Path work = Files.createTempDirectory(parent, ".making-");
        try {
            Path image = Files.createDirectory(work.resolve("image"));
            writeJars(image, classes);
            archive(jdk, image, work, classes);
            Files.writeString(image.resolve(STAMP), stamp(jdk, classes));
            publish(image, home, jdk, classes);
        } finally {
            TreeDeleter.delete(work);
        }
    }

    static void writeJars(Path folder, SandboxRuntimeClasses classes) throws IOException {
        Files.write(folder.resolve(SandboxImage.CHILD_JAR), classes.jar());
        Files.write(folder.resolve(SandboxImage.CODEC), classes.codecJar());
    }

    /**
     * Moves a finished image to its final location, in which a power cut must not truncate its files. Returns false if
     * another process has published the same image in the meantime.
     */
    static boolean publish(Path image, Path home, Jdk jdk, SandboxRuntimeClasses classes) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(image)) {
            for (Path file : files) {
                try (FileChannel channel = FileChannel.open(file)) {
                    channel.force(true);
                }
            }
        }
        try {
            AtomicFiles.moveOnce(image, home);
            return true;
        } catch (FileSystemException e) {
            if (isCurrent(home, jdk, classes)) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Records the classes that a sandbox process loads until it is ready, and those that a task uses to communicate
     * with the grid, and archives them together with the JDK's default class list. The archive refers to the jars
     * relative to the image directory, in which sandbox processes start, so it remains valid in a copy of the image as
     * long as the jars keep their modification times. If the JVM cannot create an archive, the image has none.
     */
    private static void archive(Jdk jdk, Path image, Path work, SandboxRuntimeClasses classes) {
        try {
            List<String> names = new ArrayList<>(loaded(jdk, image, work, ChildMain.class));
            names.addAll(loaded(jdk, image, work, SandboxArchiveTraining.class));
            names.addAll(classes.codecClassNames()); // a task that uses the grid loads all of them
            Path own = jdk.home().resolve("lib/classlist");
            if (Files.exists(own)) {
                names.addAll(Files.readAllLines(own));
            }
            Path list =
                    Files.write(work.resolve("list"), names.stream().distinct().toList());
            run(
                    jdk,
                    image,
                    new byte[0],
                    "-Xshare:dump",
                    "-XX:+UseG1GC",
                    "-XX:SharedClassListFile=" + list,
                    "-XX:SharedArchiveFile=" + SandboxImage.ARCHIVE);
        } catch (IOException e) {
            // Logging configurations may use this name.
            System.getLogger(ImageBuilder.class.getName())
                    .log(
                            System.Logger.Level.DEBUG,
                            "Cannot create a class archive with the Java installation in " + jdk.home(),
                            e);
        }
    }

    private static List<String> loaded(Jdk jdk, Path image, Path work, Class<?> program) throws IOException {
        Path loaded = work.resolve("loaded-" + program.getSimpleName());
        run(jdk, image, settings(), "-Xshare:off", "-XX:DumpLoadedClassList=" + loaded, program.getName());
        return Files.readAllLines(loaded).stream()
                .map(ImageBuilder::withoutNumber)
                .toList();
    }

    /**
     * Removes the ID that newer Java versions append to each line of a class list. The IDs of different lists conflict,
     * and the JDK's built-in loaders do not need them.
     */
    private static String withoutNumber(String line) {
        int number = line.indexOf(" id: ");
        return number < 0 ? line : line.substring(0, number);
    }

    private static byte[] settings() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new SandboxProcessSettings(1 << 20, 1 << 20, List.of())
                .write(new FrameOutput(bytes))
                .send();
        return bytes.toByteArray();
    }

    private static void run(Jdk jdk, Path folder, byte[] input, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(jdk.java().toString(), NO_PERF_DATA, "-cp"));
        command.add(SandboxImage.CHILD_JAR + File.pathSeparator + SandboxImage.CODEC);
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input);
        }
        String output;
        try (InputStream out = process.getInputStream()) {
            output = new String(out.readAllBytes(), StandardCharsets.UTF_8);
        }
        try {
            int code = process.waitFor();
            if (code != 0) {
                throw new IOException(command.get(0) + " exited with code " + code + ": " + output.strip());
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + command.get(0), e);
        }
    }
}
