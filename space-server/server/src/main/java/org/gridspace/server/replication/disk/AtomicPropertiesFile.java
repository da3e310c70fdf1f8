package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.server.replication.disk.ChecksummedProperties.State;

/**
 * Reads and atomically replaces small properties files. After a process crash, a machine crash or a full disk, a file
 * has either its old or its new contents. A backup copy next to the file is used if the file is missing, damaged or
 * outdated.
 */
public final class AtomicPropertiesFile {
    private static final Logger LOG = System.getLogger(AtomicPropertiesFile.class.getName());
    private static final String UNFINISHED = ".unfinished";
    private static final String COPY = ".copy";

    private AtomicPropertiesFile() {}

    /**
     * Returns the properties that were last written, which are empty if neither the file nor its copy exists.
     *
     * @throws IllegalArgumentException if the file is damaged and has no intact copy
     */
    public static Properties read(Path file) throws IOException {
        ChecksummedProperties own = text(file);
        ChecksummedProperties copy = text(copy(file));
        if (shouldUseCopy(copy, own)) {
            LOG.log(
                    Level.WARNING,
                    file + (Files.exists(file) ? " is damaged or outdated" : " is missing")
                            + "; using its intact backup copy instead");
            return copy.content();
        }
        if (own.state() == State.DAMAGED) {
            throw new IllegalArgumentException("its contents are corrupt, and there is no intact backup copy");
        }
        if (own.state() == State.UNCHECKED
                && copy.state() == State.WHOLE
                && !copy.content().equals(own.content())) {
            LOG.log(
                    Level.WARNING,
                    file + " has no checksum and differs from its backup copy; using it on"
                            + " the assumption that an older release wrote it");
        }
        return own.content();
    }

    /**
     * Returns whether to use the copy. A file without a checksum is newer than its copy, because releases without
     * checksums did not update copies.
     */
    private static boolean shouldUseCopy(ChecksummedProperties copy, ChecksummedProperties own) {
        return copy.state() == State.WHOLE
                && own.state() != State.UNCHECKED
                && (own.state() != State.WHOLE || own.count() < copy.count());
    }

    private static ChecksummedProperties text(Path file) throws IOException {
        try {
            return ChecksummedProperties.of(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return ChecksummedProperties.none(State.EMPTY);
        }
    }

    private static Path copy(Path file) {
        return file.resolveSibling(file.getFileName() + COPY);
    }

    /** Restores the file from its copy if the copy is more reliable. Needed for files that Ratis also reads. */
    public static void repair(Path file) throws IOException {
        if (shouldUseCopy(text(copy(file)), text(file))) {
            replace(file, Files.readAllBytes(copy(file)));
        }
    }

    /** Deletes a file and its copy. */
    public static void delete(Path file) throws IOException {
        Files.deleteIfExists(copy(file)); // first, or it would be used in place of the file
        Files.deleteIfExists(file);
    }

    /**
     * Creates the temporary file that the next {@link #write} renames, so that the contents can include the file's own
     * inode number.
     */
    static Path begin(Path directory, String name) throws IOException {
        Path unfinished = directory.resolve(name + UNFINISHED);
        Files.write(unfinished, new byte[0]);
        return unfinished;
    }

    /**
     * Replaces a file in an existing directory and syncs it to disk. Only one thread may write at a time.
     *
     * @throws IOException if the file cannot be written; it is then unchanged
     */
    public static void write(Path directory, String name, Properties content) throws IOException {
        Path file = directory.resolve(name);
        long count = 1 + Math.max(text(file).count(), text(copy(file)).count());
        byte[] text = ChecksummedProperties.text(count, content);
        replace(file, text);
        writeCopy(file, text);
    }

    private static void replace(Path file, byte[] text) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        try (FileChannel channel = FileChannel.open(
                unfinished,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            ByteBuffer left = ByteBuffer.wrap(text);
            while (left.hasRemaining()) {
                channel.write(left);
            }
            channel.force(true);
        } catch (IOException e) {
            try {
                Files.deleteIfExists(unfinished);
            } catch (IOException left) {
                e.addSuppressed(left);
            }
            throw e instanceof FileSystemException named ? named : named(unfinished, e);
        }
        AtomicFiles.move(unfinished, file);
        DirectorySync.force(file.resolveSibling("."));
    }

    /** Writes the copy without syncing it. The copy protects against loss of the file, not against a power failure. */
    private static void writeCopy(Path file, byte[] text) {
        Path copy = copy(file);
        Path unfinished = file.resolveSibling(copy.getFileName() + UNFINISHED);
        try {
            Files.write(unfinished, text);
            AtomicFiles.move(unfinished, copy);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot update the backup copy of " + file, e);
        }
    }

    /** Adds the file name, which the exceptions of a channel do not include. */
    private static IOException named(Path file, IOException e) {
        var named = new FileSystemException(file.toString(), null, e.getMessage());
        named.initCause(e);
        return named;
    }
}
