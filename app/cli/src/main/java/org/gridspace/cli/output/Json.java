package org.gridspace.cli.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gridspace.webui.json.AdminJson;
import org.jspecify.annotations.Nullable;

/** Prints command results as JSON, one line per result. */
public final class Json {
    private static final ObjectWriter WRITER = AdminJson.mapper().writer();
    private static final Pattern UNSAFE = Pattern.compile("[[^\\x00-~]&&[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}]]");

    private Json() {}

    /** Prints {@code value} as one line of JSON. */
    public static void print(PrintWriter out, @Nullable Object value) {
        out.println(text(value));
        out.flush();
    }

    /** Converts maps, lists, strings, numbers, booleans and null to JSON without line breaks. */
    public static String text(@Nullable Object value) {
        try {
            return escaped(WRITER.writeValueAsString(value));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot convert the value to JSON", e);
        }
    }

    /**
     * Escapes the characters that JSON allows in a string, but that could control a terminal or have no form in UTF-8. The
     * values stay the same.
     */
    public static String escaped(String json) {
        return UNSAFE.matcher(json)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group().chars().mapToObj("\\u%04X"::formatted).collect(Collectors.joining())));
    }

    /** Returns a JSON object built from alternating names and values. The properties keep the given order. */
    public static Map<String, @Nullable Object> object(@Nullable Object... namesAndValues) {
        var object = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return object;
    }
}
