package org.gridspace.cli.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates a Maven project that depends on this release, and describes the result.
 *
 * @param artifact the project's artifact ID, which is also the name of its jar
 * @param version the Gridspace version
 * @param repository the local Maven repository into which Gridspace was installed
 * @param lacksStarter whether the project needs the Spring Boot starter, which this installation does not have
 */
public record ProjectCreator(String artifact, String version, Path repository, boolean lacksStarter) {
    /**
     * Creates a project that is named after its directory.
     *
     * @param folder the absolute path of an empty or nonexistent directory
     * @throws IOException if the project cannot be created; any files already created are removed
     */
    public static ProjectCreator in(Path folder, boolean usesSpring) throws IOException {
        ProjectTemplate template = usesSpring ? ProjectTemplate.SPRING : ProjectTemplate.PLAIN;
        String name = String.valueOf(folder.getFileName());
        ProjectNames names = ProjectNames.of(name, template.takenTypes());
        ReleaseArtifacts release = ReleaseArtifacts.find();
        Path repository = release.install();
        write(folder, template.filled(names, release.version()));
        return new ProjectCreator(names.artifact(), release.version(), repository, usesSpring && !release.hasStarter());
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
