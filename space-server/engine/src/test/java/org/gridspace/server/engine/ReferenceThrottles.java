package org.gridspace.server.engine;

import static org.gridspace.server.engine.ReferenceSpace.kept;
import static org.gridspace.server.engine.ReferenceSpace.refused;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/** Implements the limits and pauses of {@link ReferenceSpace}. */
final class ReferenceThrottles {
    private final ReferenceSpace space;
    private final Set<String> paused = new HashSet<>();
    private final Map<String, Bucket> buckets = new HashMap<>();

    /** A token is as many drops as the period has milliseconds, and each millisecond adds one drop per claim. */
    private static final class Bucket {
        int claims;
        long period;
        long drops;
        long filledAt;

        long dropsAt(long time) {
            return Math.min(claims * period, drops + claims * Math.min(period, time - filledAt));
        }

        void fill(long time) {
            drops = dropsAt(time);
            filledAt = time;
        }

        long nextToken() {
            long time = filledAt;
            while (dropsAt(time) < period) {
                time++;
            }
            return drops < period ? time : Long.MAX_VALUE;
        }
    }

    ReferenceThrottles(ReferenceSpace space) {
        this.space = space;
    }

    CommandOutcome perform(ClaimRequest.Throttle request, Client client) {
        if (request.claims() > 0 && request.periodMillis() == 0) {
            return refused(Refusal.BAD_REQUEST);
        }
        switch (request.kind()) {
            case PAUSE -> paused.add(request.className());
            case RESUME -> paused.remove(request.className());
            case RETRY -> space.claims.endRetryDelays(request.className());
            case LIMIT -> buckets.compute(request.className(), (name, old) -> changed(old, request));
        }
        return kept(client, request, new CommandOutcome.Done());
    }

    private @Nullable Bucket changed(@Nullable Bucket old, ClaimRequest.Throttle request) {
        if (request.claims() == 0) {
            return null;
        } else if (old != null && old.claims == request.claims() && old.period == request.periodMillis()) {
            return old;
        }
        var bucket = new Bucket();
        bucket.claims = request.claims();
        bucket.period = request.periodMillis();
        bucket.drops = bucket.period
                * (old == null ? bucket.claims : Math.min(bucket.claims, old.dropsAt(space.now()) / old.period));
        bucket.filledAt = space.now();
        return bucket;
    }

    private Stream<Bucket> bucketsOf(Item item) {
        return space.templates.classNamesOf(item).stream().map(buckets::get).filter(Objects::nonNull);
    }

    boolean isLimited(Item item) {
        return bucketsOf(item).findAny().isPresent();
    }

    boolean isOpen(Item item) {
        return space.templates.classNamesOf(item).stream().noneMatch(paused::contains)
                && bucketsOf(item).allMatch(bucket -> bucket.drops >= bucket.period);
    }

    void spend(Item item) {
        bucketsOf(item).forEach(bucket -> {
            bucket.fill(space.now());
            bucket.drops -= bucket.period;
        });
    }

    void reopen() {
        buckets.values().stream()
                .filter(bucket -> bucket.nextToken() <= space.now())
                .forEach(bucket -> bucket.fill(space.now()));
    }

    long nextDeadlineMillis() {
        return buckets.values().stream().mapToLong(Bucket::nextToken).min().orElse(Long.MAX_VALUE);
    }
}
