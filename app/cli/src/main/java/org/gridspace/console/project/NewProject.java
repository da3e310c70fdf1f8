package org.gridspace.console.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Maven project that uses this release.
 *
 * @param artifact its name in Maven, which its jar has, too
 * @param version the release
 * @param repository the local Maven repository that has the release's artifacts
 */
public record NewProject(String artifact, String version, Path repository) {
    /**
     * Makes one that is called after its folder.
     *
     * @param folder absolute; empty or not there
     * @throws IOException if it can't be made; then nothing of it is left
     */
    public static NewProject in(Path folder) throws IOException {
        String name = String.valueOf(folder.getFileName());
        ProjectNames names = ProjectNames.of(name, ProjectTemplate.takenTypes());
        OwnArtifacts release = OwnArtifacts.find();
        Path repository = release.install();
        write(folder, ProjectTemplate.filled(names, release.version()));
        return new NewProject(names.artifact(), release.version(), repository);
    }

    private static void write(Path folder, Map<String, String> files) throws IOException {
        var made = new ArrayDeque<Path>();
        try {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Path place = folder.resolve(file.getKey());
                makeFolder(place.getParent(), made);
                made.push(Files.createFile(place));
                Files.writeString(place, file.getValue());
            }
        } catch (IOException | RuntimeException e) {
            for (Path each : made) {
                Files.deleteIfExists(each);
            }
            throw e;
        }
    }

    private static void makeFolder(@Nullable Path folder, Deque<Path> made) throws IOException {
        if (folder != null && !Files.isDirectory(folder)) {
            makeFolder(folder.getParent(), made);
            made.push(Files.createDirectory(folder));
        }
    }
}
