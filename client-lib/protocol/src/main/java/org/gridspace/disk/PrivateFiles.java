package org.gridspace.disk;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Atomically writes small files that only their owner may read. Files in a {@linkplain #isShared shared} directory are
 * also readable by the directory's group. Stateless.
 */
public final class PrivateFiles {
    /** Name of the file that marks its directory as shared. */
    private static final String SHARED_MARKER = "shared-with-group";

    private PrivateFiles() {}

    /**
     * Returns whether the files directly in a directory are also meant for its group, which consists of the users of
     * the machine-wide node.
     */
    public static boolean isShared(Path folder) {
        return Files.exists(folder.resolve(SHARED_MARKER));
    }

    /**
     * Returns whether a directory is shared and belongs to another user. Nothing may be written there, least of all by
     * root, because the owner controls where links in it point.
     */
    public static boolean isSharedByAnotherUser(Path folder) {
        try {
            return isShared(folder) && !Files.getOwner(folder).getName().equals(System.getProperty("user.name"));
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns the widest permissions that a file at this path may have. */
    public static String mode(Path file) {
        return isShared(file.toAbsolutePath().resolveSibling("")) ? "rw-r-----" : "rw-------";
    }

    /** Replaces a file atomically, creating its parent directories if necessary. */
    public static void replace(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(file.toAbsolutePath().resolveSibling(""), Os.mode(file, "rwx------"));
        replace(file, bytes, mode(file));
    }

    /** Replaces a file atomically and gives it the specified permissions. The parent directory must exist. */
    public static void replace(Path file, byte[] bytes, String mode) throws IOException {
        AtomicFiles.write(file.resolveSibling("." + UUID.randomUUID()), file, temporary -> {
            Files.createFile(temporary, Os.mode(file, "rw-------"));
            Files.write(temporary, bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Os.setMode(temporary, mode);
        });
    }

    /**
     * Creates a data directory that only this user can enter. Missing parents get the usual permissions.
     *
     * @param marker the name of a file that such a directory has once it is in use
     * @throws IOException if the directory exists and is open to all users, unless it can be closed. That requires a
     *     directory of this user that is empty or has the marker, because any other may serve further purposes
     */
    public static Path createDirectory(Path directory, String marker) throws IOException {
        try {
            return Files.createDirectory(directory, Os.mode(directory, "rwx------"));
        } catch (NoSuchFileException e) {
            Files.createDirectories(directory.toAbsolutePath().resolveSibling(""));
            return Files.createDirectories(directory, Os.mode(directory, "rwx------"));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
        Path real = directory.toRealPath();
        if (isOpenToAll(real)) {
            if (!OwnFolders.isOwn(real) || !(Files.exists(real.resolve(marker)) || isEmpty(real))) {
                throw new IOException("other users of this machine could read the data in " + directory
                        + "; use a new subfolder, or let the folder's owner run: chmod o-rwx " + directory);
            }
            Os.setMode(real, "rwx------");
        }
        return directory;
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.allMatch(file -> file.endsWith("lost+found"));
        }
    }

    /** Returns whether all users can enter a directory and each of its ancestors. */
    static boolean isOpenToAll(Path directory) throws IOException {
        for (Path each = directory; each != null; each = each.getParent()) {
            if (Os.hasAtMostPermissions(each, "rwxrwxrw-")) {
                return false;
            }
        }
        return true;
    }
}
