package org.gridspace.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A file that one owner has at a time, among all threads, processes and containers of a machine, until he closes this or his process ends.
 * Thread-safe.
 *
 * <p>It rests on the operating system's lock of a file (fcntl(2)). That belongs to the process, and goes as soon as the process closes
 * <em>any</em> channel of the file. So this class, which is the only one to open it, knows what the process has claimed, and doesn't open
 * that a second time.
 */
public final class FileClaim implements AutoCloseable {
    /** The files that this process has claimed, by what the file system calls them; guarded by the class. */
    private static final Set<Object> CLAIMED = new HashSet<>();
    /** Channels of files that another copy of this class has claimed, under another class loader: to close one would end that claim. */
    private static final List<FileChannel> LEFT_OPEN = new ArrayList<>();

    private final FileChannel channel;
    private final Object key;
    private boolean closed;

    private FileClaim(FileChannel channel, Object key) {
        this.channel = channel;
        this.key = key;
    }

    /**
     * Claims a file, which is made if it isn't there, and writes this process's number into it.
     *
     * @return nothing if somebody has it
     * @throws IOException if it can't be opened, or its file system has no locks
     */
    public static Optional<FileClaim> of(Path file) throws IOException {
        synchronized (FileClaim.class) {
            if (isOurs(file)) {
                return Optional.empty();
            }
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (!lock(channel, false)) {
                    return Optional.empty();
                }
                channel.truncate(0);
                channel.write(StandardCharsets.US_ASCII.encode(
                        Long.toString(ProcessHandle.current().pid())));
                var claim = new FileClaim(channel, key(file));
                CLAIMED.add(claim.key);
                return Optional.of(claim);
            } catch (IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        }
    }

    /** Whether somebody has claimed the file, this process included. */
    public static boolean isClaimed(Path file) throws IOException {
        synchronized (FileClaim.class) {
            if (!Files.exists(file)) {
                return false;
            }
            if (isOurs(file)) {
                return true;
            }
            FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
            if (!lock(channel, true)) {
                return true;
            }
            channel.close();
            return false;
        }
    }

    /** Who has claimed the file, for a message: empty, or {@code ", number 123"}. */
    public static String owner(Path file) throws IOException {
        synchronized (FileClaim.class) {
            if (isOurs(file)) {
                return ", number " + ProcessHandle.current().pid();
            }
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                ByteBuffer number = ByteBuffer.allocate(20);
                channel.read(number);
                number.flip();
                return number.hasRemaining() ? ", number " + StandardCharsets.US_ASCII.decode(number) : "";
            }
        }
    }

    /** Closes the channel if another process has the lock. */
    private static boolean lock(FileChannel channel, boolean shared) throws IOException {
        try {
            FileLock lock = channel.tryLock(0, Long.MAX_VALUE, shared);
            if (lock == null) {
                channel.close();
            }
            return lock != null;
        } catch (OverlappingFileLockException e) {
            LEFT_OPEN.add(channel);
            return false;
        }
    }

    private static boolean isOurs(Path file) throws IOException {
        return Files.exists(file) && CLAIMED.contains(key(file));
    }

    /** The same for all names of a file, where the file system has numbers for files. */
    private static Object key(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key != null ? key : file.toRealPath();
    }

    /** Gives the file up. */
    @Override
    public void close() throws IOException {
        synchronized (FileClaim.class) {
            if (!closed) {
                closed = true;
                CLAIMED.remove(key);
                channel.close();
            }
        }
    }
}
