package org.gridspace.allocation;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.Owner;
import org.gridspace.job.WorkerFit;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/** Holds what an allocator knows about one worker, and the worker's calls. Confined to the allocator's thread. */
final class WorkerState {
    private final @Nullable Member member;
    private final Consumer<Set<UUID>> listener;
    private final Map<SpaceWants, Call> calls = new LinkedHashMap<>();
    private WorkerStatus status;
    private WorkerFit fit;
    private int slots;
    private Set<UUID> reported = Set.of();
    private boolean hasChanged;

    /**
     * A call to one space.
     *
     * @param protectedUntilMillis the time before which the call does not give way to another one
     */
    record Call(long sinceMillis, long protectedUntilMillis) {}

    WorkerState(@Nullable Member member, WorkerStatus status, Consumer<Set<UUID>> listener) {
        this.member = member;
        this.listener = listener;
        this.status = status;
        this.fit = fitOf(member, status);
        this.slots = status.countedSlots();
    }

    private static WorkerFit fitOf(@Nullable Member member, WorkerStatus status) {
        Map<String, String> attributes = new HashMap<>(status.attributes());
        if (member != null) {
            attributes.put(Owner.ATTRIBUTE, new Owner(member.owner(), member.owner()).told());
        }
        return new WorkerFit(attributes, member != null && member.isLender());
    }

    WorkerStatus status() {
        return status;
    }

    void update(WorkerStatus next) {
        if (!next.attributes().equals(status.attributes())) {
            fit = fitOf(member, next);
            slots = next.countedSlots();
        }
        status = next;
    }

    int slots() {
        return slots;
    }

    /** Returns the name of the member that runs the worker, or an empty string in a grid without credentials. */
    String memberName() {
        return member == null ? "" : member.name();
    }

    /** Returns the key of the worker's owner, which is verified in a secured grid. */
    String owner() {
        return fit.owner();
    }

    /** Returns whether the worker's attributes meet the needs. A paused worker still collects credits. */
    boolean meets(WorkerNeeds needs) {
        boolean isResting = status.attributes().containsKey(JobNeeds.RESTING);
        return (!isResting || needs.purpose() == WorkerNeeds.Purpose.CREDITS) && fit.meets(needs);
    }

    /** Returns a hash of this worker and a space, so that a space tends to get the workers that have its data. */
    long affinity(SpaceWants space) {
        return new SplittableRandom(31L * status.id().hashCode() + space.id().hashCode()).nextLong();
    }

    /** Returns the live map of the calls, which only {@link SpaceWants} changes. */
    Map<SpaceWants, Call> calls() {
        return calls;
    }

    void add(SpaceWants space, Call call) {
        calls.put(space, call);
        hasChanged = true;
    }

    void remove(SpaceWants space) {
        calls.remove(space);
        hasChanged = true;
    }

    boolean serves(SpaceWants space) {
        return calls.containsKey(space) || space.id().equals(status.home());
    }

    boolean hasRoom() {
        return calls.size() < WorkerStatus.maxCalls(slots);
    }

    /** Returns a space to which the worker is called although nothing waits for it there, or null. */
    @Nullable
    SpaceWants spareCall() {
        for (SpaceWants space : calls.keySet()) {
            if (!space.isActiveFor(this)) {
                return space;
            }
        }
        return null;
    }

    /** Tells the listener the calls if they differ from those that it knows. */
    void report() {
        if (hasChanged) {
            hasChanged = false;
            Set<UUID> now = calls.keySet().stream().map(SpaceWants::id).collect(Collectors.toUnmodifiableSet());
            if (!now.equals(reported)) {
                reported = now;
                listener.accept(now);
            }
        }
    }
}
