package org.gridspace.viewer.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.gridspace.codec.ValueText;
import org.gridspace.viewer.sight.WholeField;

/**
 * Bytes to be saved as a file. Immutable: nobody changes the array.
 *
 * @param name the file's name: letters, digits, dots, hyphens and underscores
 * @param content the bytes
 */
record Download(String name, byte[] content) {
    /** A field's encoding, for programs that know that. */
    static Download encoded(WholeField field) {
        return new Download("field.bin", field.value());
    }

    /** What a field holds: bytes and texts as they are, anything else as JSON. */
    static Download of(long entry, WholeField field) {
        String name = field.name().replaceAll("[^A-Za-z0-9_]", "_") + "-" + entry;
        if (field.value().length == 0) {
            return new Download(name + ".bin", field.value()); // null
        }
        Optional<byte[]> bytes = ValueText.bytes(field.value());
        if (bytes.isPresent()) {
            return new Download(name + ending(bytes.get()), bytes.get());
        }
        Object value = ValueText.describe(field.value());
        if (value instanceof String text) {
            return new Download(name + ".txt", text.getBytes(StandardCharsets.UTF_8));
        }
        try {
            return new Download(name + ".json", Api.JSON.writeValueAsBytes(value));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("This can't be written as JSON: " + e.getOriginalMessage(), e);
        }
    }

    private static String ending(byte[] file) {
        String image = Image.typeOf(file);
        return image == null ? ".bin" : image.equals("image/png") ? ".png" : ".jpg";
    }
}
