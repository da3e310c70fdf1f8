package org.gridspace.disk;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An open lock file. An interrupt would close a channel that reads or writes, and thereby end the lock. The text is therefore
 * accessed through a {@link RandomAccessFile}, except on other file systems than the default one, which have only channels.
 * Not thread-safe.
 */
final class OpenLockFile implements Closeable {
    private static final int MAX_BYTES = 256;

    private final FileChannel channel;
    private final @Nullable RandomAccessFile file;

    private OpenLockFile(FileChannel channel, @Nullable RandomAccessFile file) {
        this.channel = channel;
        this.file = file;
    }

    /** Opens a file. One that is opened for writing is created if necessary. */
    static OpenLockFile open(Path path, boolean writes) throws IOException {
        Set<StandardOpenOption> options = writes
                ? Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)
                : Set.of(StandardOpenOption.READ);
        if (!path.getFileSystem().equals(FileSystems.getDefault())) {
            return new OpenLockFile(FileChannel.open(path, options), null);
        }
        try {
            var file = new RandomAccessFile(path.toFile(), writes ? "rw" : "r");
            return new OpenLockFile(file.getChannel(), file);
        } catch (FileNotFoundException e) { // a channel throws an exception whose class tells the reason
            FileChannel.open(path, options).close();
            throw e;
        }
    }

    /** Returns the channel, which must be used only for locking. */
    FileChannel channel() {
        return channel;
    }

    /** Returns the beginning of the file. */
    String read() throws IOException {
        var bytes = new byte[MAX_BYTES];
        int count;
        if (file == null) {
            count = channel.read(ByteBuffer.wrap(bytes), 0);
        } else {
            file.seek(0);
            count = file.read(bytes);
        }
        return new String(bytes, 0, Math.max(0, count), StandardCharsets.US_ASCII);
    }

    void write(long position, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        if (file == null) {
            channel.position(position).write(ByteBuffer.wrap(bytes));
        } else {
            file.seek(position);
            file.write(bytes);
        }
    }

    void truncate(long length) throws IOException {
        if (file == null) {
            channel.truncate(length);
        } else {
            file.setLength(length);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close(); // closes the file too
    }
}
