package org.gridspace.admin.field;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.codec.ValueDescription;
import org.gridspace.common.QuantityFormat;
import org.gridspace.entry.EnumValues;
import org.gridspace.insight.FieldPreview;
import org.jspecify.annotations.Nullable;

/**
 * Formats encoded field values as text without loading any application classes. Truncated values report their full
 * size.
 */
public final class FieldValueFormat {
    private static final int STRING_TAG = 0x10;
    private static final int HEX_BYTES = 32;
    private static final int MAX_QUOTED_CHARS = 80;

    private FieldValueFormat() {}

    /**
     * A field value formatted for display.
     *
     * @param text the value, or empty for null
     * @param kind the type, such as {@code string}, {@code int} or {@code object}; the string {@code null} for a null
     *     value, and {@code large} for one that is on disk and has not been read
     * @param whole whether the text contains the complete value
     * @param bytes the size of the encoded value
     * @param line a human-readable form if {@code text} is meant for programs; otherwise empty
     * @param parts the structure of an object, if details were requested
     */
    public record DisplayValue(
            String text, String kind, boolean whole, int bytes, String line, List<FieldValueTreeNode> parts) {
        /** Copies the list. */
        public DisplayValue {
            parts = List.copyOf(parts);
        }

        /** Creates a value whose text is already human-readable. */
        public DisplayValue(String text, String kind, boolean whole, int bytes) {
            this(text, kind, whole, bytes, "", List.of());
        }

        /** Returns the human-readable form. */
        public String readable() {
            return line.isEmpty() ? text : line;
        }
    }

    /** Formats a field value. */
    public static DisplayValue of(FieldPreview cell) {
        return of(cell, value -> List.of());
    }

    /** Formats a field value, including the structure of an object. */
    public static DisplayValue withParts(FieldPreview cell) {
        return of(cell, FieldValueTreeNode::of);
    }

    private static DisplayValue of(FieldPreview cell, Function<ValueDescription, List<FieldValueTreeNode>> parts) {
        byte[] shown = cell.shown();
        if (shown == null) {
            return new DisplayValue("", "null", true, 0);
        } else if (cell.isHidden()) {
            return new DisplayValue("hidden: needs the right read-jobs", "hidden", true, 0);
        } else if (cell.isLarge()) {
            return new DisplayValue("large value", "large", false, 0, "large value", List.of());
        }
        String kind = FieldValueTextConverter.typeName(shown).orElse("object");
        if (cell.isWhole()) {
            return whole(shown, kind, parts);
        } else if (kind.equals("string")) {
            return new DisplayValue(beginning(shown), kind, false, cell.length());
        }
        String hex = HexFormat.of().formatHex(shown, 1, Math.min(shown.length, HEX_BYTES));
        return new DisplayValue(hex, kind, false, cell.length(), QuantityFormat.bytes(cell.length()), List.of());
    }

    private static DisplayValue whole(
            byte[] value, String kind, Function<ValueDescription, List<FieldValueTreeNode>> parts) {
        try {
            ValueDescription tree = FieldValueTextConverter.tree(value);
            Object plain = tree.plain();
            if (plain instanceof String text) {
                return new DisplayValue(wellFormed(text), kind, true, value.length);
            }
            String text = wellFormed(JsonText.of(plain));
            return new DisplayValue(
                    text, kind, true, value.length, wellFormed(FieldValueTreeNode.line(tree)), parts.apply(tree));
        } catch (IllegalArgumentException e) {
            String hex = HexFormat.of().formatHex(value, 0, Math.min(value.length, HEX_BYTES));
            return new DisplayValue(hex, kind, true, value.length);
        }
    }

