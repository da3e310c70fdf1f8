package org.gridspace.admin.field;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import org.jspecify.annotations.Nullable;

/** Writes a value as JSON. A program that shows only strings never loads this class, so it needs no Jackson. */
final class JsonText {
    private static final ObjectWriter JSON = new ObjectMapper().writer();

    private JsonText() {}

    /** @throws IllegalArgumentException if the value is nested too deeply */
    static String of(@Nullable Object plain) {
        try {
            return JSON.writeValueAsString(plain);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
