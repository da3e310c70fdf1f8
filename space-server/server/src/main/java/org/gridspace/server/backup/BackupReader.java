package org.gridspace.server.backup;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32C;

/**
 * Reads a backup as {@link BackupWriter} writes it: the image in it, block by block, each handed out only when its checksum is right. A state that was made of it counts
 * once {@link #finish} has returned. Confined to one thread.
 */
public final class BackupReader extends InputStream {
    private final String name;
    private final DataInputStream in;
    private final CRC32C checksum = new CRC32C();
    private final BackupInfo info;
    private byte[] block = new byte[0];
    private int at;
    private long offset;
    private boolean ended;

    /**
     * Reads what the backup is of.
     *
     * @param name what to call it in messages
     * @throws BackupDamaged if it isn't one
     */
    public BackupReader(String name, InputStream in) throws IOException {
        this.name = name;
        this.in = new DataInputStream(in);
        byte[] start = bytes(Long.BYTES + Integer.BYTES);
        if (number(start, 0, Long.BYTES) != BackupWriter.MAGIC) {
            throw new BackupDamaged(name, 0, "it doesn't begin like a backup");
        }
        long version = number(start, Long.BYTES, Integer.BYTES);
        if (version != BackupWriter.VERSION) {
            throw new BackupDamaged(
                    name,
                    Long.BYTES,
                    "it says version " + version + ", and this program reads " + BackupWriter.VERSION
                            + ": use a newer one");
        }
        next();
        try {
            info = BackupInfo.of(block);
        } catch (IOException e) {
            throw new BackupDamaged(name, start.length, "it doesn't say what it is of");
        }
        at = block.length;
    }

    /** What it is of. */
    public BackupInfo info() {
        return info;
    }

    /** Whether there is a next block, which is read and checked. */
    private boolean next() throws IOException {
        if (ended) {
            return false;
        }
        long from = offset;
        long length = number(bytes(Integer.BYTES), 0, Integer.BYTES);
        if (length > BackupWriter.BLOCK) {
            throw new BackupDamaged(name, from, "a block of " + length + " bytes is said to follow");
        }
        byte[] next = bytes((int) length);
        long expected = checksum.getValue();
        if (number(bytes(Integer.BYTES), 0, Integer.BYTES) != expected) {
            throw new BackupDamaged(name, from, "begins a block that isn't as it was written");
        }
        ended = length == 0;
        block = next;
        at = 0;
        return !ended;
    }

    private byte[] bytes(int count) throws IOException {
        var bytes = new byte[count];
        try {
            in.readFully(bytes);
        } catch (EOFException e) {
            throw new BackupDamaged(name, offset, "begins what was cut off");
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
        if (at == block.length && !next()) {
            return -1;
        }
        int some = Math.min(count, block.length - at);
        System.arraycopy(block, at, bytes, from, some);
        at += some;
        return some;
    }

    /**
     * Reads the rest: all of it has been as it was written.
     *
     * @throws BackupDamaged if it hasn't, or something follows
     */
    public void finish() throws IOException {
        while (next()) {
            at = block.length;
        }
        if (in.read() >= 0) {
            throw new BackupDamaged(name, offset, "something follows its end");
        }
    }

    /** How many bytes have been read. */
    public long bytes() {
        return offset;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
