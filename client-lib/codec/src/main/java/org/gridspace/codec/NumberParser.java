package org.gridspace.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses numbers typed by users. Unlike the JDK's parsers, which turn 1e400 into infinity, it rejects numbers that
 * overflow or underflow. Decimal commas and digit grouping are accepted if they are unambiguous. Stateless.
 */
final class NumberParser {
    private static final Pattern GROUPS =
            Pattern.compile("([+-]?\\d{1,3})((?:([.,])\\d{3})(?:\\3\\d{3})*)(?:([.,])(\\d+))?");
    private static final Pattern COMMA = Pattern.compile("([+-]?\\d+),(\\d+)");

    /** The number of decimal digits that a float always keeps. */
    private static final int FLOAT_DIGITS = 6;

    private NumberParser() {}

    static int toInt(String text) {
        return (int) integer(text, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    static long toLong(String text) {
        return integer(text, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    static short toShort(String text) {
        return (short) integer(text, Short.MIN_VALUE, Short.MAX_VALUE);
    }

    static byte toByte(String text) {
        return (byte) integer(text, Byte.MIN_VALUE, Byte.MAX_VALUE);
    }

    static BigInteger toBigInteger(String text) {
        return new BigInteger(plain(text));
    }

    static BigDecimal toDecimal(String text) {
        return new BigDecimal(plain(text));
    }

    static double toDouble(String text) {
        String plain = plain(text);
        double value = Double.parseDouble(plain);
        requireRepresentable(plain, Double.isInfinite(value), value == 0);
        return value;
    }

    static float toFloat(String text) {
        String plain = plain(text);
        float value = Float.parseFloat(plain);
        requireRepresentable(plain, Float.isInfinite(value), value == 0);
        return value;
    }

    /**
     * Returns whether a float or double differs from its text by at least one unit of the last significant digit.
     *
     * @param text a number in the syntax of JSON
     */
    static boolean isRounded(String text, Number value) {
        double exact = value.doubleValue();
        if (exact == 0 || !Double.isFinite(exact) || text.length() <= FLOAT_DIGITS) {
            return false;
        }
        BigDecimal written = new BigDecimal(text, MathContext.DECIMAL128).stripTrailingZeros();
        return written.subtract(new BigDecimal(exact)).abs().compareTo(written.ulp()) >= 0
                && written.compareTo(new BigDecimal(value.toString())) != 0;
    }

    private static long integer(String text, long min, long max) {
        BigInteger value;
        try {
            value = new BigInteger(plain(text));
        } catch (AmbiguousValueException e) {
            throw new AmbiguousValueException("the comma is ambiguous; write " + text.replace(",", ""));
        }
        if (value.compareTo(BigInteger.valueOf(min)) < 0 || value.compareTo(BigInteger.valueOf(max)) > 0) {
            throw new AmbiguousValueException("the range is " + min + " to " + max);
        }
        return value.longValue();
    }

    private static void requireRepresentable(String text, boolean infinite, boolean zero) {
        if (infinite && !text.endsWith("Infinity")) {
            throw new AmbiguousValueException("the number is too large; use the type decimal");
        }
        if (zero
                && text.split("[eEpP]", 2)[0].matches("(?i)[+-]?(0x)?.*[1-9a-f].*")
                && !text.matches("[+-]?0*\\.?0*[dDfF]")) {
            throw new AmbiguousValueException("the number is too small; use the type decimal");
        }
    }

    /** Converts a number with a decimal comma or digit grouping to Java syntax. Returns any other text unchanged. */
    private static String plain(String text) {
        Matcher groups = GROUPS.matcher(text);
        if (groups.matches()) {
            return grouped(text, groups);
        }
        Matcher comma = COMMA.matcher(text);
        return comma.matches() ? comma.group(1) + "." + comma.group(2) : text;
    }

    private static String grouped(String text, Matcher groups) {
        String sign = groups.group(3);
        String integer = groups.group(1) + groups.group(2).replace(sign, "");
        if (groups.group(4) != null) {
            return groups.group(4).equals(sign) ? text : integer + "." + groups.group(5);
        }
        if (groups.group(2).length() > 4) {
            return integer; // a repeated separator cannot be the decimal point
        }
        String fraction = text.replace(',', '.');
        if (sign.equals(".") || groups.group(1).matches("[+-]?0.*")) {
            return fraction;
        }
        throw new AmbiguousValueException("the comma is ambiguous; write " + fraction + " or " + integer);
    }
}
