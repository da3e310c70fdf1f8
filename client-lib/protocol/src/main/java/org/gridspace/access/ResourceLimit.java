package org.gridspace.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.ByteSizes;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;

/**
 * A resource that a space limits per member and for all members together. In the access rules, a limit is written as
 * one word, such as {@code entries=1000}.
 */
public enum ResourceLimit {
    /** Open sessions. Each connection has one session. */
    CONNECTIONS(2_500),
    /** Requests that have arrived but have not yet been applied through the log. Further requests are delayed. */
    REQUESTS(65_536),
    /** Requests that are blocked waiting for entries or locks. */
    BLOCKED(250_000),
    /** Event registrations. */
    REGISTRATIONS(25_000),
    /** Entries in the space. */
    ENTRIES(ResourceLimit.NONE),
    /** Total size of the entries' fields, in bytes. */
    BYTES(ResourceLimit.NONE),
    /** Requests per second. Further requests are delayed. */
    RATE(ResourceLimit.NONE);

    /**
     * The value that means "unlimited". It is larger than any real amount, but small enough not to overflow in sums.
     */
    public static final long NONE = 1L << 60;

    /** The form of a count. */
    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,15})(?:([kmg])i?b?)?");

    private static final int TOTAL_DEFAULT_FACTOR = 4;
    private static final int FLEET_FACTOR = 3;

    /** An eighth of the host's heap, but enough for two results of the largest size that fits into an entry. */
    private static final long LENDER_BYTES =
            Math.max(16 << 20, Math.min(1L << 40, Runtime.getRuntime().maxMemory() / 8));

    /** About the memory that an entry needs besides its fields. */
    private static final int BYTES_PER_ENTRY = 256;

    private final long memberDefault;

    ResourceLimit(long memberDefault) {
        this.memberDefault = memberDefault;
    }

    /** Returns whether a member's certificate may be shared by a thousand workers. That of a lender may not. */
    public static boolean mayBeFleet(Member member) {
        return member.roles().contains(Role.WORKER) || member.serves();
    }

    /** Returns a member's limit if no rule sets one. */
    public long memberDefault(Member member) {
        if (member.isLender() && (this == BYTES || this == ENTRIES)) {
            return this == BYTES ? LENDER_BYTES : LENDER_BYTES / BYTES_PER_ENTRY;
        }
        return this == CONNECTIONS && mayBeFleet(member) ? FLEET_FACTOR * memberDefault : memberDefault;
    }

    /** Returns the limit for all members together if no rule sets one. */
    long totalDefault() {
        return Math.min(NONE, TOTAL_DEFAULT_FACTOR * memberDefault);
    }

    /**
     * Parses a word such as {@code entries=1000} and adds it to {@code limits}.
     *
     * @return false if the word contains no {@code =} and therefore is not a limit
     * @throws IllegalArgumentException if the word is an invalid or duplicate limit
     */
    static boolean read(String word, Map<ResourceLimit, Long> limits) {
        String[] halves = word.toLowerCase(Locale.ROOT).split("=", 2);
        if (halves.length == 1) {
            return false;
        }
        ResourceLimit limit = Arrays.stream(values())
                .filter(each -> each.toString().equals(halves[0]))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + word + "' is not a limit; expected one of " + Arrays.toString(values())));
        if (limits.put(limit, limit.amount(halves[1])) != null) {
            throw new IllegalArgumentException("'" + limit + "' is given twice; remove one");
        }
        return true;
    }

    private long amount(String text) {
        if (text.equals("none")) {
            return NONE;
        }
        long amount = this == BYTES ? size(text) : count(text);
        if (amount == 0 && (this == REQUESTS || this == RATE)) {
            throw new IllegalArgumentException(
                    this
                            + "=0 would delay every request forever; use a value of at least 1, or deny access by deleting the rules that grant rights");
        }
        return amount;
    }

    private long size(String text) {
        try {
            return ByteSizes.parseClamped(text, NONE);
        } catch (IllegalArgumentException e) {
            throw invalid(text);
        }
    }

    /** Parses a count, whose suffixes are powers of 1,000. */
    private long count(String text) {
        Matcher parts = AMOUNT.matcher(text);
        if (!parts.matches()) {
            throw invalid(text);
        }
        int thousands = parts.group(2) == null ? 0 : 1 + "kmg".indexOf(parts.group(2));
        return (long) Math.min(NONE, Long.parseLong(parts.group(1)) * Math.pow(1000, thousands));
    }

    private IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("'" + text + "' is not a valid value for " + this
                + "; use a number such as 500, 10k, 64m or 2g, or none");
    }

    /** Returns the name used in the access rules. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
