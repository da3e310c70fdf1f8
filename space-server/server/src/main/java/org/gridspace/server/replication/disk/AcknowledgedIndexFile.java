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
 * Stores the index of the last log entry that a replica has acknowledged, so that a truncated log can be detected. The
 * 16-byte file is overwritten before an entry is acknowledged. It is not synced: after a power failure it may hold a
 * lower index than was acknowledged, but never a higher one. A log that ends before the stored index has therefore lost
 * entries. Thread-safe.
 */
public final class AcknowledgedIndexFile implements AutoCloseable {
    private static final Logger LOG = System.getLogger(AcknowledgedIndexFile.class.getName());
    private static final String NAME = "acknowledged";
    private static final int SIZE = 16;

    private final Path file;
    private @Nullable RandomAccessFile open;
    private long index;

    private AcknowledgedIndexFile(Path file, long index) {
        this.file = file;
        this.index = index;
    }

    /** Opens the file of a space whose directory has already been checked. Damage is not reported again. */
    public static AcknowledgedIndexFile of(Path group) throws IOException {
        Path file = group.resolve(NAME);
        return new AcknowledgedIndexFile(file, indexIn(file).orElse(-1));
    }

    /**
     * Returns the index of the last entry known to be acknowledged, or -1 if unknown. Logs a warning if the file is
     * damaged.
     */
    public static long read(Path group) throws IOException {
        Path file = group.resolve(NAME);
        OptionalLong index = indexIn(file);
        if (index.isEmpty() && Files.exists(file)) {
            LOG.log(
                    Level.WARNING,
                    file + " is damaged; the space starts from its log as it is, but recent writes that are"
                            + " missing from the log cannot be detected");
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

    /** Records that all entries up to this index are in the log. They may be acknowledged after this method returns. */
    public synchronized void advanceTo(long upTo) throws IOException {
        if (upTo > index) {
            write(upTo);
        }
    }

    /** Lowers the stored index after the entries beyond it have been given up. */
    static void resetTo(Path group, long upTo) throws IOException {
        try (AcknowledgedIndexFile mark = of(group)) {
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
            open.setLength(SIZE); // a damaged file may be longer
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
