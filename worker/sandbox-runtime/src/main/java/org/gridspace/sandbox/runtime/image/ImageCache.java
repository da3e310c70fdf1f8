package org.gridspace.sandbox.runtime.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.UserFolder;

/**
 * Builds runtime images ({@link SandboxImage}) on demand and keeps them in the user's cache directory for later runs.
 * Stateless.
 */
final class ImageCache {
    private ImageCache() {}

    /**
     * Returns the image for the given classes and Java installation.
     *
     * @throws IOException if the image cannot be stored
     */
    static SandboxImage image(Jdk jdk, SandboxRuntimeClasses classes, boolean worldReadable) throws IOException {
        String key = jdk.build() + "-" + classes.fingerprint();
        Path home = directory(worldReadable).resolve(key.replaceAll("[^A-Za-z0-9.+-]", "_"));
        try {
            if (!ImageBuilder.isCurrent(home, jdk, classes)) {
                BuildLock.buildIfAbsent(
                        home.resolveSibling(home.getFileName() + ".lock"),
                        () -> ImageBuilder.isCurrent(home, jdk, classes),
                        () -> ImageBuilder.build(jdk, home, classes));
            }
            return SandboxImage.at(home, jdk, classes).orElseThrow(() -> new NoSuchFileException(home.toString()));
        } catch (IOException e) {
            throw new IOException("cannot build a runtime image in " + home + ": " + e, e);
        }
    }

    private static Path directory(boolean worldReadable) throws IOException {
        if (worldReadable && Files.isWritable(Path.of("/var/cache"))) {
            return UserFolder.systemCache().resolve("images");
        }
        try {
            return OwnFolders.create(UserFolder.cache().resolve("images").toAbsolutePath());
        } catch (IOException e) {
            OwnFolders.reportUnusable(e);
            throw new IOException("cannot store a runtime image: " + e.getMessage(), e);
        }
    }
}
