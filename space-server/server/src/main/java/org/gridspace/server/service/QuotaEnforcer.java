package org.gridspace.server.service;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.gridspace.access.ResourceLimit;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.log.CommandLog;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the {@linkplain ResourceLimit resource limits} of members during one leader term, before their requests are appended
 * to the log. A request that would store too much in the space is refused. A member that has too many requests in
 * flight, or sends them too fast, is throttled by pausing reads from its connections. Confined to the service's thread.
 */
final class QuotaEnforcer {
    private static final long RECHECK_MILLIS = 5;

    /**
     * The cost of an acknowledgement for the rate limit. It is low because most requests are accompanied by one, which
     * would otherwise halve the effective rate.
     */
    private static final double ACKNOWLEDGEMENT_COST = 0.02;

    private final SpaceAccessControl permits;
    private final SpaceUsage space;
    private final TimerScheduler timer;
    private final LongSupplier clock;
    private final QuotaAccount all;
    private final Map<Member, Quota> members = new HashMap<>();
    private final MemoryEstimator weights;
    private final MemoryEstimate weight = new MemoryEstimate();

    /** Throttled connections, longest waiting first. */
    private final Map<ReplyChannel, Quota> throttled = new LinkedHashMap<>();

    private boolean isDelayedCheckScheduled;
    private boolean isImmediateCheckScheduled;

    QuotaEnforcer(SpaceAccessControl permits, SpaceUsage space, TimerScheduler timer, LongSupplier clock) {
        this.permits = permits;
        this.space = space;
        this.weights = new MemoryEstimator(() -> space);
        this.timer = timer;
        this.clock = clock;
        this.all = new QuotaAccount(null, permits, space);
    }

    Quota of(Member member) {
        return members.computeIfAbsent(member, Quota::new);
    }

    /** Reloads the limits after the access rules have changed. */
    void limitsChanged() {
        all.readLimits();
        members.values().forEach(quota -> quota.own.readLimits());
    }

    /** Stops tracking a closed connection. */
    void forget(ReplyChannel port) {
        throttled.remove(port);
    }

    /** Stops tracking all connections at the end of the term. */
    void end() {
        throttled.clear();
    }

    private void recheckSoon() {
        if (!isDelayedCheckScheduled && !throttled.isEmpty()) {
            isDelayedCheckScheduled = true;
            timer.schedule(RECHECK_MILLIS, () -> {
                isDelayedCheckScheduled = false;
                recheck();
            });
        }
    }

    private void recheckNow() {
        if (!isImmediateCheckScheduled && !throttled.isEmpty()) {
            isImmediateCheckScheduled = true;
            timer.schedule(0, () -> {
                isImmediateCheckScheduled = false;
                recheck();
            });
        }
    }

    /**
     * Resumes the connections that are within their limits again. A connection that is throttled again moves to the end
     * of the queue.
     */
    private void recheck() {
        for (ReplyChannel port : List.copyOf(throttled.keySet())) {
            Quota quota = throttled.get(port);
            if (quota != null && !quota.isExhausted()) {
                throttled.remove(port);
                port.resume();
            }
        }
        recheckSoon();
    }

    /**
     * The resources that a command adds.
     *
     * @param kind the type of resource: {@link ResourceLimit#ENTRIES} for entries and their bytes, or null for none
     */
    private record Addition(@Nullable ResourceLimit kind, long count, long bytes) {
        private static final Addition NOTHING = new Addition(null, 0, 0);

        void to(ObjLongConsumer<ResourceLimit> account) {
            account.accept(ResourceLimit.REQUESTS, 1);
            if (kind != null) {
                account.accept(kind, count);
                account.accept(ResourceLimit.BYTES, bytes);
            }
        }
    }

