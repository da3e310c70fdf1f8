package org.gridspace.entry;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Makes a {@code Date}, {@code Time} or {@code Timestamp} of {@code java.sql} comparable with a {@code java.util.Date}. Database
 * libraries put such values into fields of that type, and they are stored with Java serialization. The methods accept any bytes,
 * and their results are part of the engine's behavior.
 */
public final class SqlDates {
    /** The declared type of the fields that hold both kinds of dates. */
    public static final String FIELD_TYPE = "java.util.Date";

    private static final byte DATE_TAG = 0x14;
    private static final int NANOS_PER_MILLI = 1_000_000;

    /** The offset of the length of the class name, after the tag, the size and the header of the stream. */
    private static final int NAME_AT = 9;

    private static final byte[] DATE = "\15java.sql.Date".getBytes(ISO_8859_1);
    private static final byte[] TIME = "\15java.sql.Time".getBytes(ISO_8859_1);
    private static final byte[] TIMESTAMP = "\22java.sql.Timestamp".getBytes(ISO_8859_1);

    private SqlDates() {}

    /**
     * Returns the encoding of the {@code java.util.Date} at the same time as the value from {@code start} to {@code end}, followed
     * by any further nanoseconds. Returns null if the value is not a date of {@code java.sql}.
     */
    public static byte @Nullable [] asDate(byte[] bytes, int start, int end) {
        if (end - start < NAME_AT + TIMESTAMP.length || bytes[start] != ValueFingerprint.SERIALIZED) {
            return null;
        }
        boolean hasNanos = isNamed(bytes, start, TIMESTAMP);
        if (!hasNanos && !isNamed(bytes, start, DATE) && !isNamed(bytes, start, TIME)) {
            return null;
        }
        // The stream ends with the milliseconds, one byte that ends their block, and the nanoseconds of a timestamp.
        ByteBuffer stream = ByteBuffer.wrap(bytes);
        int nanos = hasNanos ? stream.getInt(end - Integer.BYTES) : 0;
        long millis = stream.getLong(end - (hasNanos ? Integer.BYTES : 0) - 1 - Long.BYTES) + nanos / NANOS_PER_MILLI;
        int rest = nanos % NANOS_PER_MILLI;
        var date = ByteBuffer.allocate(1 + Long.BYTES + (rest == 0 ? 0 : Integer.BYTES));
        date.put(DATE_TAG).putLong(millis ^ Long.MIN_VALUE);
        return (rest == 0 ? date : date.putInt(rest)).array();
    }

    /** Returns the result of {@link #asDate}, or else the value itself. */
    public static byte[] sortKey(byte[] value) {
        byte[] date = asDate(value, 0, value.length);
        return date == null ? value : date;
    }

    private static boolean isNamed(byte[] bytes, int start, byte[] name) {
        return Arrays.equals(bytes, start + NAME_AT, start + NAME_AT + name.length, name, 0, name.length);
    }
}
