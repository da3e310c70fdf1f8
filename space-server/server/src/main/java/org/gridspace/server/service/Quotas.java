package org.gridspace.server.service;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.access.Limit;
import org.gridspace.server.access.Permits;
import org.gridspace.server.engine.Occupancy;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.log.CommandLog;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Holds members to their {@linkplain Limit limits} in one term of a leader, before the log has their requests. What would stay in the space is refused;
 * who asks too much at a time, or too fast, isn't read from for a while. Confined to the service's thread.
 */
final class Quotas {
    private static final long LOOK_MILLIS = 5;

    /** An acknowledgement goes with most requests, and isn't to halve their rate. */
    private static final double ACKNOWLEDGEMENT = 0.02;

    private final Permits permits;
    private final Occupancy space;
    private final Alarm alarm;
    private final LongSupplier clock;
    private final Account all;
    private final Map<Member, Quota> members = new HashMap<>();
    private final Weights weights = new Weights();
    private final Weight weight = new Weight();

    /** Who has waited longest first. */
    private final Map<ReplyPort, Quota> heldBack = new LinkedHashMap<>();

    private boolean looksSoon;
    private boolean looksAtOnce;

    Quotas(Permits permits, Occupancy space, Alarm alarm, LongSupplier clock) {
        this.permits = permits;
        this.space = space;
        this.alarm = alarm;
        this.clock = clock;
        this.all = new Account(null, permits, space);
    }

    Quota of(Member member) {
        return members.computeIfAbsent(member, Quota::new);
    }

    /** The space has another text of rights. */
    void limitsChanged() {
        all.readLimits();
        members.values().forEach(quota -> quota.own.readLimits());
    }

    /** A connection has ended. */
    void forget(ReplyPort port) {
        heldBack.remove(port);
    }

    /** The term has. */
    void end() {
        heldBack.clear();
    }

    private void lookSoon() {
        if (!looksSoon && !heldBack.isEmpty()) {
            looksSoon = true;
            alarm.in(LOOK_MILLIS, () -> {
                looksSoon = false;
                look();
            });
        }
    }

    private void lookAtOnce() {
        if (!looksAtOnce && !heldBack.isEmpty()) {
            looksAtOnce = true;
            alarm.in(0, () -> {
                looksAtOnce = false;
                look();
            });
        }
    }

    /** Who goes on and is held back again stands last. */
    private void look() {
        for (ReplyPort port : List.copyOf(heldBack.keySet())) {
            Quota quota = heldBack.get(port);
            if (quota != null && !quota.isExhausted()) {
                heldBack.remove(port);
                port.resume();
            }
        }
        lookSoon();
    }

    /**
     * What a command adds.
     *
     * @param kind what it adds one of; {@link Limit#ENTRIES} for entries and their bytes, null for nothing
     */
    private record Addition(@Nullable Limit kind, long count, long bytes) {
        private static final Addition NOTHING = new Addition(null, 0, 0);

        void to(ObjLongConsumer<Limit> account) {
            account.accept(Limit.REQUESTS, 1);
            if (kind != null) {
                account.accept(kind, count);
                account.accept(Limit.BYTES, bytes);
            }
        }
    }

    private Addition additionOf(Command command) {
        Request asked =
                command instanceof Command.OfSession request ? request.request().asked() : null;
        weights.of(command, weight);
        if (weight.count > 0) {
            return new Addition(
                    Limit.ENTRIES, weight.count, weight.entries - (long) weight.count * Weights.ENTRY_BYTES);
        } else if (weight.blocks) {
            return new Addition(Limit.BLOCKED, 1, 0);
        } else if (asked instanceof Request.Register) {
            return new Addition(Limit.REGISTRATIONS, 1, 0);
        }
        return command instanceof ServiceCommand.OpenSession || asked instanceof Request.OpenScope
                ? new Addition(Limit.CONNECTIONS, 1, 0)
                : Addition.NOTHING;
    }

    /** One member's part. */
    final class Quota {
        private final Account own;

        /** Administrators always get in, to change the limits; and the host's own member, which calls listeners. */
        private final boolean isAlwaysLetIn;

        private Quota(Member member) {
            own = new Account(member, permits, space);
            isAlwaysLetIn = member.roles().contains(Role.ADMIN) || permits.isHost(member);
        }

        /** A request has arrived. */
        void asks(Request request) {
            double cost = request instanceof Request.Acknowledge || request instanceof Request.AcknowledgeEvents
                    ? ACKNOWLEDGEMENT
                    : 1;
            own.spend(cost);
            all.spend(cost);
        }

        /** Whether a connection has to wait; it's resumed then. */
        boolean holdsBack(ReplyPort port) {
            if (!isExhausted()) {
                return false;
            }
            heldBack.putIfAbsent(port, this);
            lookSoon();
            return true;
        }

        private boolean isExhausted() {
            return own.isExhausted(clock) || all.isExhausted(clock);
        }

        /** Which limit a command would go beyond, in words; null if none. */
        @Nullable
        String refusalOf(Command command) {
            Addition more = additionOf(command);
            Limit kind = more.kind;
            if (kind == null) {
                return null;
            }
            boolean givesBack = kind == Limit.ENTRIES && space.hasTaken(command.session(), weight.transaction);
            for (Account account : List.of(own, all)) {
                boolean hasCount = account.has(kind, more.count, givesBack);
                if (!hasCount || more.bytes > 0 && !account.has(Limit.BYTES, more.bytes, givesBack)) {
                    return addsNothing(command, kind) ? null : account.refusal(hasCount ? Limit.BYTES : kind);
                }
            }
            return null;
        }

        private boolean addsNothing(Command command, Limit kind) {
            if (command instanceof ServiceCommand.OpenSession open) {
                return isAlwaysLetIn || space.isOpen(open.id());
            }
            return command instanceof Command.OfSession request
                    && (space.isKnown(request.origin())
                            || kind == Limit.BLOCKED && !own.isUnderWay(kind) && space.finds(request.request()));
        }

        /** Counts a command as on its way, until the result hears of its outcome. */
        CommandLog.Receiver whileUnderWay(Command command, CommandLog.Receiver receiver) {
            Addition more = additionOf(command);
            more.to(own::begin);
            more.to(all::begin);
            return (outcome, now) -> {
                more.to(own::end);
                more.to(all::end);
                receiver.applied(outcome, now);
                if (!heldBack.isEmpty() && heldBack.containsValue(this) && !isExhausted()) {
                    lookAtOnce();
                }
            };
        }
    }
}
