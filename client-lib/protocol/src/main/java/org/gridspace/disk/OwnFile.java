package org.gridspace.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Small files that only their user may read, each replaced as a whole. Those in a folder that is {@linkplain #isShared shared} may also be read by its group. No
 * state.
 */
public final class OwnFile {
    /** The file that says so of its folder. */
    private static final String SHARED = "shared-with-group";

    private static final int ATTEMPTS = 100;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private OwnFile() {}

    /** Whether what is right in that folder is meant for its group, too: the users of a machine's node. */
    public static boolean isShared(Path folder) {
        return Files.exists(folder.resolve(SHARED));
    }

    /** Whether it is shared by another user. Nothing is written there, least of all by root: its owner decides where its names lead. */
    public static boolean isLent(Path folder) {
        try {
            return isShared(folder) && !Files.getOwner(folder).getName().equals(System.getProperty("user.name"));
        } catch (IOException e) {
            return true;
        }
    }

    /** The most that a file at that place may allow. */
    public static String mode(Path file) {
        return isShared(file.toAbsolutePath().resolveSibling("")) ? "rw-r-----" : "rw-------";
    }

    /** Replaces a file, and makes the folders above it. */
    public static void replace(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(file.toAbsolutePath().resolveSibling(""), Os.mode(file, "rwx------"));
        replace(file, bytes, mode(file));
    }

    /** The same with that mode, in a folder that is there. */
    public static void replace(Path file, byte[] bytes, String mode) throws IOException {
        Path fresh = file.resolveSibling("." + UUID.randomUUID());
        try {
            Files.createFile(fresh, Os.mode(file, "rw-------"));
            Files.write(fresh, bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            move(Os.setMode(fresh, mode), file);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /** Puts a file in the place of another. Windows refuses that while somebody reads the other one, which takes a moment. */
    public static void move(Path fresh, Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                return;
            } catch (IOException e) {
                if (Os.hasModes(file) || attempt == ATTEMPTS || e instanceof NoSuchFileException) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
