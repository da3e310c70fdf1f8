package org.gridspace.server.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/** What members may do in one space at present, by the text that the space keeps. The space's thread tells it that text; thread-safe. */
public final class Permits {
    private static final Logger LOG = System.getLogger(Permits.class.getName());
    private static final long BETWEEN_WARNINGS_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String space;
    private final @Nullable Member host;
    private final boolean isAlone;
    private final Map<String, Long> warnedNanos = new ConcurrentHashMap<>();
    private volatile AccessRules rules = AccessRules.USUAL;
    private String kept = ""; // guarded by this

    /**
     * Of a space that has no text yet.
     *
     * @param host the host's own member; null without keys
     * @param isAlone whether no other machine reaches the space: that member may do everything then, until there is a text
     */
    public Permits(String space, @Nullable Member host, boolean isAlone) {
        this.space = space;
        this.host = host;
        this.isAlone = isAlone;
    }

    /** Of a space that has no members. */
    public static Permits withoutKeys() {
        return new Permits("", null, false);
    }

    /** Takes in the text that the space keeps, empty for none; answers whether it's another one. */
    public synchronized boolean follow(String text) {
        if (text.equals(kept)) {
            return false;
        }
        kept = text;
        try {
            rules = text.isEmpty() ? AccessRules.USUAL : AccessRules.parse(text);
        } catch (IllegalArgumentException e) {
            LOG.log(Level.ERROR, "who may do what in " + space + " can't be read, so nobody may: " + e.getMessage());
            rules = new AccessRules(text, List.of());
        }
        return true;
    }

    /** The text that holds. */
    public String text() {
        return rules.text();
    }

    /** Whether that is the host's own member. */
    public boolean isHost(Member member) {
        return member.equals(host);
    }

    /** A member's rights. */
    public Set<Right> of(Member member) {
        AccessRules now = rules;
        return now == AccessRules.USUAL && isAlone && isHost(member)
                ? EnumSet.allOf(Right.class)
                : now.of(member, space);
    }

    /** How much a member may have; with null, all together. */
    public long most(Limit limit, @Nullable Member member) {
        return member == null ? rules.mostInAll(limit, space) : rules.most(limit, member, space);
    }

    /** What a member is told that lacks a right. The log has it once a minute. */
    public String refusal(Member member, Right right) {
        String text = right.lackedBy(member, space);
        warn(member.name() + " " + right, text);
        return text + "; `gridspace access " + space + "` shows who may do what";
    }

    /** The same for a member, or with null for all together, at a limit. */
    public String refusal(@Nullable Member member, Limit limit, long has) {
        String who = member == null ? "all members together" : member.toString();
        String text =
                who + " would be beyond the limit " + limit + "=" + most(limit, member) + " in the space " + space;
        warn(who + " " + limit, text);
        return text + ", with " + has + " there now. Nothing happened; `gridspace access " + space
                + " FILE` sets limits";
    }

    private void warn(String key, String text) {
        long now = System.nanoTime();
        Long last = warnedNanos.get(key);
        if (last == null || now - last >= BETWEEN_WARNINGS_NANOS) {
            warnedNanos.put(key, now);
            LOG.log(Level.WARNING, text);
        }
    }
}
