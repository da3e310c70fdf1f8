package org.gridspace.server.service;

import java.util.function.LongSupplier;
import org.gridspace.keys.Member;
import org.gridspace.server.access.Limit;
import org.gridspace.server.access.Permits;
import org.gridspace.server.access.SessionNames;
import org.gridspace.server.engine.Occupancy;
import org.jspecify.annotations.Nullable;

/**
 * How much one member has of what a space bounds, or all together. The engine knows what has arrived there, and this adds what is on its way. It
 * asks the engine only when what was left at the last look is used up. Confined to the service's thread.
 */
final class Account {
    private static final Limit[] LIMITS = Limit.values();
    private static final double SECOND_MILLIS = 1000;

    /** By so much of a limit those may go beyond it who give something back. */
    private static final int GRACE = 8;

    private final @Nullable Member member;
    private final long party;
    private final Permits permits;
    private final Occupancy space;
    private final long[] most = new long[LIMITS.length];
    private final long[] left = new long[LIMITS.length];
    private final long[] underWay = new long[LIMITS.length];
    private double spent;
    private long spentAtMillis;

    /** @param member null for all together */
    Account(@Nullable Member member, Permits permits, Occupancy space) {
        this.member = member;
        this.party = member == null ? 0 : SessionNames.party(member);
        this.permits = permits;
        this.space = space;
        readLimits();
    }

    void readLimits() {
        for (Limit limit : LIMITS) {
            most[limit.ordinal()] = permits.most(limit, member);
            left[limit.ordinal()] = 0;
        }
    }

    /** Whether there is room for so much more. */
    boolean has(Limit limit, long more, boolean withGrace) {
        int at = limit.ordinal();
        if (left[at] < more) {
            left[at] = most[at] - kept(limit) - underWay[at];
        }
        return more <= left[at] + (withGrace ? 1 + most[at] / GRACE : 0);
    }

    private long kept(Limit limit) {
        return switch (limit) {
            case CONNECTIONS -> space.sessions(party);
            case BLOCKED -> space.blocked(party);
            case REGISTRATIONS -> space.registrations(party);
            case ENTRIES -> space.entries(party);
            case BYTES -> space.fieldBytes(party);
            case REQUESTS, RATE -> 0;
        };
    }

    boolean isUnderWay(Limit limit) {
        return underWay[limit.ordinal()] > 0;
    }

    String refusal(Limit limit) {
        return permits.refusal(member, limit, kept(limit));
    }

    /** So much more is on its way to the engine. */
    void begin(Limit limit, long more) {
        left[limit.ordinal()] -= more;
        underWay[limit.ordinal()] += more;
    }

    /** So much has arrived there. */
    void end(Limit limit, long less) {
        underWay[limit.ordinal()] -= less;
    }

    /** Counts against the rate. */
    void spend(double requests) {
        spent += most[Limit.RATE.ordinal()] == Limit.NONE ? 0 : requests;
    }

    /** Whether further requests have to wait. Those of one second may come at once. */
    boolean isExhausted(LongSupplier clock) {
        long rate = most[Limit.RATE.ordinal()];
        if (rate != Limit.NONE) {
            long now = clock.getAsLong();
            spent = Math.max(0, spent - Math.max(0, now - spentAtMillis) * (rate / SECOND_MILLIS));
            spentAtMillis = now;
        }
        return spent >= rate || !has(Limit.REQUESTS, 1, false);
    }
}
