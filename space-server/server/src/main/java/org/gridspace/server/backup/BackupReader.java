package org.gridspace.server.backup;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32C;

/**
 * Reads the engine snapshot from a backup written by {@link BackupWriter}. Each block is returned only after its
 * checksum has been verified. State built from this stream is valid only after {@link #finish} has returned. Confined
 * to one thread.
 */
public final class BackupReader extends InputStream {
    private final String name;
    private final DataInputStream in;
    private final CRC32C checksum = new CRC32C();
    private final BackupInfo info;
    private byte[] block = new byte[0];
    private int position;
    private long offset;
    private boolean ended;

    /**
     * Creates a reader and reads the backup's header.
     *
     * @param name the name of the backup in error messages
     * @throws BackupDamagedException if the stream does not start with a valid header
     */
    public BackupReader(String name, InputStream in) throws IOException {
        this.name = name;
        this.in = new DataInputStream(in);
        byte[] start = bytes(Long.BYTES + Integer.BYTES);
        if (number(start, 0, Long.BYTES) != BackupWriter.MAGIC) {
            throw new BackupDamagedException(
                    name, 0, "the backup header is missing; name a file that `gridspace backup` wrote");
        }
        long version = number(start, Long.BYTES, Integer.BYTES);
        if (version != BackupWriter.VERSION) {
            throw new BackupDamagedException(
                    name,
                    Long.BYTES,
                    "its format version is " + version + ", but this release reads version " + BackupWriter.VERSION
                            + "; use a newer release");
        }
        next();
        try {
            info = BackupInfo.of(block);
        } catch (IOException e) {
            throw new BackupDamagedException(
                    name, start.length, "the header does not identify a space; use another copy");
        }
        position = block.length;
    }

    /** Returns the space and the point in time that the backup contains. */
    public BackupInfo info() {
        return info;
    }

    /** Reads and verifies the next block. Returns false at the end of the backup. */
    private boolean next() throws IOException {
        if (ended) {
            return false;
        }
        long from = offset;
        long length = number(bytes(Integer.BYTES), 0, Integer.BYTES);
        if (length > BackupWriter.BLOCK) {
            throw new BackupDamagedException(name, from, "invalid block length " + length + "; use another copy");
        }
        byte[] next = bytes((int) length);
        long expected = checksum.getValue();
        if (number(bytes(Integer.BYTES), 0, Integer.BYTES) != expected) {
            throw new BackupDamagedException(name, from, "a block has a wrong checksum; use another copy");
        }
        ended = length == 0;
        block = next;
        position = 0;
        return !ended;
    }

    private byte[] bytes(int count) throws IOException {
        var bytes = new byte[count];
        try {
            in.readFully(bytes);
        } catch (EOFException e) {
            throw new BackupDamagedException(
                    name, offset, "the data is truncated; use a complete file from `gridspace backup`");
        }
        checksum.update(bytes);
        offset += count;
        return bytes;
    }

    private static long number(byte[] bytes, int from, int length) {
        long number = 0;
        for (int i = from; i < from + length; i++) {
            number = (number << 8) | (bytes[i] & 0xff);
        }
        return number;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        if (position == block.length && !next()) {
            return -1;
        }
        int some = Math.min(count, block.length - position);
        System.arraycopy(block, position, bytes, from, some);
        position += some;
        return some;
    }

    /**
     * Reads and verifies the rest of the backup.
     *
     * @throws BackupDamagedException if a block is damaged, or data follows the end marker
     */
    public void finish() throws IOException {
        while (next()) {
            position = block.length;
        }
        if (in.read() >= 0) {
            throw new BackupDamagedException(name, offset, "unexpected data follows the end marker; use another copy");
        }
    }

    /** Returns the number of bytes read so far. */
    public long bytes() {
        return offset;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
