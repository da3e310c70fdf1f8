package org.gridspace.console.program.maven;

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
 * Finds the jars of artifacts, and of what these need, in the user's local repository and where the user's settings say, Maven Central without any. Speaks in the JDK's
 * types, as its callers have another class loader.
 */
public final class MavenLibraries implements Function<List<String>, List<Path>> {
    /**
     * The jars, in the order of a class path.
     *
     * @param coordinates {@code group:artifact[:type[:classifier]]:version} each
     * @throws IllegalArgumentException if there is no such artifact; the message names it
     * @throws UncheckedIOException if a repository doesn't answer as it should; the message names what was wanted of it
     */
    @Override
    public List<Path> apply(List<String> coordinates) {
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(UserSettings.get())) {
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
            throw told(e);
        }
    }

    /** The artifact that failed is named by the innermost exception, in a sentence of its own. */
    private static RuntimeException told(RepositoryException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof ArtifactNotFoundException absent) {
                return new IllegalArgumentException("there's no " + absent.getArtifact() + placeOf(absent), e);
            }
            if (cause instanceof ArtifactTransferException failed) {
                Throwable reason = failed.getCause() == null ? failed : failed.getCause();
                String message = failed.getArtifact() + " can't be had" + placeOf(failed) + ": " + reason.getMessage();
                return new UncheckedIOException(message, new IOException(message, e));
            }
        }
        return new IllegalArgumentException(e.getMessage(), e);
    }

    private static String placeOf(ArtifactTransferException e) {
        RemoteRepository repository = e.getRepository();
        return repository == null ? "" : " in " + repository.getId() + " (" + repository.getUrl() + ")";
    }
}
