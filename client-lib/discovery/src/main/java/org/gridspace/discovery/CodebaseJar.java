package org.gridspace.discovery;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Optional;
import org.gridspace.river.codebase.Codebase;

/**
 * A jar of proxy classes that Jini clients download if they do not have Gridspace on their class path. Immutable.
 *
 * @param name the file name of the jar in its URL
 * @param prefix the common prefix of the names of the proxy classes in the jar
 * @param content the bytes of the jar
 */
public record CodebaseJar(String name, String prefix, byte[] content) {
    private static final String RESOURCES = "/org/gridspace/codebase/";

    /**
     * Returns the jar with the proxy classes of a space, or an empty optional if the installation does not include it.
     *
     * @throws IOException if the jar cannot be read
     */
    public static Optional<CodebaseJar> gridspace() throws IOException {
        return find("gridspace-dl.jar", "org.gridspace.", "gridspace-client-*-dl.jar");
    }

    /**
     * Returns the jar with the proxy classes of the lookup service, or an empty optional if the installation does not
     * include it.
     *
     * @throws IOException if the jar cannot be read
     */
    public static Optional<CodebaseJar> reggie() throws IOException {
        return find("reggie-dl.jar", "com.sun.jini.reggie.", "reggie-dl-*.jar");
    }

    /**
     * Serves this jar under {@code /codebase/}, and annotates its classes with that URL until the returned object is
     * closed.
     */
    public Codebase publish(LocalHttp http) {
        String path = "/codebase/" + name;
        http.serve(path, LocalHttp.Page.of("application/java-archive", content));
        return Codebase.announce(prefix, URI.create(http.uri() + path));
    }

    /**
     * Looks for the jar as a resource, then next to the jar that contains this class, and then in a sibling directory
     * named {@code codebase}.
     */
    private static Optional<CodebaseJar> find(String name, String prefix, String fileGlob) throws IOException {
        try (InputStream resource = CodebaseJar.class.getResourceAsStream(RESOURCES + name)) {
            if (resource != null) {
                return Optional.of(new CodebaseJar(name, prefix, resource.readAllBytes()));
            }
        }
        CodeSource source = CodebaseJar.class.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            return Optional.empty();
        }
        try {
            Path folder = Path.of(source.getLocation().toURI()).getParent();
            if (folder == null) {
                return Optional.empty();
            }
            Optional<CodebaseJar> beside = find(name, prefix, folder, fileGlob);
            return beside.isPresent() ? beside : find(name, prefix, folder.resolveSibling("codebase"), fileGlob);
        } catch (URISyntaxException
                | IllegalArgumentException
                | FileSystemNotFoundException e) { // For example, this class was loaded from a nested jar.
            return Optional.empty();
        }
    }

    private static Optional<CodebaseJar> find(String name, String prefix, Path folder, String fileGlob)
            throws IOException {
        if (!Files.isDirectory(folder)) {
            return Optional.empty();
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, fileGlob)) {
            for (Path file : files) {
                return Optional.of(new CodebaseJar(name, prefix, Files.readAllBytes(file)));
            }
            return Optional.empty();
        }
    }
}
