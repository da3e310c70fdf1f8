package org.gridspace.grid;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads amounts of memory as options have them. Stateless. */
final class Sizes {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})([kmg])");

    private Sizes() {}

    /** The bytes of a text such as {@code 512m}. */
    static long parse(String size) {
        Matcher parts = SIZE.matcher(size.strip().toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new IllegalArgumentException("a size is such as 512m or 1g, not '" + size + "'");
        }
        return Long.parseLong(parts.group(1)) << 10 * ("kmg".indexOf(parts.group(2)) + 1);
    }
}
