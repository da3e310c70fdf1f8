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
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import org.gridspace.server.replication.disk.CountedText.State;

/**
 * A small file of properties that is replaced as a whole: whatever ends the process or the machine, or if the disk is full, it holds the old content or the new one. A
 * copy beside it steps in if the file is gone, damaged, or an older one.
 */
public final class WholeFile {
    private static final Logger LOG = System.getLogger(WholeFile.class.getName());
    private static final String UNFINISHED = ".unfinished";
    private static final String COPY = ".copy";

    private WholeFile() {}

    /**
     * What was written last; nothing if neither the file nor its copy is there.
     *
     * @throws IllegalArgumentException if it isn't what was written, and the copy doesn't help
     */
    public static Properties read(Path file) throws IOException {
        CountedText own = text(file);
        CountedText copy = text(copy(file));
        if (isBetter(copy, own)) {
            LOG.log(
                    Level.WARNING,
                    file + (Files.exists(file) ? " isn't what was written last" : " is gone")
                            + ": its copy is used, which is whole");
            return copy.content();
        }
        if (own.state() == State.DAMAGED) {
            throw new IllegalArgumentException("it isn't what was written");
        }
        if (own.state() == State.UNCHECKED
                && copy.state() == State.WHOLE
                && !copy.content().equals(own.content())) {
            LOG.log(Level.WARNING, file + " isn't what this release wrote last: it's used as that of an older one");
        }
        return own.content();
    }

    /** A release that made no checksums made no copies either: what it has written is newer. */
    private static boolean isBetter(CountedText copy, CountedText own) {
        return copy.state() == State.WHOLE
                && own.state() != State.UNCHECKED
                && (own.state() != State.WHOLE || own.count() < copy.count());
    }

    private static CountedText text(Path file) throws IOException {
        try {
            return CountedText.of(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return CountedText.none(State.EMPTY);
        }
    }

    private static Path copy(Path file) {
        return file.resolveSibling(file.getFileName() + COPY);
    }

    /** Whether the file or its copy is there. */
    static boolean exists(Path file) {
        return Files.exists(file) || Files.exists(copy(file));
    }

    /** Puts the copy in the place of the file, if that is the better one: for files that others read, too. */
    public static void mend(Path file) throws IOException {
        if (isBetter(text(copy(file)), text(file))) {
            replace(file, Files.readAllBytes(copy(file)));
        }
    }

    /** Removes a file and its copy. */
    public static void delete(Path file) throws IOException {
        Files.deleteIfExists(copy(file)); // first: it would step in for the file
        Files.deleteIfExists(file);
    }

    /** The file that the next {@link #write} gives the name to, so that it can say something about itself. */
    static Path begin(Path directory, String name) throws IOException {
        Path unfinished = directory.resolve(name + UNFINISHED);
        Files.write(unfinished, new byte[0]);
        return unfinished;
    }

    /**
     * Replaces a file in an existing directory, and returns when that's on the disk. One writer at a time.
     *
     * @throws IOException if it can't be written; then it is as before
     */
    public static void write(Path directory, String name, Properties content) throws IOException {
        Path file = directory.resolve(name);
        long count = 1 + Math.max(text(file).count(), text(copy(file)).count());
        byte[] text = CountedText.text(count, content);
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
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        FolderForce.force(file.resolveSibling("."));
    }

    /** The copy isn't forced: it is for when the file gets lost, and not for a loss of power. */
    private static void writeCopy(Path file, byte[] text) {
        Path copy = copy(file);
        Path unfinished = file.resolveSibling(copy.getFileName() + UNFINISHED);
        try {
            Files.write(unfinished, text);
            Files.move(unfinished, copy, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, file + " has no copy of the same age", e);
        }
    }

    /** A channel's own exceptions don't say which file it is. */
    private static IOException named(Path file, IOException e) {
        var named = new FileSystemException(file.toString(), null, e.getMessage());
        named.initCause(e);
        return named;
    }
}
