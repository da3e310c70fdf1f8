package org.gridspace.viewer.http;

import java.util.Arrays;
import org.gridspace.codec.ValueText;
import org.jspecify.annotations.Nullable;

/**
 * A picture in a field of bytes: something that every browser shows and that can't do anything. Immutable: nobody changes the array.
 *
 * @param type its media type
 * @param file the file
 */
record Image(String type, byte[] file) {
    private static final byte[] PNG = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n'};
    private static final byte[] JPEG = {(byte) 0xff, (byte) 0xd8, (byte) 0xff};

    /** The one in an encoded value. */
    static Image in(byte[] value) {
        byte[] file = ValueText.bytes(value).orElseThrow(Api::notFound);
        String type = typeOf(file);
        if (type == null) {
            throw Api.notFound();
        }
        return new Image(type, file);
    }

    /** The media type of a file's content; null if it's no such picture. */
    static @Nullable String typeOf(byte[] file) {
        return begins(file, PNG) ? "image/png" : begins(file, JPEG) ? "image/jpeg" : null;
    }

    private static boolean begins(byte[] file, byte[] with) {
        return file.length >= with.length && Arrays.equals(file, 0, with.length, with, 0, with.length);
    }
}
