package org.gridspace.worker.input;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Iterator;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.gridspace.disk.Os;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;

/** Examines, publishes and deletes the file or directory tree of one cached input. Stateless. */
final class CachedFiles {
    private static final Logger LOG = System.getLogger(CachedFiles.class.getName());
    private static final int BUFFER_BYTES = 1 << 16;

    private CachedFiles() {}

    /**
     * Summarizes a tree without reading its content.
     *
     * @param files the number of files and directories; 0 if the tree cannot be read
     * @param hash covers the names, sizes and modification times
     */
    record Stamp(long files, long hash) {
        static final Stamp MISSING = new Stamp(0, 0);
    }

    static Stamp stamp(Path tree) {
        try {
            BasicFileAttributes root = Files.readAttributes(tree, BasicFileAttributes.class);
            return root.isDirectory() ? stampOfFolder(tree) : new Stamp(1, hash(tree, root));
        } catch (IOException | UncheckedIOException e) {
            return Stamp.MISSING;
        }
    }

    private static Stamp stampOfFolder(Path folder) throws IOException {
        long count = 0;
        long sum = 0;
        try (Stream<Path> files = Files.walk(folder)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); count++) {
                Path file = each.next();
                sum += hash(file, Files.readAttributes(file, BasicFileAttributes.class));
            }
        }
        return new Stamp(count, sum);
    }

    private static int hash(Path file, BasicFileAttributes attributes) {
        return attributes.isDirectory()
                ? file.hashCode()
                : Objects.hash(file, attributes.size(), attributes.lastModifiedTime(), attributes.fileKey());
    }

    /** Returns a checksum of a label and of the names and content in a tree. It detects damage, not forgery. */
    static long checksum(Path tree, String label) throws IOException {
        long sum = 0;
        byte[] buffer = new byte[BUFFER_BYTES];
        try (Stream<Path> files = Files.walk(tree)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
                Path file = each.next();
                var crc = new CRC32C();
                crc.update((label + tree.relativize(file)).getBytes(StandardCharsets.UTF_8));
                if (!Files.isDirectory(file)) {
                    addContent(file, crc, buffer);
                }
                sum += crc.getValue();
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return sum;
    }

    private static void addContent(Path file, CRC32C crc, byte[] buffer) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                crc.update(buffer, 0, count);
            }
        }
    }

    /** Grants read access to all users, because sandbox processes may run under other user IDs. */
    static void makeReadable(Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
                Path file = each.next();
                Os.setMode(file, Files.isDirectory(file) ? "rwxr-xr-x" : isProgram(file) ? "r-xr-xr-x" : "r--r--r--");
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Unlike {@link Files#isExecutable}, this needs no permission to execute the file. */
    private static boolean isProgram(Path file) throws IOException {
        return Os.supportsPosixPermissions(file)
                && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE);
    }

    static void delete(@Nullable Path tree) {
        try {
            if (tree != null) {
                TreeDeleter.delete(tree);
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot delete an unused input from the disk: " + e.toString());
        }
    }
}
