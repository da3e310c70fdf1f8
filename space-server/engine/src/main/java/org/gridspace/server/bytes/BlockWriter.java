package org.gridspace.server.bytes;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes items in blocks of some 64 KiB: the number of the items' kind, a length, and as many whole items. The kinds come in the
 * order of their numbers, and a block of kind 0 without content ends it all. Where a block ends depends on the items alone.
 * Confined to one thread.
 */
public final class BlockWriter {
    /** The kind of the last block. */
    static final int END = 0;

    private static final int FULL = 64 << 10;

    private final OutputStream out;
    private final ByteSink header = new ByteSink(16);
    private final ByteSink block = new ByteSink(2 * FULL);
    private int kind;

    /** Writes what comes first: eight bytes that say what it is, and its version. */
    public BlockWriter(OutputStream out, long magic, int version) throws IOException {
        this.out = out;
        header.u64(magic);
        header.number(version);
        header.moveTo(out);
    }

    /** From here on items are of that kind, which has a higher number than the one before. */
    public void begin(int nextKind) throws IOException {
        flush();
        if (nextKind <= kind) {
            throw new IllegalStateException("kind " + nextKind + " after " + kind);
        }
        kind = nextKind;
    }

    /** Where the next item is to be written. */
    public ByteSink sink() {
        return block;
    }

    /** An item ends here. */
    public void endItem() throws IOException {
        if (block.size() >= FULL) {
            flush();
        }
    }

    /** That was all; the stream is neither flushed nor closed. */
    public void finish() throws IOException {
        flush();
        header.number(END);
        header.number(0);
        header.moveTo(out);
    }

    private void flush() throws IOException {
        if (block.size() > BlockReader.MOST_BYTES) {
            throw new IOException("an item of " + block.size() + " bytes can't be read back");
        }
        if (block.size() > 0) {
            header.number(kind);
            header.number(block.size());
            header.moveTo(out);
            block.moveTo(out);
        }
    }
}
