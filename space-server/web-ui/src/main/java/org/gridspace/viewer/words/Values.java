package org.gridspace.viewer.words;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.gridspace.codec.Described;
import org.gridspace.codec.ValueText;
import org.gridspace.insight.Cell;
import org.jspecify.annotations.Nullable;

/** Field values as text, without loading a class of anybody's. What isn't shown whole says how long it is. */
public final class Values {
    private static final ObjectWriter JSON = new ObjectMapper().writer();
    private static final int STRING_TAG = 0x10;
    private static final int HEX_BYTES = 32;
    private static final int LONGEST = 80;

    private Values() {}

    /**
     * A value to be shown.
     *
     * @param text the value; empty for null
     * @param kind {@code string}, {@code int}, … or {@code object}; {@code null} if there's none
     * @param whole whether all of it is in the text
     * @param bytes how many bytes its encoding has
     * @param line the same as people write it, where the text is for programs; else empty
     * @param parts what an object is made of, if somebody looks closely
     */
    public record Shown(String text, String kind, boolean whole, int bytes, String line, List<Part> parts) {
        /** Copies the list. */
        public Shown {
            parts = List.copyOf(parts);
        }

        /** Whose text is for people, too. */
        public Shown(String text, String kind, boolean whole, int bytes) {
            this(text, kind, whole, bytes, "", List.of());
        }

        /** What people read. */
        public String says() {
            return line.isEmpty() ? text : line;
        }
    }

    /** What is known of a cell. */
    public static Shown of(Cell cell) {
        return of(cell, value -> List.of());
    }

    /** The same with the parts of an object. */
    public static Shown closely(Cell cell) {
        return of(cell, Part::of);
    }

    private static Shown of(Cell cell, Function<Described, List<Part>> parts) {
        byte[] shown = cell.shown();
        if (shown == null) {
            return new Shown("", "null", true, 0);
        }
        String kind = ValueText.typeName(shown).orElse("object");
        if (cell.isWhole()) {
            return whole(shown, kind, parts);
        } else if (kind.equals("string")) {
            return new Shown(beginning(shown), kind, false, cell.length());
        }
        String hex = HexFormat.of().formatHex(shown, 1, Math.min(shown.length, HEX_BYTES));
        return new Shown(hex, kind, false, cell.length(), Amounts.bytes(cell.length()), List.of());
    }

    private static Shown whole(byte[] value, String kind, Function<Described, List<Part>> parts) {
        try {
            Described tree = ValueText.tree(value);
            Object plain = tree.plain();
            if (plain instanceof String text) {
                return new Shown(wellFormed(text), kind, true, value.length);
            }
            String text = wellFormed(JSON.writeValueAsString(plain));
            return new Shown(text, kind, true, value.length, wellFormed(Part.line(tree)), parts.apply(tree));
        } catch (IllegalArgumentException | JsonProcessingException e) {
            String hex = HexFormat.of().formatHex(value, 0, Math.min(value.length, HEX_BYTES));
            return new Shown(hex, kind, true, value.length);
        }
    }

    /** With U+FFFD for each half of a character: others couldn't read it as JSON. */
    static String wellFormed(String text) {
        StringBuilder mended = null;
        for (int i = 0; i < text.length(); i++) {
            boolean isPair = Character.isHighSurrogate(text.charAt(i))
                    && i + 1 < text.length()
                    && Character.isLowSurrogate(text.charAt(i + 1));
            if (isPair) {
                i++;
            } else if (Character.isSurrogate(text.charAt(i))) {
                mended = mended == null ? new StringBuilder(text) : mended;
                mended.setCharAt(i, '\ufffd');
            }
        }
        return mended == null ? text : mended.toString();
    }

    /** Of a text that is cut, as many characters as are there; the last one may be half. */
    private static String beginning(byte[] cut) {
        for (int missing = 0; missing < 4 && missing < cut.length; missing++) {
            byte[] closed = Arrays.copyOf(cut, cut.length - missing + 1);
            closed[closed.length - 1] = 0;
            try {
                if (closed[0] == STRING_TAG && ValueText.describe(closed) instanceof String text) {
                    int end = text.length();
                    boolean half = end > 0 && Character.isHighSurrogate(text.charAt(end - 1));
                    return wellFormed(half ? text.substring(0, end - 1) : text);
                }
            } catch (IllegalArgumentException e) {
                continue; // within a character
            }
        }
        return "";
    }

    /** In a sentence: texts in quotation marks, long ones cut. */
    public static String quoted(Cell cell) {
        Shown shown = of(cell);
        String text = isCut(cell) ? beginning(shown.says()) + "…" : shown.says();
        return isText(shown.kind()) ? "“" + text + "”" : text;
    }

    /** Whether a sentence has only its beginning. */
    static boolean isCut(Cell cell) {
        Shown shown = of(cell);
        return !shown.whole() || shown.says().length() > LONGEST;
    }

    private static String beginning(String text) {
        return text.substring(0, Math.min(LONGEST, text.length()));
    }

    /** What a kind of value is called. */
    public static String kind(Cell cell) {
        return switch (of(cell).kind()) {
            case "string", "char" -> "a text";
            case "byte", "short", "int", "long", "float", "double", "bigint", "decimal", "atomicint", "atomiclong" ->
                "a number";
            case "boolean", "atomicboolean" -> "yes or no";
            case "uuid" -> "a UUID";
            case "null" -> "nothing";
            case "object" -> "an object";
            case "bytes" -> "bytes";
            default -> "a time";
        };
    }

    /** Whether values of two kinds can be told apart in words; such values never match. */
    static boolean areToldApart(Cell one, Cell other) {
        return !kind(one).equals(kind(other)) || !Objects.equals(precisely(one), precisely(other));
    }

    /** What a kind of value is called that differs from another one. */
    static String kind(Cell cell, Cell other) {
        return kind(cell).equals(kind(other)) ? "of type " + precisely(cell) : kind(cell);
    }

    /** One of a kind that differs from another one. */
    static String one(Cell cell, Cell other) {
        return kind(cell).equals(kind(other)) ? "one " + kind(cell, other) : kind(cell);
    }

    /** The Java type's name, if that tells kinds apart that are called the same. */
    public static @Nullable String precisely(Cell cell) {
        String kind = of(cell).kind();
        return kind.equals("null") || kind.equals("object") ? null : kind;
    }

    private static boolean isText(String kind) {
        return kind.equals("string") || kind.equals("char");
    }
}
