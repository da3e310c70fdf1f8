package org.gridspace.child.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.gridspace.disk.UserFolder;

/**
 * Builds runtime images ({@link SandboxImage}) on demand and keeps them in the user's cache directory for later runs.
 * Stateless.
 */
final class ImageCache {
    private ImageCache() {}

    /** Returns the image for the given classes and Java installation, or empty if it cannot be stored. */
    static Optional<SandboxImage> image(Jdk jdk, SandboxRuntimeClasses classes, boolean worldReadable)
            throws IOException {
        String key = jdk.build() + "-" + classes.fingerprint();
        Path home = directory(worldReadable).resolve(key.replaceAll("[^A-Za-z0-9.+-]", "_"));
        Optional<SandboxImage> image = SandboxImage.at(home, jdk, classes);
        if (image.isEmpty()) {
            try {
                BuildLock.buildIfAbsent(
                        home.resolveSibling(home.getFileName() + ".lock"),
                        () -> ImageBuilder.isCurrent(home, jdk, classes),
                        () -> ImageBuilder.build(jdk, home, classes));
                image = SandboxImage.at(home, jdk, classes);
            } catch (IOException e) {
                System.getLogger(ImageCache.class.getName())
                        .log(System.Logger.Level.WARNING, "Cannot build a runtime image in " + home, e);
            }
        }
        return image;
    }

    private static Path directory(boolean worldReadable) {
        if (worldReadable && Files.isWritable(Path.of("/var/cache"))) {
            return Path.of("/var/cache/gridspace/images");
        }
        String cache = System.getenv("XDG_CACHE_HOME");
        Path base = cache != null && cache.startsWith("/")
                ? Path.of(cache)
                : UserFolder.home().resolve(".cache");
        return base.toAbsolutePath().resolve("gridspace").resolve("images");
    }
}
