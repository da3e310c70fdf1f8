package org.gridspace.console.program.maven;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.Runtimes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.installation.InstallRequest;
import org.eclipse.aether.installation.InstallationException;

/** Puts artifacts into the user's local repository. Speaks in the JDK's types, as its callers have another class loader. */
public final class MavenInstaller implements Function<Map<String, Path>, Path> {
    /**
     * Returns the repository's folder.
     *
     * @param files by their coordinates, {@code group:artifact:extension:version}
     * @throws UncheckedIOException if it can't be written
     */
    @Override
    public Path apply(Map<String, Path> files) {
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(UserSettings.get())) {
            var request = new InstallRequest();
            files.forEach((coordinates, file) ->
                    request.addArtifact(new DefaultArtifact(coordinates).setFile(file.toFile())));
            maven.repositorySystem().install(maven.repositorySystemSession(), request);
            return maven.repositorySystemSession()
                    .getLocalRepository()
                    .getBasedir()
                    .toPath();
        } catch (InstallationException e) {
            String message = "the local Maven repository: " + e.getMessage();
            throw new UncheckedIOException(message, new IOException(message, e));
        }
    }
}
