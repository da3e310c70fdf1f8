package org.gridspace.server.engine.work;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Story;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest events of entries in pages of bytes. Pages are allocated as they are needed, and at the size limit
 * the oldest one is reused. Values are copied rather than referenced, so the limit is exact and the garbage collector
 * has nothing to trace. Confined to the engine's thread.
 *
 * <p>A record is a header of fixed size, followed by either the beginnings of a removed entry's fields, or a delay and
 * a text. A record without a kind holds the name of a session that has ended.
 */
public final class HistoryRing {
    /** The memory of a page, including its objects. */
    public static final int PAGE_BYTES = 64 << 10;

    /** Maximum number of bytes that are kept of a field. */
    public static final int FIELD_BYTES = 256;

    private static final int PAGE_CAPACITY = PAGE_BYTES - 128;
    private static final int MAX_VALUE_BYTES = 32_000;
    private static final Story.Kind[] KINDS = Story.Kind.values();

    private static final int MILLIS = 0;
    private static final int ENTRY = 8;
    private static final int CLIENT = 16;
    private static final int TRANSACTION = 24;
    private static final int TYPE = 32;
    private static final int LENGTH = 36;
    private static final int KIND = 38;
    private static final int HEADER_BYTES = 39;

    private final LongSupplier limitBytes;
    private final List<ByteBuffer> pages = new ArrayList<>();
    private ByteBuffer page = ByteBuffer.allocate(0);
    private int recordStart;
    private long firstPage;
    private long sinceMillis;

    HistoryRing(LongSupplier limitBytes, long sinceMillis) {
        this.limitBytes = limitBytes;
        this.sinceMillis = sinceMillis;
    }

    /** Returns the time after which no event is missing, or 0 if the ring has every event of the space. */
    public long sinceMillis() {
        return sinceMillis;
    }

    /** Returns the memory in use. */
    public long bytes() {
        return (long) pages.size() * PAGE_BYTES;
    }

    /** Releases the oldest pages if the limit has been lowered. */
    public void trim() {
        while (pages.size() > 1 && bytes() > limitBytes.getAsLong()) {
            dropOldest();
        }
    }

    /** Starts a record. Either {@link #values} or {@link #text} may follow, for at most {@code bodyBytes}. */
    void begin(Story.@Nullable Kind kind, long millis, long entry, int type, long client, long txn, int bodyBytes) {
        if (page.remaining() < HEADER_BYTES + bodyBytes) {
            turnPage(millis);
        }
        int at = page.position();
        recordStart = at;
        page.putLong(at + MILLIS, millis).putLong(at + ENTRY, entry).putLong(at + CLIENT, client);
        page.putLong(at + TRANSACTION, txn).putInt(at + TYPE, type).putChar(at + LENGTH, (char) HEADER_BYTES);
        page.put(at + KIND, (byte) (kind == null ? -1 : kind.ordinal())).position(at + HEADER_BYTES);
    }

    /** Returns an upper bound of the bytes that {@link #values} adds. */
    static int valueBytes(byte[] fields, int count) {
        return Math.min(fields.length, count * (keptBytes(count) + Integer.BYTES));
    }

    /** An entry with hundreds of fields keeps less of each, so that it fits into a page. */
    private static int keptBytes(int count) {
        return count * FIELD_BYTES <= MAX_VALUE_BYTES ? FIELD_BYTES : MAX_VALUE_BYTES / count;
    }

    /** Adds packed fields to the current record. Each keeps its header, but only the beginning of a long value. */
    void values(byte[] fields, int count) {
        int kept = keptBytes(count);
        int from = 0;
        for (int at = 0; fields.length - at > kept; ) {
            int start = PackedFields.valueStart(fields, at);
            at = PackedFields.next(fields, at);
            if (start >= 0 && at - start > kept) {
                page.put(fields, from, start + kept - from);
                from = at;
            }
        }
        page.put(fields, from, fields.length - from);
        endRecord();
    }

