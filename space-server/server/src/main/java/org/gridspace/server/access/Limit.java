package org.gridspace.server.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a space bounds for each member, and for all together. In its text of rights a limit is one word: {@code entries=1000}. */
public enum Limit {
    /** Sessions, of which a connection has one. */
    CONNECTIONS(2_500),
    /** Requests that have arrived, and that the log hasn't finished. Further ones wait. */
    REQUESTS(65_536),
    /** Requests that wait for entries or locks. */
    BLOCKED(250_000),
    /** Registrations for events. */
    REGISTRATIONS(25_000),
    /** Entries that are in the space. */
    ENTRIES(Limit.NONE),
    /** The bytes of their fields. */
    BYTES(Limit.NONE),
    /** Requests a second. Further ones wait. */
    RATE(Limit.NONE);

    /** More than there ever is, and far from an overflow. */
    public static final long NONE = 1L << 60;

    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,15})(?:([kmg])i?b?)?");
    private static final int MEMBERS_THAT_FILL = 4;

    private final long usual;

    Limit(long usual) {
        this.usual = usual;
    }

    /** A member's if no line names it. */
    long usual() {
        return usual;
    }

    /** That of all together if no line names it. */
    long usualInAll() {
        return Math.min(NONE, MEMBERS_THAT_FILL * usual);
    }

    /**
     * Reads a word into a line's limits; false if it isn't meant as one.
     *
     * @throws IllegalArgumentException if it is, and is wrong
     */
    static boolean read(String word, Map<Limit, Long> limits) {
        String[] halves = word.toLowerCase(Locale.ROOT).split("=", 2);
        if (halves.length == 1) {
            return false;
        }
        Limit limit = Arrays.stream(values())
                .filter(each -> each.toString().equals(halves[0]))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("'" + word + "' is no limit: " + Arrays.toString(values())));
        if (limits.put(limit, limit.amount(halves[1])) != null) {
            throw new IllegalArgumentException("'" + limit + "' is given twice");
        }
        return true;
    }

    private long amount(String text) {
        Matcher parts = AMOUNT.matcher(text);
        if (text.equals("none")) {
            return NONE;
        } else if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no amount of " + this + ": a number as 500, 10k, 64m or 2g, or none");
        }
        int thousands = parts.group(2) == null ? 0 : 1 + "kmg".indexOf(parts.group(2));
        long amount = (long)
                Math.min(NONE, Long.parseLong(parts.group(1)) * Math.pow(this == BYTES ? 1024 : 1000, thousands));
        if (amount == 0 && (this == REQUESTS || this == RATE)) {
            throw new IllegalArgumentException(
                    this + "=0 would let requests wait for ever: take the rights away instead");
        }
        return amount;
    }

    /** As it is written. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
