package org.gridspace.benchmarks.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.benchmarks.process.TemporaryFolder;
import org.jspecify.annotations.Nullable;

/**
 * The files of another release. Immutable.
 *
 * @param folder its unpacked archive
 * @param unpacked what ends with this; null if nothing had to be unpacked
 */
public record OtherRelease(Path folder, @Nullable TemporaryFolder unpacked) implements AutoCloseable {
    /** Whether there is a release, or an archive that may be one. */
    public static boolean isThere(Path place) {
        return isRelease(place) || Files.isRegularFile(place);
    }

    /**
     * Opens a release.
     *
     * @param place an archive ({@code .tar.gz}), or the folder that one was unpacked to
     * @throws IOException if an archive can't be unpacked, or has something else in it
     */
    public static OtherRelease open(Path place) throws IOException, InterruptedException {
        if (isRelease(place)) {
            return new OtherRelease(place.toAbsolutePath(), null);
        }
        TemporaryFolder folder = TemporaryFolder.create("gridspace-release");
        Path found = null;
        try {
            found = unpack(place, folder.path());
            return new OtherRelease(found, folder);
        } finally {
            if (found == null) {
                folder.close();
            }
        }
    }

    private static Path unpack(Path archive, Path to) throws IOException, InterruptedException {
        List<String> command = List.of("tar", "-xzf", archive.toAbsolutePath().toString(), "-C", to.toString());
        Process tar = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (tar.waitFor() == 0) {
            try (Stream<Path> inside = Files.list(to)) {
                return inside.filter(OtherRelease::isRelease)
                        .findFirst()
                        .orElseThrow(() -> new IOException(archive + ": that's no archive of Gridspace"));
            }
        }
        throw new IOException(archive + ": can't be unpacked");
    }

    private static boolean isRelease(Path folder) {
        try (Stream<Path> jars = Files.list(folder.resolve("lib"))) {
            return jars.anyMatch(jar -> jar.getFileName().toString().startsWith("gridspace-space-"));
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        if (unpacked != null) {
            unpacked.close();
        }
    }
}
