package org.gridspace.console.each;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.gridspace.task.GridFile;
import org.jspecify.annotations.Nullable;

/** Cuts a stream into temporary files of whole lines, at the same places as GNU parallel. Confined to one thread. */
final class StreamParts implements Iterator<Inputs.Input> {
    private static final long ALL = Long.MAX_VALUE;

    /** A longer line starts a new block, because its end cannot be seen. */
    private static final int BUFFER_BYTES = 4 << 20;

    private static final double GROWTH = 1.3;

    private final InputStream in;
    private final int headerLines;
    private final int lines;
    private final boolean endsAfterBlock;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private byte @Nullable [] header;
    private long block;
    private long readAhead; // the bytes that GNU parallel would have read beyond the last part
    private int start;
    private int end;
    private boolean isAtEnd;

    /**
     * @param headerLines the number of lines that each part repeats from the start
     * @param lines the number of further lines in each part, or 0 for a block
     * @param endsAfterBlock whether a part includes the line that crosses the end of its block
     */
    StreamParts(InputStream in, int headerLines, int lines, long block, boolean endsAfterBlock) {
        this.in = in;
        this.headerLines = headerLines;
        this.lines = lines;
        this.block = block;
        this.endsAfterBlock = endsAfterBlock;
    }

    @Override
    public boolean hasNext() {
        try {
            if (header == null) {
                var bytes = new ByteArrayOutputStream();
                copy(bytes, headerLines, ALL);
                header = bytes.toByteArray();
            }
            return start < end || fill();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Inputs.Input next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return new Inputs.Input(List.of(""), GridFile.write("part", this::copyPart));
    }

    private void copyPart(OutputStream out) throws IOException {
        out.write(header);
        if (lines > 0) {
            copy(out, lines, ALL);
        } else if (endsAfterBlock) {
            copy(out, ALL, block);
            copy(out, 1, ALL);
        } else {
            long first = copy(out, 1, ALL);
            long limit = (readAhead / block + 1) * block;
            while (limit < first) {
                block = (long) Math.ceil(block * GROWTH + 1);
                limit = (limit / block + 1) * block;
            }
            readAhead = limit - first - copy(out, ALL, limit - first);
        }
    }

    /** Copies as many whole lines as both limits allow, and returns their bytes. */
    private long copy(OutputStream out, long maxLines, long maxBytes) throws IOException {
        long copied = 0;
        for (long count = 0; count < maxLines; ) {
            int limit = start + (int) Math.min(end - start, maxBytes - copied);
            int cut = start;
            for (int i = start; i < limit && count < maxLines; i++) {
                if (buffer[i] == '\n') {
                    cut = i + 1;
                    count++;
                }
            }
            boolean isFull = limit < end || count == maxLines;
            cut = !isFull && (maxBytes == ALL || isAtEnd) ? end : cut;
            out.write(buffer, start, cut - start);
            copied += cut - start;
            start = cut;
            if (isFull || isAtEnd || end - start == buffer.length) {
                break;
            }
            fill();
        }
        return copied;
    }

    /** Reads more bytes, and returns whether there were any. */
    private boolean fill() throws IOException {
        System.arraycopy(buffer, start, buffer, 0, end - start);
        end -= start;
        start = 0;
        int count = isAtEnd ? -1 : in.read(buffer, end, buffer.length - end);
        isAtEnd = count < 0;
        end += Math.max(0, count);
        return !isAtEnd;
    }
}
