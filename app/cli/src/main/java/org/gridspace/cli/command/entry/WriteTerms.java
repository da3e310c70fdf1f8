package org.gridspace.cli.command.entry;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.gridspace.client.Write;
import org.gridspace.common.DurationParser;
import org.gridspace.entry.PackedEntry;
import org.jspecify.annotations.Nullable;

/**
 * The delay, key and lease with which a command writes an entry, from its options or from the entry's JSON form. The methods
 * throw {@link IllegalArgumentException}. Immutable.
 *
 * @param window the time for which the space remembers the key; null for a day beyond the delay
 */
public record WriteTerms(
        @Nullable Duration after,
        @Nullable Instant at,
        @Nullable String key,
        @Nullable Duration window,
        Duration lease) {
    /** The members of an entry in JSON that replace these terms. */
    static final List<String> MEMBERS = List.of("after", "at", "once", "onceFor", "lease");

    private static final Duration DEFAULT_WINDOW = Duration.ofDays(1);

    public WriteTerms {
        if (after != null && at != null) {
            throw new IllegalArgumentException("after and at exclude each other; specify one of them");
        }
    }

    /** Returns the terms of an entry that appears at once and has no key. */
    public static WriteTerms plain(long leaseMillis) {
        return new WriteTerms(null, null, null, null, Duration.ofMillis(leaseMillis));
    }

    static Instant instant(String text) {
        try {
            return OffsetDateTime.parse(text.strip().replace(' ', 'T')).toInstant();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no time with an offset, such as 2027-05-01T08:00:00Z", e);
        }
    }

    /**
     * Returns a {@link Write}, or the entry itself if a plain write with this lease will do, as any release can perform it.
     *
     * @param members those of an entry in JSON, which take precedence over these terms
     */
    Object applyTo(PackedEntry entry, Map<?, ?> members) {
        boolean hasOwnTime = members.get("after") != null || members.get("at") != null;
        var terms = new WriteTerms(
                hasOwnTime ? member(members, "after", DurationParser::parse) : after,
                hasOwnTime ? member(members, "at", WriteTerms::instant) : at,
                members.get("once") == null ? key : member(members, "once", text -> text),
                members.get("onceFor") == null ? window : member(members, "onceFor", DurationParser::parse),
                Objects.requireNonNullElse(member(members, "lease", DurationParser::parse), lease));
        boolean isPlain = terms.after == null && terms.at == null && terms.key == null && terms.lease.equals(lease);
        return isPlain ? entry : terms.writeOf(entry);
    }

    Write writeOf(Object entry) {
        Write write = Write.of(entry).lease(lease);
        write = after == null ? write : write.after(after);
        write = at == null ? write : write.at(at);
        return key == null ? write : write.once(key, window == null ? defaultWindow() : window);
    }

    private Duration defaultWindow() {
        Duration delay = at == null ? after : Duration.between(Instant.now(), at);
        return delay == null || delay.isNegative() ? DEFAULT_WINDOW : DEFAULT_WINDOW.plus(delay);
    }

    private static <T> @Nullable T member(Map<?, ?> members, String name, Function<String, T> parser) {
        Object value = members.get(name);
        if (value != null && !(value instanceof String)) {
            throw new IllegalArgumentException("\"" + name + "\" must be a string");
        }
        try {
            return value == null ? null : parser.apply((String) value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("\"" + name + "\": " + e.getMessage(), e);
        }
    }
}
