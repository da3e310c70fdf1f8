package org.gridspace.tracker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.gridspace.allocation.WorkerAllocator;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.LenderRules;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.jspecify.annotations.Nullable;

/**
 * Pushes to each worker the spaces to which it is called, and the spaces that publish no demand. A record is pushed again
 * only if the space has moved or restarted. Confined to the thread of the topics.
 */
final class CallTopic implements Topic {
    /** The pause after a round of the allocators, as a multiple of its duration. */
    private static final int PAUSE_FACTOR = 4;

    private static final long MAX_PAUSE_MILLIS = 250;

    /** The most workers of one member. A subscription may outlive its worker's connection, hence the factor. */
    private static final int MAX_OF_A_LENDER = 2 * LenderRules.MAX_WORKERS;

    private static final int MAX_OF_A_WORKER = 4_096;

    private final MemberView view;
    private final LongSupplier clockMillis;
    private final WorkerAllocator<Subscriber> workers;

    /** Members without the worker role are called in addition, so that nothing that they claim affects the others. */
    private final WorkerAllocator<Subscriber> lenders;

    private final Map<Subscriber, Set<UUID>> calls = new HashMap<>();
    private final Map<String, Integer> countByMember = new HashMap<>();
    private final Map<UUID, FoundMember> alwaysServed = new HashMap<>();
    private long earliestMillis = Long.MIN_VALUE;
    private long dueMillis = NEVER;

    CallTopic(MemberView view, LongSupplier clockMillis, long seed) {
        this.view = view;
        this.clockMillis = clockMillis;
        this.workers = new WorkerAllocator<>(seed);
        this.lenders = new WorkerAllocator<>(seed);
        view.addListener(this::changed);
    }

    private WorkerAllocator<Subscriber> allocatorOf(Subscriber subscriber) {
        Member member = subscriber.member();
        boolean isWorker = member == null
                || member.roles().contains(Role.WORKER)
                || member.roles().contains(Role.ADMIN);
        return isWorker ? workers : lenders;
    }

    @Override
    public void subscribe(Subscriber subscriber, Map<String, String> parameters) {
        Member member = subscriber.member();
        int limit = allocatorOf(subscriber) == workers ? MAX_OF_A_WORKER : MAX_OF_A_LENDER;
        if (member != null && countByMember.merge(member.name(), 1, Integer::sum) > limit) {
            throw new IllegalArgumentException("at most " + limit + " workers of " + member + " are called");
        }
        WorkerStatus status = WorkerStatus.of(parameters);
        calls.put(subscriber, Set.of());
        alwaysServed.values().forEach(subscriber::put);
        allocatorOf(subscriber).addWorker(subscriber, subscriber.member(), status, ids -> push(subscriber, ids));
        requestRound();
    }

    @Override
    public void update(Subscriber subscriber, Map<String, String> parameters) {
        allocatorOf(subscriber).updateWorker(subscriber, WorkerStatus.of(parameters));
        requestRound();
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {
        Member member = subscriber.member();
        if (member != null) {
            countByMember.computeIfPresent(member.name(), (name, count) -> count == 1 ? null : count - 1);
        }
        calls.remove(subscriber);
        allocatorOf(subscriber).removeWorker(subscriber);
        requestRound();
    }

    private void push(Subscriber subscriber, Set<UUID> called) {
        Set<UUID> before = calls.getOrDefault(subscriber, Set.of());
        calls.put(subscriber, called);
        before.stream()
                .filter(id -> !called.contains(id) && !alwaysServed.containsKey(id))
                .forEach(subscriber::remove);
        called.stream()
                .filter(id -> !before.contains(id))
                .forEach(id -> view.get(id).ifPresent(subscriber::put));
    }

    private void changed(@Nullable FoundMember before, @Nullable FoundMember after) {
        if (after != null && isSpace(after)) {
            put(after, before == null || !endpoint(before).equals(endpoint(after)));
        } else if (before != null && isSpace(before)) {
            UUID id = before.info().id();
            demand(before, SpaceDemand.NONE);
            if (alwaysServed.remove(id) != null) {
                calls.keySet().forEach(subscriber -> subscriber.remove(id));
            }
        }
    }

    private void put(FoundMember space, boolean hasMoved) {
        UUID id = space.info().id();
        Optional<SpaceDemand> demand = SpaceDemand.of(space.info());
        demand(space, demand.orElse(SpaceDemand.NONE));
        boolean wasAlwaysServed = (demand.isEmpty() ? alwaysServed.put(id, space) : alwaysServed.remove(id)) != null;
        if (hasMoved || wasAlwaysServed != demand.isEmpty()) {
            calls.forEach((subscriber, called) -> {
                if (demand.isEmpty() || called.contains(id)) {
                    subscriber.put(space);
                } else if (wasAlwaysServed) {
                    subscriber.remove(id);
                }
            });
        }
    }

    private void demand(FoundMember space, SpaceDemand demand) {
        for (WorkerAllocator<Subscriber> allocator : List.of(workers, lenders)) {
            allocator.putSpace(space.info().id(), endpoint(space), demand, clockMillis.getAsLong());
        }
        requestRound();
    }

    private static boolean isSpace(FoundMember member) {
        return member.info().kind().equals(MemberInfo.SPACE);
    }

    /** Returns a text that changes when workers have to connect again. */
    private static String endpoint(FoundMember space) {
        MemberInfo info = space.info();
        return String.join(
                " ",
                info.name(),
                info.address(),
                info.attributes().getOrDefault(FoundSpace.DIRECT, ""),
                space.since().toString());
    }

    private void requestRound() {
        dueMillis = Long.MIN_VALUE;
    }

    @Override
    public long runDue() {
        long now = clockMillis.getAsLong();
        if (now >= Math.max(dueMillis, earliestMillis)) {
            long next = Math.min(workers.allocate(now), lenders.allocate(now));
            dueMillis = next == WorkerAllocator.NEVER ? NEVER : now + next;
            long end = clockMillis.getAsLong();
            earliestMillis = end + Math.min(MAX_PAUSE_MILLIS, PAUSE_FACTOR * (end - now));
        }
        return dueMillis == NEVER ? NEVER : Math.max(dueMillis, earliestMillis) - now;
    }
}
