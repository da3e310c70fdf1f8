package org.gridspace.server.demand;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.TokenBucket;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.SpaceDemand.Want;
import org.gridspace.discovery.WorkerNeeds;
import org.jspecify.annotations.Nullable;

/**
 * Turns a series of estimates into few changes of a bounded {@link SpaceDemand}, which rises at once and falls late.
 * Confined to one thread.
 */
final class DemandSmoother {
    /** The time for which a demand stays after it has ceased. */
    static final long HOLD_MILLIS = 3_000;

    /** The shorter time after which a want says that nothing waits, because trackers call more workers until then. */
    private static final long WAITING_HOLD_MILLIS = 200;

    /** The room for the beginning of the text, and for the want into which the surplus is merged. */
    private static final int RESERVED_CHARS = 128;

    private static final int CHANGES_PER_SECOND = 3;
    private static final int CHANGES_AT_ONCE = 4;

    private final Deque<Past> past = new ArrayDeque<>();
    private final TokenBucket changes;
    private Map<WorkerNeeds, SlotCount> latest = Map.of();
    private boolean latestHoldsJobs;
    private @Nullable SpaceDemand published;

    private record Past(Map<WorkerNeeds, SlotCount> wanted, boolean holdsJobs, long untilMillis) {}

    DemandSmoother(long nowMillis) {
        changes = changeLimit(nowMillis);
    }

    /** Returns a full bucket with the rate at which a demand may change. */
    static TokenBucket changeLimit(long nowMillis) {
        return new TokenBucket(CHANGES_PER_SECOND, CHANGES_AT_ONCE, TimeUnit.MILLISECONDS.toNanos(nowMillis));
    }

    /** Returns the demand to publish, or empty if it has not changed or must wait for a later call. */
    Optional<SpaceDemand> next(Map<WorkerNeeds, SlotCount> wanted, boolean holdsJobs, long nowMillis) {
        past.add(new Past(latest, latestHoldsJobs, nowMillis));
        past.removeIf(old -> nowMillis - old.untilMillis >= HOLD_MILLIS);
        latest = wanted;
        latestHoldsJobs = holdsJobs;
        var demand = new SpaceDemand(holdsJobs || past.stream().anyMatch(Past::holdsJobs), bounded(peaks(nowMillis)));
        if (demand.equals(published) || !changes.tryTake(1, TimeUnit.MILLISECONDS.toNanos(nowMillis))) {
            return Optional.empty();
        }
        published = demand;
        return Optional.of(demand);
    }

    private List<Want> peaks(long nowMillis) {
        Map<WorkerNeeds, SlotCount> peaks = new HashMap<>();
        Set<WorkerNeeds> waiting = new HashSet<>();
        List<Past> all = new ArrayList<>(past);
        all.add(new Past(latest, latestHoldsJobs, nowMillis));
        for (Past each : all) {
            each.wanted.forEach((needs, slots) -> {
                peaks.merge(needs, slots, SlotCount::max);
                if (slots.waiting() > 0 && nowMillis - each.untilMillis < WAITING_HOLD_MILLIS) {
                    waiting.add(needs);
                }
            });
        }
        List<Want> wants = new ArrayList<>();
        peaks.forEach(
                (needs, slots) -> wants.add(want(needs, slots.all(), waiting.contains(needs) ? slots.waiting() : 0)));
        return wants;
    }

    private static Want want(WorkerNeeds needs, long slots, long waiting) {
        return new Want(needs, roundUp(slots), roundUp(waiting));
    }

    private static int roundUp(long count) {
        return (int) (count <= 1 ? count : Math.min(SpaceDemand.MAX_SLOTS, Long.highestOneBit(count - 1) << 1));
    }

    /** Keeps the most urgent wants that fit into a registration, and merges the others into one for any worker. */
    private static List<Want> bounded(List<Want> wants) {
        wants.sort(Comparator.comparingInt(Want::waiting)
                .thenComparingInt(Want::slots)
                .reversed()
                .thenComparing(Want::text));
        List<Want> kept = new ArrayList<>();
        var surplus = new SlotCount(0, 0);
        int room = SpaceDemand.MAX_CHARS - RESERVED_CHARS;
        for (Want want : wants) {
            int chars =
                    URLEncoder.encode(";" + want.text(), StandardCharsets.UTF_8).length();
            if (kept.size() < SpaceDemand.MAX_WANTS - 1
                    && chars <= room
                    && !want.needs().equals(WorkerNeeds.ANY)) {
                kept.add(want);
                room -= chars;
            } else {
                surplus = surplus.plus(new SlotCount(want.slots(), want.waiting()));
            }
        }
        if (surplus.all() > 0) {
            kept.add(want(WorkerNeeds.ANY, surplus.all(), surplus.waiting()));
        }
        return kept;
    }
}
