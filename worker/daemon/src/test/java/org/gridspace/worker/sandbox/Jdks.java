package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gridspace.sandbox.runtime.image.ImageBuilder;
import org.gridspace.sandbox.runtime.image.Jdk;
import org.gridspace.sandbox.runtime.image.SandboxImage;

/** Finds the installed JDKs on which a worker can run. */
public final class Jdks {
    private Jdks() {}

    /**
     * Returns the running JDK and all newer ones in its parent directory or in {@code /usr/lib/jvm}, by feature
     * version.
     */
    public static Map<Integer, Path> fromThisOn() throws IOException {
        Map<Integer, Path> jdks = new TreeMap<>();
        Path own = Path.of(System.getProperty("java.home")).toRealPath();
        for (Path place : List.of(Path.of("/usr/lib/jvm"), own.resolveSibling("."))) {
            if (Files.isDirectory(place)) {
                add(place, jdks);
            }
        }
        jdks.put(Runtime.version().feature(), own);
        return jdks;
    }

    private static void add(Path place, Map<Integer, Path> jdks) throws IOException {
        try (Stream<Path> all = Files.list(place)) {
            all.flatMap(home -> Jdk.at(home).stream())
                    .filter(jdk -> jdk.feature() > Runtime.version().feature())
                    .forEach(jdk -> jdks.putIfAbsent(jdk.feature(), jdk.home()));
        }
    }

    /**
     * Returns a runtime image that a process of the given JDK has built, as a worker on that JDK would. The image is
     * built once for all tests of a build.
     */
    public static SandboxImage image(Path jdk) throws IOException, InterruptedException {
        Path images = Files.createDirectories(Path.of("target", "jdk-images").toAbsolutePath());
        try (FileChannel lock =
                FileChannel.open(images.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock(); // released when the channel is closed
            return image(jdk, images.resolve(jdk.getFileName()));
        }
    }

    private static SandboxImage image(Path jdk, Path home) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        jdk.resolve("bin/java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ImageBuilder.class.getName(),
                        home.toString())
                .inheritIO()
                .start();
        if (process.waitFor() != 0) {
            throw new IOException(jdk + " made no image");
        }
        return new SandboxImage(home, jdk, true);
    }

    /**
     * Returns a copy of the image whose Java claims to have the given version (24 or later). Its {@code jvm.cfg} makes
     * the launcher ignore the options that only such a version supports.
     */
    static SandboxImage passingFor(int feature, SandboxImage image, Path jdk) throws IOException {
        for (String part : List.of("bin", "conf", "lib")) {
            try (Stream<Path> all = Files.walk(image.jdk().resolve(part))) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    Path copy = jdk.resolve(image.jdk().relativize(file).toString());
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
        }
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + feature + "\"\n");
        Path words = jdk.resolve("lib/jvm.cfg");
        Files.setPosixFilePermissions(words, PosixFilePermissions.fromString("rw-r--r--"));
        Files.writeString(words, """
            --finalization=disabled IGNORE
            --illegal-native-access=allow IGNORE
            --sun-misc-unsafe-memory-access=allow IGNORE
            """, StandardOpenOption.APPEND);
        return new SandboxImage(image.home(), jdk, false);
    }
}
