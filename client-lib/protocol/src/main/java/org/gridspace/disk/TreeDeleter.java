package org.gridspace.disk;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * Deletes files and directory trees that Gridspace has made, also read-only ones. Deletes a link itself, and never what it points to.
 * Other processes may delete the same tree at the same time. Stateless.
 */
public final class TreeDeleter {
    private TreeDeleter() {}

    /**
     * Deletes a file, or a directory with all its contents. Does nothing if the path does not exist.
     *
     * @throws IOException if something remains, after everything else has been deleted
     */
    public static void delete(Path tree) throws IOException {
        try {
            BasicFileAttributes kind = Files.readAttributes(tree, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (kind.isDirectory() && !kind.isOther()) { // a junction on Windows is both
                empty(tree, null);
            } else if (kind.isRegularFile() && Os.isWindows()) {
                tree.toFile().setWritable(true);
            }
            Files.delete(tree);
        } catch (NoSuchFileException e) {
            return;
        }
    }

    /** Deletes as much of a file or directory as it can, and returns whether all of it is gone. */
    public static boolean tryDelete(Path tree) {
        try {
            delete(tree);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Deletes the contents of a directory that is no link, except for the entry {@code spared} if that is not null. */
    public static void empty(Path folder, @Nullable Path spared) throws IOException {
        if (!Files.isWritable(folder) || !Files.isReadable(folder.resolve("."))) {
            File closed = folder.toFile();
            closed.setReadable(true);
            closed.setWritable(true);
            closed.setExecutable(true);
        }
        IOException failure = null;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                try {
                    if (!entry.equals(spared)) {
                        delete(entry);
                    }
                } catch (IOException e) {
                    failure = e;
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        if (failure != null) {
            throw failure;
        }
    }
}
