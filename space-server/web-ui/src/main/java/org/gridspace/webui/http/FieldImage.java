package org.gridspace.webui.http;

import java.util.Arrays;
import org.gridspace.codec.FieldValueTextConverter;
import org.jspecify.annotations.Nullable;

/**
 * A PNG or JPEG image stored in a byte array field. Every browser can show these formats, and they cannot contain
 * scripts. Immutable, provided that the array is not modified.
 *
 * @param type the media type
 * @param file the content of the image file
 */
record FieldImage(String type, byte[] file) {
    private static final byte[] PNG = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n'};
    private static final byte[] JPEG = {(byte) 0xff, (byte) 0xd8, (byte) 0xff};

    /** Extracts the image from an encoded field value. */
    static FieldImage in(byte[] value) {
        byte[] file = FieldValueTextConverter.bytes(value).orElseThrow(ConsoleApi::notFound);
        String type = typeOf(file);
        if (type == null) {
            throw ConsoleApi.notFound();
        }
        return new FieldImage(type, file);
    }

    /** Returns the media type of a file, or null if it is neither PNG nor JPEG. */
    static @Nullable String typeOf(byte[] file) {
        return startsWith(file, PNG) ? "image/png" : startsWith(file, JPEG) ? "image/jpeg" : null;
    }

    private static boolean startsWith(byte[] file, byte[] with) {
        return file.length >= with.length && Arrays.equals(file, 0, with.length, with, 0, with.length);
    }
}
