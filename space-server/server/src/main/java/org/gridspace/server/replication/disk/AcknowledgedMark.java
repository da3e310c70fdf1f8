package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Up to which entry a replica has acknowledged its log: a file of 16 bytes beside it that is written over before anybody hears of an entry. It isn't forced: after a loss
 * of power it may say less than was acknowledged, never more. So a log that ends before it has lost something. Thread-safe.
 */
public final class AcknowledgedMark implements AutoCloseable {
    private static final Logger LOG = System.getLogger(AcknowledgedMark.class.getName());
    private static final String NAME = "acknowledged";
    private static final int SIZE = 16;

    private final Path file;
    private @Nullable RandomAccessFile open;
    private long index;

    private AcknowledgedMark(Path file, long index) {
        this.file = file;
        this.index = index;
    }

    /** That of a space's directory, which has been checked: damage was told then. */
    public static AcknowledgedMark of(Path group) throws IOException {
        Path file = group.resolve(NAME);
        return new AcknowledgedMark(file, indexIn(file).orElse(-1));
    }

    /** The last entry that was certainly acknowledged; -1 if that isn't known, with a warning if the file is damaged. */
    public static long read(Path group) throws IOException {
        Path file = group.resolve(NAME);
        OptionalLong index = indexIn(file);
        if (index.isEmpty() && Files.exists(file)) {
            LOG.log(
                    Level.WARNING,
                    file
                            + " isn't as it was written: the log is used as it is, and if it ended early, that wouldn't be noticed");
        }
        return index.orElse(-1);
    }

    private static OptionalLong indexIn(Path file) throws IOException {
        if (!Files.exists(file) || Files.size(file) != SIZE) {
            return OptionalLong.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        return bytes.getLong(Long.BYTES) == checksum(bytes.array())
                ? OptionalLong.of(bytes.getLong())
                : OptionalLong.empty();
    }

    private static long checksum(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes, 0, Long.BYTES);
        return crc.getValue();
    }

    /** Everything up to this entry is in the log, and may be acknowledged when this method returns. */
    public synchronized void reach(long upTo) throws IOException {
        if (upTo > index) {
            write(upTo);
        }
    }

    /** The log goes up to this entry only: whatever was behind that is given up. */
    static void giveUp(Path group, long upTo) throws IOException {
        try (AcknowledgedMark mark = of(group)) {
            mark.write(upTo);
        }
    }

    private synchronized void write(long upTo) throws IOException {
        boolean isFirst = open == null;
        if (open == null) {
            open = new RandomAccessFile(file.toFile(), "rw");
        }
        byte[] bytes = ByteBuffer.allocate(SIZE).putLong(upTo).array();
        ByteBuffer.wrap(bytes).putLong(Long.BYTES, checksum(bytes));
        open.seek(0);
        open.write(bytes);
        if (isFirst) {
            open.setLength(SIZE); // a damaged one may be longer
        }
        index = upTo;
    }

    @Override
    public synchronized void close() throws IOException {
        if (open != null) {
            open.close();
            open = null;
        }
    }
}
