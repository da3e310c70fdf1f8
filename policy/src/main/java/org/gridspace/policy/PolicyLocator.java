package org.gridspace.policy;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Resolves the location of a policy file, given as a path or as a URI that may point into a jar. Stateless. */
public final class PolicyLocator {
    private static final String JAR = "jar:";

    private PolicyLocator() {}

    /** Returns the path of the default policy, {@code policy/worker.policy}, which is usually inside a jar. */
    public static Path standard() {
        URL url = PolicyLocator.class.getResource("worker.policy");
        if (url == null) {
            throw new IllegalStateException("worker.policy is missing from gridspace-policy");
        }
        return path(url.toString());
    }

    /** Returns the message for a policy file that does not exist. */
    public static String notFound(Path file) {
        boolean isBundled = file.getParent() == null
                && file.toString().endsWith(".policy")
                && PolicyLocator.class.getResource(file.toString()) != null;
        return "policy file not found: " + file
                + (isBundled
                        ? "; the bundled policies are in the directory policy of Gridspace's installation"
                        : Files.isDirectory(file) ? " is a directory; add the file's name" : "; check the path");
    }

    /**
     * Converts a path or URI to a path.
     *
     * @throws IllegalArgumentException if the file is in a jar that cannot be opened
     */
    public static Path path(String text) {
        if (!text.startsWith(JAR) && !text.startsWith("file:")) {
            return Path.of(text);
        }
        URI uri = URI.create(text);
        if (text.startsWith(JAR)) {
            try {
                FileSystems.newFileSystem(uri, Map.of()); // stays open until this process exits
            } catch (FileSystemAlreadyExistsException e) {
                return Path.of(uri);
            } catch (IOException e) {
                throw new IllegalArgumentException("cannot open " + text + ": " + e.getMessage(), e);
            }
        }
        return Path.of(uri);
    }
}
