package org.gridspace.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.codec.JsonValues.Numeral;
import org.jspecify.annotations.Nullable;

/**
 * Represents any JSON value exactly with classes of the JDK: {@code String}, {@code Boolean}, {@code ArrayList},
 * {@code LinkedHashMap}, and {@code Long} or {@code Double}, or else {@code BigInteger} or {@code BigDecimal}. Stateless.
 */
final class JsonTree {
    private JsonTree() {}

    /** Converts a {@linkplain JsonValues plain value} that has been read from JSON. */
    static @Nullable Object of(@Nullable Object plain, ValuePath path) {
        if (plain instanceof List<?> given) {
            var elements = new ArrayList<@Nullable Object>(given.size());
            given.forEach(element -> elements.add(of(element, path)));
            return elements;
        } else if (plain instanceof Map<?, ?> given) {
            var members = new LinkedHashMap<Object, @Nullable Object>();
            given.forEach((name, value) -> members.put(name, of(value, path)));
            return members;
        }
        return plain instanceof Numeral numeral ? number(numeral, path) : plain;
    }

    private static Number number(Numeral numeral, ValuePath path) {
        String text = numeral.text();
        if (text.length() > JsonValues.MAX_DIGITS) {
            throw path.refusal("a number can have at most " + JsonValues.MAX_DIGITS + " digits; write it as a string");
        } else if (numeral.isWhole()) {
            var whole = new BigInteger(text);
            return whole.bitLength() < Long.SIZE ? Long.valueOf(whole.longValue()) : whole;
        }
        Double nearest = numeral.nearest();
        String printed = nearest.toString();
        if (printed.equals(text) || !Character.isDigit(text.charAt(text.length() - 1))) {
            return nearest;
        }
        try {
            var exact = new BigDecimal(text);
            return !nearest.isInfinite() && exact.compareTo(new BigDecimal(printed)) == 0 ? nearest : exact;
        } catch (NumberFormatException e) {
            throw path.refusal("the exponent of a number is too large; write the number as a string");
        }
    }

    /** Decodes a value, and refuses all other classes before it loads them. */
    static @Nullable Object read(ValueReader in) throws UnreadableValue {
        int tag = in.readByteUnsigned();
        return switch (tag) {
            case TypeTag.NULL -> null;
            case TypeTag.ARRAY_LIST -> elements(in);
            case TypeTag.LINKED_HASH_MAP -> members(in);
            case TypeTag.STRING, TypeTag.FALSE, TypeTag.TRUE, TypeTag.LONG, TypeTag.DOUBLE ->
                CodecRegistry.decoder(tag).read(in);
            case TypeTag.BIG_INTEGER, TypeTag.BIG_DECIMAL, TypeTag.LONG_DECIMAL -> {
                int start = in.position();
                Object number = CodecRegistry.decoder(tag).read(in);
                if (in.position() - start > JsonValues.MAX_DIGITS) {
                    throw UnreadableValue.malformed("the number has too many digits for JSON");
                }
                yield number;
            }
            default -> throw UnreadableValue.malformed("it is not a value of JSON");
        };
    }

    private static Object elements(ValueReader in) throws UnreadableValue {
        var elements = new ArrayList<@Nullable Object>();
        in.enter();
        while (in.more()) {
            elements.add(read(in));
        }
        in.leave();
        return elements;
    }

    private static Object members(ValueReader in) throws UnreadableValue {
        var members = new LinkedHashMap<String, @Nullable Object>();
        in.enter();
        while (in.more()) {
            if (!(read(in) instanceof String name)) {
                throw UnreadableValue.malformed("a key is not a string");
            }
            members.put(name, read(in));
        }
        in.leave();
        return members;
    }
}
