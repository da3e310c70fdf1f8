package org.gridspace.cli.command.entry;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.gridspace.codec.JsonValues;
import org.gridspace.disk.TextFileDecoder;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * Reads a sequence of JSON objects as {@linkplain JsonValues plain values}, one at a time. An object may span several lines, and
 * the objects may be the elements of an array. {@link TextFileDecoder} determines the encoding. Confined to one thread.
 */
public final class JsonLines {
    private static final int BYTES_PER_VALUE = 64;
    private static final String SAVE_AS_UTF8 = "; save the input as UTF-8";

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // as Python writes them
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(PackedFields.MAX_BYTES)
                    .maxNumberLength(EntryJson.MAX_BYTES) // JsonValues has a lower limit, and names the field
                    .build())
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.CHARSET_DETECTION) // would wait for four bytes, which the line {} lacks
            .build();

    private final JsonParser parser;
    private int line; // 0 between two objects
    private int values;
    private long chars;
    private boolean hasStarted;

    public JsonLines(InputStream in) throws IOException {
        InputStream text = in.markSupported() ? in : new BufferedInputStream(in);
        Charset charset = TextFileDecoder.skipMark(text);
        parser = charset.equals(StandardCharsets.UTF_8)
                ? FACTORY.createParser(text) // unlike a reader, it gets as far as a malformed byte
                : FACTORY.createParser(new InputStreamReader(text, charset.newDecoder()));
    }

    /** Returns the number of the line in which the last object starts, or in which reading has failed before it. */
    public int line() {
        return line == 0 ? parser.currentLocation().getLineNr() : line;
    }

    /** Returns whether the input has begun with an object or an array. */
    boolean hasStarted() {
        return hasStarted;
    }

    /** Returns an estimate of the heap that the last object takes. */
    long heapBytes() {
        return chars + (long) BYTES_PER_VALUE * values;
    }

    /**
     * Returns the next object, or null at the end.
     *
     * @throws IllegalArgumentException if the input is malformed
     */
    @Nullable
    public Map<?, ?> next() throws IOException {
        try {
            line = 0;
            JsonToken token = parser.nextToken();
            hasStarted |= token != null && token.isStructStart();
            while (token == JsonToken.END_ARRAY
                    || token == JsonToken.START_ARRAY
                            && parser.getParsingContext().getParent().inRoot()) {
                token = parser.nextToken();
            }
            if (token == null) {
                return null;
            }
            line = parser.currentTokenLocation().getLineNr();
            values = 0;
            chars = 0;
            if (value(token) instanceof Map<?, ?> object) {
                return object;
            }
            throw new IllegalArgumentException("an entry must be a JSON object");
        } catch (JsonProcessingException e) {
            String problem = String.valueOf(e.getOriginalMessage())
                    .replaceFirst("(?s) \\((start marker|for \\w+ start|not rec).*|: enable `.*", "");
            boolean isEncoding = problem.contains("Invalid UTF-8") || problem.contains("code 0)");
            if (problem.contains("0xfeff")) {
                problem =
                        "the line has a byte order mark, which editors do not show; remove it, or write each file separately";
            }
            throw new IllegalArgumentException("malformed JSON: " + problem + (isEncoding ? SAVE_AS_UTF8 : ""), e);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("malformed UTF-16" + SAVE_AS_UTF8, e);
        }
    }

    private @Nullable Object value(JsonToken token) throws IOException {
        chars += parser.getTextLength();
        if (++values > JsonValues.MAX_VALUES || chars > EntryJson.MAX_BYTES) {
            throw new IllegalArgumentException("an entry can have at most " + JsonValues.MAX_VALUES + " values and "
                    + (EntryJson.MAX_BYTES >> 20) + " MiB of JSON");
        }
        return switch (token) {
            case START_OBJECT -> members();
            case START_ARRAY -> elements();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new JsonValues.Numeral(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> token == JsonToken.VALUE_TRUE;
            case VALUE_NULL -> null;
            default -> parser.getText();
        };
    }

    private Object members() throws IOException {
        var members = new LinkedHashMap<Object, @Nullable Object>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            Object name = Objects.requireNonNull(value(JsonToken.FIELD_NAME));
            if (members.containsKey(name)) {
                throw new IllegalArgumentException("'" + name + "' occurs twice in one object");
            }
            members.put(name, value(parser.nextToken()));
        }
        return members;
    }

    private Object elements() throws IOException {
        var elements = new ArrayList<@Nullable Object>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            elements.add(value(token));
        }
        return elements;
    }
}
