package org.gridspace.common;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses sizes in bytes as people type them, such as {@code 512m}, {@code 512mb}, {@code 2 GB} or {@code 1.5GiB}. */
public final class ByteSizes {
    private static final String PREFIXES = "kmgt";
    private static final Pattern SIZE =
            Pattern.compile("\\h*(\\d{1,30}(?:\\.\\d{1,9})?)\\h*(?:([kmgt])(?:i?b?)|b|bytes?)?\\h*");

    private ByteSizes() {}

    /**
     * Returns the number of bytes. All units are powers of 1,024, and a number without a unit counts bytes. A fraction
     * of a byte that remains after applying the unit is dropped.
     *
     * @throws IllegalArgumentException if the text is not a size, or the size does not fit into a {@code long}
     */
    public static long parse(String text) {
        try {
            return bytes(text).longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("the size '" + text + "' is too large; check its unit", e);
        }
    }

    /**
     * Like {@link #parse}, but returns {@code max} for any larger size.
     *
     * @throws IllegalArgumentException if the text is not a size
     */
    public static long parseClamped(String text, long max) {
        return bytes(text).min(BigDecimal.valueOf(max)).longValueExact();
    }

    private static BigDecimal bytes(String text) {
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!size.matches() || size.group(2) == null && size.group(1).contains(".")) {
            throw new IllegalArgumentException("'" + text + "' is not a size; write one such as 512m or 2 GB");
        }
        int shift = size.group(2) == null ? 0 : 10 * (PREFIXES.indexOf(size.group(2)) + 1);
        return new BigDecimal(size.group(1))
                .multiply(BigDecimal.valueOf(1L << shift))
                .setScale(0, RoundingMode.DOWN);
    }
}
