package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.sandbox.runtime.image.SandboxImage;

/**
 * Copies the runtime image (the classes that a sandbox process starts from) and the JDK to a world-readable location if
 * sandbox processes run as a different user than the worker. Sandbox processes of a root worker drop root privileges
 * and could not read a JDK in {@code /root}, for example. Stateless.
 */
final class RuntimeImageStager {
    /** Large parts of a JDK that are not needed at run time. */
    private static final List<String> EXCLUDED =
            List.of("jmods", "include", "legal", "man", "demo", "sample", "lib/src.zip");

    private RuntimeImageStager() {}

    /**
     * Returns the image itself if it is world-readable or does not need to be, otherwise a copy in the given directory.
     * Completes a copy that lacks files.
     */
    static SandboxImage readable(SandboxImage image, Path folder) throws IOException {
        if (!SystemTools.isRoot()) {
            return image;
        }
        Path home = isPublic(image.childJar()) ? image.home() : copy(image.home(), folder.resolve("image"), List.of());
        Path jdk = isPublic(image.java()) ? image.jdk() : copy(image.jdk(), folder.resolve("java"), EXCLUDED);
        return new SandboxImage(home, jdk, image.archived());
    }

    private static boolean isPublic(Path file) throws IOException {
        Path real = file.toRealPath();
        if (!Files.getPosixFilePermissions(real).contains(PosixFilePermission.OTHERS_READ)) {
            return false;
        }
        for (Path parent = real.getParent(); parent != null; parent = parent.getParent()) {
            if (!Files.getPosixFilePermissions(parent).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return false;
            }
        }
        return true;
    }

    private static Path copy(Path folder, Path to, List<String> without) throws IOException {
        Path from = folder.toRealPath(); // a walk does not enter a symbolic link
        List<Path> files;
        try (Stream<Path> walk = Files.walk(from)) {
            files = walk.filter(Files::exists) // skip dangling links
                    .filter(file -> without.stream().map(from::resolve).noneMatch(file::startsWith))
                    .toList();
        }
        for (Path file : files) {
            Path copy = to.resolve(from.relativize(file).toString());
            if (Files.isDirectory(file)) {
                Files.createDirectories(copy);
            } else if (!Files.exists(copy)) {
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES); // the class archive checks timestamps
            }
            open(copy, Files.isDirectory(file) || Files.isExecutable(file));
        }
        return to;
    }

    private static void open(Path file, boolean executable) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(executable ? "rwxr-xr-x" : "rw-r--r--"));
    }
}
