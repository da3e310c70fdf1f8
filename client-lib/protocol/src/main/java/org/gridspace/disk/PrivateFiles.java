package org.gridspace.disk;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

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
     * Creates a directory that only this user can enter. If it exists already and all users can enter it, logs a warning
     * and leaves it as it is. Missing parents get the usual permissions.
     */
    public static Path createDirectory(Path directory) throws IOException {
        try {
            return Files.createDirectory(directory, Os.mode(directory, "rwx------"));
        } catch (
                NoSuchFileException
                        e) { // not checked first, because a security policy may grant nothing above the directory
            Files.createDirectories(directory.toAbsolutePath().resolveSibling(""));
            return Files.createDirectories(directory, Os.mode(directory, "rwx------"));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
        if (isOpenToAll(directory.toRealPath())) {
            String remedy = OwnFolders.isOwn(directory.toRealPath())
                    ? "run: chmod 700 " + directory
                    : "keep the data in a subfolder of your own, because only the folder's owner can close it";
            System.getLogger(PrivateFiles.class.getName())
                    .log(
                            Level.WARNING,
                            "Other users of this machine can read the data in " + directory + "; to prevent that, "
                                    + remedy);
        }
        return directory;
    }

    /** Returns whether all users can enter a directory and each of its ancestors. */
    static boolean isOpenToAll(Path directory) throws IOException {
        for (Path each = directory; each != null; each = each.getParent()) {
            try {
                if (Os.hasAtMostPermissions(each, "rwxrwxrw-")) {
                    return false;
                }
            } catch (SecurityException e) {
                return false; // it cannot be known
            }
        }
        return true;
    }
}