    /** Returns the bytes that {@link #text} adds. */
    static int textBytes(String text) {
        return Long.BYTES + text.length() * Character.BYTES;
    }

    /** Adds a delay and a text to the current record. */
    void text(long delayMillis, String text) {
        page.putLong(delayMillis);
        for (int i = 0; i < text.length(); i++) {
            page.putChar(text.charAt(i));
        }
        endRecord();
    }

    private void endRecord() {
        page.putChar(recordStart + LENGTH, (char) (page.position() - recordStart));
    }

    private void turnPage(long nowMillis) {
        trim();
        if (pages.isEmpty() || bytes() + PAGE_BYTES <= limitBytes.getAsLong()) {
            page = ByteBuffer.allocate(PAGE_CAPACITY).order(ByteOrder.LITTLE_ENDIAN);
        } else {
            page = pages.get(0);
            sinceMillis = nowMillis; // in case this is the only page
            dropOldest();
            page.clear();
        }
        pages.add(page);
    }

    private void dropOldest() {
        pages.remove(0);
        firstPage++;
        if (!pages.isEmpty()) {
            sinceMillis = pages.get(0).getLong(MILLIS);
        }
    }

    /** Returns a cursor over the present records, oldest first. */
    public Cursor cursor() {
        return new Cursor();
    }

    /**
     * Reads records. The ring may change between two calls of {@link #next}; records that are dropped meanwhile are
     * skipped.
     */
    public final class Cursor {
        private final long lastPage = firstPage + pages.size() - 1;
        private final int end = page.position();
        private long number = firstPage;
        private ByteBuffer current = page;
        private int at;
        private int nextAt;

        private Cursor() {}

        /** Moves to the next record, and returns whether there is one. */
        public boolean next() {
            if (number < firstPage) {
                number = firstPage;
                nextAt = 0;
            }
            for (; number <= lastPage; number++, nextAt = 0) {
                current = pages.get((int) (number - firstPage));
                if (nextAt < (number == lastPage ? end : current.position())) {
                    at = nextAt;
                    nextAt += current.getChar(at + LENGTH);
                    return true;
                }
            }
            return false;
        }

        /** Returns the kind of the event, or null if the record's text is the name of its client. */
        public Story.@Nullable Kind kind() {
            int kind = current.get(at + KIND);
            return kind < 0 ? null : KINDS[kind];
        }

        public long millis() {
            return current.getLong(at + MILLIS);
        }

        public long entry() {
            return current.getLong(at + ENTRY);
        }

        public int type() {
            return current.getInt(at + TYPE);
        }

        public long client() {
            return current.getLong(at + CLIENT);
        }

        public long transaction() {
            return current.getLong(at + TRANSACTION);
        }

        /** Returns the delay of a record that is not a removal. */
        public long delayMillis() {
            return nextAt == at + HEADER_BYTES ? 0 : current.getLong(at + HEADER_BYTES);
        }

        /** Returns the text of a record that is not a removal. */
        public String text() {
            var text = new StringBuilder();
            for (int i = at + HEADER_BYTES + Long.BYTES; i < nextAt; i += Character.BYTES) {
                text.append(current.getChar(i));
            }
            return text.toString();
        }

        /** Returns the fields of a removal. */
        public List<FieldPreview> cells(int count) {
            var cells = new ArrayList<FieldPreview>(count);
            byte[] bytes = current.array();
            for (int i = at + HEADER_BYTES; i < nextAt; ) {
                int start = PackedFields.valueStart(bytes, i);
                int end = PackedFields.next(bytes, i);
                i = start < 0 ? end : Math.min(end, start + keptBytes(count));
                cells.add(
                        start < 0
                                ? FieldPreview.NULL
                                : FieldPreview.of(end - start, Arrays.copyOfRange(bytes, start, i)));
            }
            return cells;
        }
    }
}
