package org.gridspace.server.bytes;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes a stream of items in blocks of about 64 KiB. Each block consists of a number that identifies the kind of its
 * items, the block's length, and the items. An item is never split across blocks. Kinds appear in ascending order, and
 * an empty block of kind 0 ends the stream. Block boundaries depend only on the items. Confined to one thread.
 */
public final class BlockWriter {
    /** The kind of the block that ends the stream. */
    static final int END = 0;

    private static final int TARGET_BLOCK_BYTES = 64 << 10;

    private final OutputStream out;
    private final ByteSink header = new ByteSink(16);
    private final ByteSink block = new ByteSink(2 * TARGET_BLOCK_BYTES);
    private int kind;

    /** Creates a writer and writes the stream header: an eight-byte magic number and the format version. */
    public BlockWriter(OutputStream out, long magic, int version) throws IOException {
        this.out = out;
        header.u64(magic);
        header.number(version);
        header.moveTo(out);
    }

    /** Starts the items of the given kind, which must be higher than the previous kind. */
    public void begin(int nextKind) throws IOException {
        flush();
        if (nextKind <= kind) {
            throw new IllegalStateException("block kinds must ascend, but " + nextKind + " follows " + kind);
        }
        kind = nextKind;
    }

    /** Returns the sink to which the next item is written. */
    public ByteSink sink() {
        return block;
    }

    /** Marks the end of an item, and writes the block if it is full. */
    public void endItem() throws IOException {
        if (block.size() >= TARGET_BLOCK_BYTES) {
            flush();
        }
    }

    /** Writes the remaining items and the end marker. The stream is neither flushed nor closed. */
    public void finish() throws IOException {
        flush();
        header.number(END);
        header.number(0);
        header.moveTo(out);
    }

    private void flush() throws IOException {
        if (block.size() > BlockReader.MAX_BLOCK_BYTES) {
            throw new IOException("an item of " + block.size() + " bytes exceeds the maximum block size");
        }
        if (block.size() > 0) {
            header.number(kind);
            header.number(block.size());
            header.moveTo(out);
            block.moveTo(out);
        }
    }
}
