package org.gridspace.sandbox.runtime.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.disk.UserFolder;

/**
 * A Java installation on this machine, either a full JDK or a runtime. Immutable.
 *
 * @param home its directory, with symbolic links resolved
 * @param version the version from its {@code release} file
 * @param feature the feature version, such as 21
 */
public record Jdk(Path home, String version, int feature) {
    private static final String SYSTEM_DIRECTORY = "/usr/lib/jvm";
    private static final List<String> USER_DIRECTORIES = List.of(".sdkman/candidates/java", ".jdks");

    /** Returns the installation that runs this process. */
    static Jdk running() throws IOException {
        return new Jdk(
                Path.of(System.getProperty("java.home")).toRealPath(),
                System.getProperty("java.version"),
                Runtime.version().feature());
    }

    /**
     * Returns the installations in the standard directories, one per feature version, oldest first. Directories that
     * this process cannot read are skipped.
     */
    public static List<Jdk> installed() {
        List<Path> directories = new ArrayList<>(List.of(Path.of(SYSTEM_DIRECTORY)));
        Path beside = Path.of(System.getProperty("java.home")).getParent();
        if (beside != null) {
            directories.add(beside);
        }
        USER_DIRECTORIES.forEach(directory -> directories.add(UserFolder.home().resolve(directory)));
        Map<Integer, Jdk> found = new TreeMap<>();
        for (Path directory : directories) {
            in(directory).forEach(jdk -> found.putIfAbsent(jdk.feature(), jdk));
        }
        return List.copyOf(found.values());
    }

    private static List<Jdk> in(Path directory) {
        try (Stream<Path> homes = Files.list(directory)) {
            return homes.sorted().flatMap(home -> at(home).stream()).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns the installation in a directory, or empty if there is none or its version is unknown. */
    public static Optional<Jdk> at(Path home) {
        try {
            String version = readVersion(home);
            if (version.isEmpty() || !Files.isExecutable(Os.java(home))) {
                return Optional.empty();
            }
            int feature = Runtime.Version.parse(version).feature();
            return Optional.of(new Jdk(home.toRealPath(), version, feature));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty(); // Not a recognizable Java installation.
        }
    }

    private static String readVersion(Path home) throws IOException {
        Path release = home.resolve("release");
        if (Files.isReadable(release)) {
            for (String line : Files.readAllLines(release)) {
                if (line.startsWith("JAVA_VERSION=")) {
                    return line.substring("JAVA_VERSION=".length())
                            .replace("\"", "")
                            .strip();
                }
            }
        }
        return home.toRealPath().equals(running().home()) ? running().version() : "";
    }

    /** Returns the path of the {@code java} executable. */
    Path java() {
        return Os.java(home);
    }

    /**
     * Returns an identifier of this exact installation. A class archive is not valid for another build of the same
     * version, or after reinstallation.
     */
    String build() throws IOException {
        Path modules = home.resolve("lib/modules");
        String file = Files.exists(modules)
                ? Files.size(modules) + "-" + Files.getLastModifiedTime(modules).toMillis()
                : "exploded";
        return version + "-" + System.getProperty("os.arch") + "-" + file;
    }
}
