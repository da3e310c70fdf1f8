package org.gridspace.cli.program.maven;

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

/**
 * Installs artifacts into the user's local Maven repository. Its API uses only JDK types because its callers are in
 * another class loader.
 */
public final class MavenInstaller implements Function<Map<String, Path>, Path> {
    /**
     * Installs the files and returns the repository's directory.
     *
     * @param files the files by their coordinates, {@code group:artifact:extension:version}
     * @throws UncheckedIOException if the repository is not writable
     */
    @Override
    public Path apply(Map<String, Path> files) {
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(MavenUserSettings.get())) {
            var request = new InstallRequest();
            files.forEach((coordinates, file) ->
                    request.addArtifact(new DefaultArtifact(coordinates).setFile(file.toFile())));
            maven.repositorySystem().install(maven.repositorySystemSession(), request);
            return maven.repositorySystemSession()
                    .getLocalRepository()
                    .getBasedir()
                    .toPath();
        } catch (InstallationException e) {
            String message = "cannot install into the local Maven repository: " + e.getMessage()
                    + "; check its permissions and the free disk space";
            throw new UncheckedIOException(message, new IOException(message, e));
        }
    }
}
