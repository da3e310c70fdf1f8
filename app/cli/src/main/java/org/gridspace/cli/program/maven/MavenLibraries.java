package org.gridspace.cli.program.maven;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.Runtimes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.ArtifactTransferException;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;

/**
 * Resolves artifacts and their transitive dependencies from the user's local repository and the repositories in the
 * user's Maven settings, by default Maven Central. Its API uses only JDK types because its callers are in another class
 * loader.
 */
public final class MavenLibraries implements Function<List<String>, List<Path>> {
    /**
     * Returns the jars in class path order.
     *
     * @param coordinates the artifacts, each as {@code group:artifact[:type[:classifier]]:version}
     * @throws IllegalArgumentException if an artifact does not exist; the message names it
     * @throws UncheckedIOException if a download fails; the message names the artifact
     */
    @Override
    public List<Path> apply(List<String> coordinates) {
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(MavenUserSettings.get())) {
            var wanted = new CollectRequest();
            wanted.setRepositories(maven.remoteRepositories());
            for (String each : coordinates) {
                wanted.addDependency(new Dependency(new DefaultArtifact(each), JavaScopes.RUNTIME));
            }
            var request = new DependencyRequest(wanted, DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME));
            return maven
                    .repositorySystem()
                    .resolveDependencies(maven.repositorySystemSession(), request)
                    .getArtifactResults()
                    .stream()
                    .map(ArtifactResult::getArtifact)
                    .map(Artifact::getFile)
                    .map(file -> file.toPath())
                    .toList();
        } catch (RepositoryException e) {
            throw translate(e);
        }
    }

    /**
     * Converts a resolver failure into an exception with a short message that names the artifact, which is found in the
     * cause chain.
     */
    private static RuntimeException translate(RepositoryException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof ArtifactNotFoundException absent) {
                return new IllegalArgumentException(
                        "cannot find " + absent.getArtifact() + describeRepository(absent)
                                + "; check the name and the version",
                        e);
            }
            if (cause instanceof ArtifactTransferException failed) {
                Throwable reason = failed.getCause() == null ? failed : failed.getCause();
                String message = "cannot download " + failed.getArtifact() + describeRepository(failed) + ": "
                        + reason.getMessage() + "; check the network and ~/.m2/settings.xml";
                return new UncheckedIOException(message, new IOException(message, e));
            }
        }
        return new IllegalArgumentException(e.getMessage(), e);
    }

    private static String describeRepository(ArtifactTransferException e) {
        RemoteRepository repository = e.getRepository();
        return repository == null ? "" : " in " + repository.getId() + " (" + repository.getUrl() + ")";
    }
}