    private Addition additionOf(Command command) {
        Request asked =
                command instanceof Command.OfSession request ? request.request().asked() : null;
        weights.of(command, weight);
        if (weight.count > 0) {
            return new Addition(
                    ResourceLimit.ENTRIES,
                    weight.count,
                    weight.entries - (long) weight.count * MemoryEstimator.ENTRY_BYTES);
        } else if (weight.blocks) {
            return new Addition(ResourceLimit.BLOCKED, 1, 0);
        } else if (asked instanceof Request.Register) {
            return new Addition(ResourceLimit.REGISTRATIONS, 1, 0);
        }
        return command instanceof ServiceCommand.OpenSession || asked instanceof Request.OpenScope
                ? new Addition(ResourceLimit.CONNECTIONS, 1, 0)
                : Addition.NOTHING;
    }

    /** The quota of one member. */
    final class Quota {
        private final QuotaAccount own;

        /**
         * Whether the member is exempt from the connection limit. This applies to administrators, so that they can
         * change the limits, and to the host's own member, which delivers events to listeners.
         */
        private final boolean isAlwaysAdmitted;

        private Quota(Member member) {
            own = new QuotaAccount(member, permits, space);
            isAlwaysAdmitted = member.roles().contains(Role.ADMIN) || permits.isHost(member);
        }

        /** Counts a request towards the rate limits. */
        void countRequest(Request request) {
            double cost = request instanceof Request.Acknowledge || request instanceof Request.AcknowledgeEvents
                    ? ACKNOWLEDGEMENT_COST
                    : 1;
            own.spend(cost);
            all.spend(cost);
        }

        /** Returns whether a connection must be throttled. If so, it is resumed later. */
        boolean throttles(ReplyChannel port) {
            if (!isExhausted()) {
                return false;
            }
            throttled.putIfAbsent(port, this);
            recheckSoon();
            return true;
        }

        private boolean isExhausted() {
            return own.isExhausted(clock) || all.isExhausted(clock);
        }

        /** Returns a message that names the limit that a command would exceed, or null if there is none. */
        @Nullable
        String refusalOf(Command command) {
            Addition more = additionOf(command);
            ResourceLimit kind = more.kind;
            if (kind == null) {
                return null;
            }
            int graces = kind == ResourceLimit.ENTRIES ? gracesOf(command) : 0;
            for (QuotaAccount account : List.of(own, all)) {
                boolean hasCount = account.hasCapacity(kind, more.count, graces)
                        || account.removedBy(command).entries() >= more.count;
                boolean hasBytes = more.bytes == 0
                        || account.hasCapacity(ResourceLimit.BYTES, more.bytes, graces)
                        || account.removedBy(command).fieldBytes() >= more.bytes;
                if (!hasCount || !hasBytes) {
                    return addsNothing(command, kind) ? null : account.refusal(hasCount ? ResourceLimit.BYTES : kind);
                }
            }
            return null;
        }

        /** A consumer gets a second allowance, so that it can start after results have used up the first. */
        private int gracesOf(Command command) {
            if (space.isNeededByConsumer(command)) {
                return 2;
            }
            return space.hasTaken(command.session(), weight.transaction) ? 1 : 0;
        }

        private boolean addsNothing(Command command, ResourceLimit kind) {
            if (command instanceof ServiceCommand.OpenSession open) {
                return isAlwaysAdmitted || space.isOpen(open.id());
            }
            return command instanceof Command.OfSession request
                    && (space.isKnown(request.origin())
                            || kind == ResourceLimit.BLOCKED
                                    && !own.isInFlight(kind)
                                    && space.hasImmediateMatch(request.request()));
        }

        /** Counts a command as in flight until the returned receiver gets its outcome. */
        CommandLog.Receiver trackInFlight(Command command, CommandLog.Receiver receiver) {
            Addition more = additionOf(command);
            more.to(own::begin);
            more.to(all::begin);
            return (outcome, now) -> {
                more.to(own::end);
                more.to(all::end);
                receiver.applied(outcome, now);
                if (!throttled.isEmpty() && throttled.containsValue(this) && !isExhausted()) {
                    recheckNow();
                }
            };
        }
    }
}
