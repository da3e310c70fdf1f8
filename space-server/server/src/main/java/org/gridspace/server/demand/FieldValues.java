package org.gridspace.server.demand;

import java.nio.ByteBuffer;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.server.engine.EntryClassView.Row;
import org.jspecify.annotations.Nullable;

/** Decodes single fields of job entries without loading any class. A malformed or huge value counts as null. */
final class FieldValues {
    private static final int MAX_BYTES = 64 << 10;

    private FieldValues() {}

    /** Returns a string, or the text form of an ID. */
    static @Nullable String text(Row row, String field) {
        return plain(row.value(field)) instanceof String text ? text : null;
    }

    /** Returns a number within the range from 0 to {@code most}, or 0 if the field has none. */
    static long number(Row row, String field, long most) {
        return plain(row.value(field)) instanceof Number number ? Math.max(0, Math.min(most, number.longValue())) : 0;
    }

    static boolean isTrue(Row row, String field) {
        return Boolean.TRUE.equals(plain(row.value(field)));
    }

    static byte @Nullable [] bytes(Row row, String field) {
        ByteBuffer value = row.value(field);
        try {
            return value == null
                    ? null
                    : FieldValueTextConverter.bytes(copy(value)).orElse(null);
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private static @Nullable Object plain(@Nullable ByteBuffer value) {
        if (value == null || value.remaining() > MAX_BYTES) {
            return null;
        }
        try {
            return FieldValueTextConverter.describe(copy(value));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private static byte[] copy(ByteBuffer value) {
        var bytes = new byte[value.remaining()];
        value.get(bytes);
        return bytes;
    }
}