    /** Returns the enum constant that a value encodes, or an empty result for any other value. */
    public static Optional<ValueDescription.Constant> constant(byte[] value) {
        try {
            return EnumValues.isConstant(value)
                            && FieldValueTextConverter.tree(value) instanceof ValueDescription.Constant constant
                    ? Optional.of(constant)
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Replaces each unpaired surrogate with U+FFFD, because JSON parsers may reject it. */
    static String wellFormed(String text) {
        StringBuilder repaired = null;
        for (int i = 0; i < text.length(); i++) {
            boolean isPair = Character.isHighSurrogate(text.charAt(i))
                    && i + 1 < text.length()
                    && Character.isLowSurrogate(text.charAt(i + 1));
            if (isPair) {
                i++;
            } else if (Character.isSurrogate(text.charAt(i))) {
                repaired = repaired == null ? new StringBuilder(text) : repaired;
                repaired.setCharAt(i, '\ufffd');
            }
        }
        return repaired == null ? text : repaired.toString();
    }

    /** Decodes the complete characters of a truncated string. The last character may be incomplete. */
    private static String beginning(byte[] cut) {
        for (int missing = 0; missing < 4 && missing < cut.length; missing++) {
            byte[] closed = Arrays.copyOf(cut, cut.length - missing + 1);
            closed[closed.length - 1] = 0;
            try {
                if (closed[0] == STRING_TAG && FieldValueTextConverter.describe(closed) instanceof String text) {
                    int end = text.length();
                    boolean half = end > 0 && Character.isHighSurrogate(text.charAt(end - 1));
                    return wellFormed(half ? text.substring(0, end - 1) : text);
                }
            } catch (IllegalArgumentException e) {
                continue; // truncated in the middle of a character
            }
        }
        return "";
    }

    /** Formats a value for use in a sentence. Strings are quoted, and long values are truncated. */
    public static String quoted(FieldPreview cell) {
        DisplayValue shown = of(cell);
        String text = isTruncated(cell) ? beginning(shown.readable()) + "…" : shown.readable();
        return isText(shown.kind()) ? "“" + text + "”" : text;
    }

    /** Returns whether {@link #quoted} truncates the value. */
    public static boolean isTruncated(FieldPreview cell) {
        DisplayValue shown = of(cell);
        return !shown.whole() || shown.readable().length() > MAX_QUOTED_CHARS;
    }

    private static String beginning(String text) {
        return text.substring(0, Math.min(MAX_QUOTED_CHARS, text.length()));
    }

    /** Returns a general name for the type of a value, such as "a number". */
    public static String kind(FieldPreview cell) {
        return switch (of(cell).kind()) {
            case "string", "char" -> "a string";
            case "byte", "short", "int", "long", "float", "double", "bigint", "decimal", "atomicint", "atomiclong" ->
                "a number";
            case "boolean", "atomicboolean" -> "a boolean";
            case "uuid" -> "a UUID";
            case "null" -> "nothing";
            case "object" -> "an object";
            case "bytes" -> "bytes";
            default -> "a time";
        };
    }

    /** Returns whether two values have types with different names. Such values never match. */
    public static boolean haveDistinctTypes(FieldPreview one, FieldPreview other) {
        return !kind(one).equals(kind(other)) || !Objects.equals(typeName(one), typeName(other));
    }

    /** Returns a name for the type of {@code cell} that distinguishes it from the type of {@code other}. */
    public static String kind(FieldPreview cell, FieldPreview other) {
        return kind(cell).equals(kind(other)) ? "of type " + typeName(cell) : kind(cell);
    }

    /** Like {@link #kind(FieldPreview, FieldPreview)}, but always returns a noun phrase, such as "one of type int". */
    public static String one(FieldPreview cell, FieldPreview other) {
        return kind(cell).equals(kind(other)) ? "one " + kind(cell, other) : kind(cell);
    }

    /**
     * Returns the exact type name, which distinguishes types with the same general name, or null for objects and null
     * values.
     */
    public static @Nullable String typeName(FieldPreview cell) {
        String kind = of(cell).kind();
        return kind.equals("null") || kind.equals("object") ? null : kind;
    }

    private static boolean isText(String kind) {
        return kind.equals("string") || kind.equals("char");
    }
}
