package org.gridspace.server.bytes;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Reads what {@link BlockWriter} wrote. A block's bytes are allocated as they come, not as its length claims. Confined to one
 * thread.
 */
public final class BlockReader {
    /** Most bytes of a block: 512 MiB. */
    static final int MOST_BYTES = 512 << 20;

    private static final int STEP = 1 << 20;
    private static final int MOST_KINDS = 1 << 16;

    private final InputStream in;
    private byte[] bytes = new byte[128 << 10];
    private final int version;
    private long position;
    private int kind;
    private ByteSource block = new ByteSource(new byte[0]);

    /**
     * Reads what comes first.
     *
     * @throws MalformedBytesException if it's something else, or another version than from {@code oldest} to {@code newest}
     */
    public BlockReader(InputStream in, long magic, int oldest, int newest) throws IOException {
        this.in = in;
        fill(0, Long.BYTES);
        if (new ByteSource(bytes, 0, Long.BYTES, 0).u64() != magic) {
            throw new MalformedBytesException("something else", 0);
        }
        long found = number();
        if (found < oldest || found > newest) {
            throw new MalformedBytesException(
                    "version " + Long.toUnsignedString(found) + ", and this release reads " + oldest + " to " + newest,
                    position);
        }
        version = (int) found;
    }

    /** The version of these bytes. */
    public int version() {
        return version;
    }

    /** Goes on to the next block; false if that was all. */
    public boolean next() throws IOException {
        long next = number();
        long length = number();
        if (next == BlockWriter.END && length == 0) {
            return false;
        }
        if (next < Math.max(1, kind) || next > MOST_KINDS) {
            throw new MalformedBytesException("a block of kind " + next + " after " + kind, position);
        }
        if (length < 1 || length > MOST_BYTES) {
            throw new MalformedBytesException("a block of " + Long.toUnsignedString(length) + " bytes", position);
        }
        kind = (int) next;
        long start = position;
        for (int at = 0; at < length; at += STEP) {
            fill(at, (int) Math.min(STEP, length - at));
        }
        block = new ByteSource(bytes, 0, (int) length, start);
        return true;
    }

    /** The kind of the items in this block. */
    public int kind() {
        return kind;
    }

    /** The items of this block; valid until the next one. */
    public ByteSource block() {
        return block;
    }

    /** Where the next byte is. */
    public long position() {
        return position;
    }

    private void fill(int at, int count) throws IOException {
        if (at + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(MOST_BYTES, Math.max(at + (long) count, bytes.length * 2L)));
        }
        int read = in.readNBytes(bytes, at, count);
        position += read;
        if (read < count) {
            throw new MalformedBytesException("the bytes end too early", position);
        }
    }

    private long number() throws IOException {
        byte[] digits = new byte[10];
        int count = 0;
        int b;
        do {
            b = in.read();
            if (b < 0) {
                throw new MalformedBytesException("the bytes end too early", position);
            }
            position++;
            digits[count++] = (byte) b;
        } while (b > 0x7f && count < digits.length);
        return new ByteSource(digits, 0, count, position - count).number();
    }
}
