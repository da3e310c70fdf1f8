package org.gridspace.server.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.gridspace.access.AccessRules;
import org.gridspace.access.ResourceLimit;
import org.gridspace.access.Right;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Provides the current rights and limits of members in one space, based on the access rules stored in the space. The
 * space's thread passes in changes to the rules. Thread-safe.
 */
public final class SpaceAccessControl {
    private static final Logger LOG = System.getLogger(SpaceAccessControl.class.getName());
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String space;
    private final @Nullable Member host;
    private final boolean isLocalOnly;
    private final Map<String, Long> warnedNanos = new ConcurrentHashMap<>();
    private volatile AccessRules rules = AccessRules.DEFAULT;
    private String currentText = ""; // guarded by this

    /**
     * Creates the access control for a space that has no rules yet.
     *
     * @param host the member that this host runs as; null in a grid without credentials
     * @param isLocalOnly whether the space is reachable from this machine only; if so, the host's member has all rights
     *     until rules are set
     */
    public SpaceAccessControl(String space, @Nullable Member host, boolean isLocalOnly) {
        this.space = space;
        this.host = host;
        this.isLocalOnly = isLocalOnly;
    }

    /** Returns the access control for a space in a grid without credentials, which has no members. */
    public static SpaceAccessControl unsecured() {
        return new SpaceAccessControl("", null, false);
    }

    /**
     * Applies the access rules stored in the space.
     *
     * @param text the rules, or an empty string for the default rules
     * @return whether the text has changed
     */
    public synchronized boolean update(String text) {
        if (text.equals(currentText)) {
            return false;
        }
        currentText = text;
        try {
            rules = text.isEmpty() ? AccessRules.DEFAULT : AccessRules.parse(text);
            AccessRules.splitLimits(text)
                    .forEach(mistake -> LOG.log(Level.WARNING, "access rules of space " + space + ", " + mistake));
        } catch (IllegalArgumentException e) {
            LOG.log(
                    Level.ERROR,
                    "cannot parse the access rules of space " + space + "; access is denied until they are replaced: "
                            + e.getMessage());
            rules = new AccessRules(text, List.of());
        }
        return true;
    }

    /** Returns the name of the space. */
    public String space() {
        return space;
    }

    /** Returns the text of the rules in effect. */
    public String text() {
        return rules.text();
    }

    /** Returns whether this host runs as the given member. */
    public boolean isHost(Member member) {
        return member.equals(host);
    }

    /** Returns the rights of a member. */
    public Set<Right> of(Member member) {
        AccessRules now = rules;
        return now == AccessRules.DEFAULT && isLocalOnly && isHost(member)
                ? EnumSet.allOf(Right.class)
                : now.of(member, space);
    }

    /** Returns the limit for a member, or for all members together if {@code member} is null. */
    public long limitFor(ResourceLimit limit, @Nullable Member member) {
        return member == null ? rules.totalLimit(limit, space) : rules.limitFor(limit, member, space);
    }

    /** Returns the error message for a member that lacks a right, and logs it at most once a minute. */
    public String refusal(Member member, Right right) {
        String text = right.denialMessage(member, space);
        warn(member.name() + " " + right, text);
        return text + "; `gridspace access " + space + "` shows the access rules";
    }

    /**
     * Returns the error message for an action that no right allows the member. Logs one such message per member and
     * minute.
     */
    String refusal(Member member, String action, String reason) {
        String text = member + " may not " + action + " in the space " + space + ": " + reason;
        warn(member.name(), text);
        return text;
    }

    /**
     * Returns the error message for a member that has reached a limit, and logs it at most once a minute. A null member
     * stands for all members together.
     */
    public String refusal(@Nullable Member member, ResourceLimit limit, long has) {
        String who = member == null ? "all members together" : member.toString();
        String text =
                who + " would exceed the limit " + limit + "=" + limitFor(limit, member) + " in the space " + space;
        warn(who + " " + limit, text);
        return text + " (current usage: " + has + "). The request had no effect; `gridspace access " + space
                + " FILE` sets the limits";
    }

    private void warn(String key, String text) {
        long now = System.nanoTime();
        Long last = warnedNanos.get(key);
        if (last == null || now - last >= WARNING_INTERVAL_NANOS) {
            warnedNanos.put(key, now);
            LOG.log(Level.WARNING, text);
        }
    }
}
