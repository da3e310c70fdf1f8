package org.gridspace.webui.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.gridspace.admin.field.FullFieldValue;
import org.gridspace.codec.FieldValueTextConverter;

/**
 * A response that the browser saves as a file. Immutable, provided that the array is not modified.
 *
 * @param name the file name, consisting of letters, digits, dots, hyphens and underscores
 * @param content the content of the file
 */
record FileDownload(String name, byte[] content) {
    /** Returns a field in its encoded form, for programs that understand the encoding. */
    static FileDownload encoded(FullFieldValue field) {
        return new FileDownload("field.bin", field.value());
    }

    /** Returns the content of a field: byte arrays and strings as they are, and anything else as JSON. */
    static FileDownload of(long entry, FullFieldValue field) {
        String name = field.name().replaceAll("[^A-Za-z0-9_]", "_") + "-" + entry;
        if (field.value().length == 0) {
            return new FileDownload(name + ".bin", field.value()); // the field is null
        }
        Optional<byte[]> bytes = FieldValueTextConverter.bytes(field.value());
        if (bytes.isPresent()) {
            return new FileDownload(name + extension(bytes.get()), bytes.get());
        }
        Object value = FieldValueTextConverter.describe(field.value());
        if (value instanceof String text) {
            return new FileDownload(name + ".txt", text.getBytes(StandardCharsets.UTF_8));
        }
        try {
            return new FileDownload(name + ".json", ConsoleApi.JSON.writeValueAsBytes(value));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Cannot convert the value to JSON: " + e.getOriginalMessage(), e);
        }
    }

    private static String extension(byte[] file) {
        String image = FieldImage.typeOf(file);
        return image == null ? ".bin" : image.equals("image/png") ? ".png" : ".jpg";
    }
}
