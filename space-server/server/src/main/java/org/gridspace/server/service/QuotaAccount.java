package org.gridspace.server.service;

import java.util.function.LongSupplier;
import org.gridspace.access.ResourceLimit;
import org.gridspace.keys.Member;
import org.gridspace.server.access.MemberSessionIds;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the resource usage of one member, or of all members together, against the limits of a space. The engine counts
 * applied requests, and this class adds the requests in flight. This class queries the engine again only when the
 * remaining quota that the previous query reported is used up. Confined to the service's thread.
 */
final class QuotaAccount {
    private static final ResourceLimit[] LIMITS = ResourceLimit.values();
    private static final double SECOND_MILLIS = 1000;

    /** A write that follows a take may exceed a limit by 1/{@link #GRACE_DIVISOR} of that limit. */
    private static final int GRACE_DIVISOR = 8;

    private final @Nullable Member member;
    private final long party;
    private final SpaceAccessControl permits;
    private final SpaceUsage space;
    private final long[] limits = new long[LIMITS.length];
    private final long[] remaining = new long[LIMITS.length];
    private final long[] inFlight = new long[LIMITS.length];
    private double spent;
    private long spentAtMillis;

    /**
     * Creates an account.
     *
     * @param member the member, or null for all members together
     */
    QuotaAccount(@Nullable Member member, SpaceAccessControl permits, SpaceUsage space) {
        this.member = member;
        this.party = member == null ? 0 : MemberSessionIds.party(member);
        this.permits = permits;
        this.space = space;
        readLimits();
    }

    void readLimits() {
        for (ResourceLimit limit : LIMITS) {
            limits[limit.ordinal()] = permits.limitFor(limit, member);
            remaining[limit.ordinal()] = 0;
        }
    }

    /** Returns whether the given additional amount stays within the limit, plus the given number of allowances. */
    boolean hasCapacity(ResourceLimit limit, long more, int graces) {
        int at = limit.ordinal();
        if (remaining[at] < more) {
            remaining[at] = limits[at] - usage(limit) - inFlight[at];
        }
        return more <= remaining[at] + graces * (1 + limits[at] / GRACE_DIVISOR);
    }

    /** Returns the entries of this account that a commit removes. */
    SpaceUsage.Amount removedBy(Command command) {
        return space.removedBy(command, party);
    }

    private long usage(ResourceLimit limit) {
        return switch (limit) {
            case CONNECTIONS -> space.sessions(party);
            case BLOCKED -> space.blocked(party);
            case REGISTRATIONS -> space.registrations(party);
            case ENTRIES -> space.entries(party);
            case BYTES -> space.fieldBytes(party);
            case REQUESTS, RATE -> 0;
        };
    }

    boolean isInFlight(ResourceLimit limit) {
        return inFlight[limit.ordinal()] > 0;
    }

    String refusal(ResourceLimit limit) {
        return permits.refusal(member, limit, usage(limit));
    }

    /** Records an amount that is in flight to the engine. */
    void begin(ResourceLimit limit, long more) {
        remaining[limit.ordinal()] -= more;
        inFlight[limit.ordinal()] += more;
    }

    /** Records that an amount in flight has reached the engine. */
    void end(ResourceLimit limit, long less) {
        inFlight[limit.ordinal()] -= less;
    }

    /** Counts requests towards the rate limit. */
    void spend(double requests) {
        spent += limits[ResourceLimit.RATE.ordinal()] == ResourceLimit.NONE ? 0 : requests;
    }

    /** Returns whether further requests must be delayed. A burst of one second's worth of requests is allowed. */
    boolean isExhausted(LongSupplier clock) {
        long rate = limits[ResourceLimit.RATE.ordinal()];
        if (rate != ResourceLimit.NONE) {
            long now = clock.getAsLong();
            spent = Math.max(0, spent - Math.max(0, now - spentAtMillis) * (rate / SECOND_MILLIS));
            spentAtMillis = now;
        }
        return spent >= rate || !hasCapacity(ResourceLimit.REQUESTS, 1, 0);
    }
}
