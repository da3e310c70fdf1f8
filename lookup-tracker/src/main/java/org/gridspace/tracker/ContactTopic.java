package org.gridspace.tracker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridContacts;
import org.gridspace.discovery.MemberInfo;
import org.jspecify.annotations.Nullable;

/**
 * Pushes to each process its {@link GridContacts}: random samples of the spaces, the trackers, the other members, and
 * the distinct lists of trackers with which members were configured. A member that joins or leaves changes the samples
 * of a constant number of processes on average, and other changes cost nothing. Confined to the thread of the topics.
 */
final class ContactTopic implements Topic {
    private final Random random;
    private final Pool spaces = new Pool(GridContacts.MAX_OF_A_KIND);
    private final Pool trackers = new Pool(GridContacts.MAX_OF_A_KIND);
    private final Pool others = new Pool(GridContacts.MAX_OTHERS);
    private final Pool trackerLists = new Pool(GridContacts.MAX_OF_A_KIND);
    private final List<Pool> pools = List.of(spaces, trackers, others, trackerLists);

    /** The number of members that have each list of trackers. */
    private final Map<FoundMember, Integer> listUsers = new HashMap<>();

    ContactTopic(MemberView view, Random random) {
        this.random = random;
        view.addListener(this::changed);
    }

    @Override
    public void subscribe(Subscriber subscriber, Map<String, String> parameters) {
        pools.forEach(pool -> pool.subscribe(subscriber));
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {
        pools.forEach(pool -> pool.samples.remove(subscriber));
    }

    private void changed(@Nullable FoundMember before, @Nullable FoundMember after) {
        if (before != null && (after == null || !poolOf(before).equals(poolOf(after)))) {
            poolOf(before).remove(before.info().id());
        }
        if (after != null) {
            poolOf(after).put(after);
        }
        Optional.ofNullable(after).flatMap(GridContacts::trackerList).ifPresent(list -> {
            listUsers.merge(list, 1, Integer::sum);
            trackerLists.put(list);
        });
        Optional.ofNullable(before).flatMap(GridContacts::trackerList).ifPresent(list -> {
            if (listUsers.computeIfPresent(list, (same, users) -> users > 1 ? users - 1 : null) == null) {
                trackerLists.remove(list.info().id());
            }
        });
    }

    private Pool poolOf(FoundMember member) {
        return switch (member.info().kind()) {
            case MemberInfo.SPACE -> spaces;
            case MemberInfo.TRACKER -> trackers;
            default -> others;
        };
    }

    /** A set of records, of which each subscriber has a uniform sample (reservoir sampling). */
    private final class Pool {
        private final int sampleSize;
        private final Map<UUID, FoundMember> records = new HashMap<>();
        private final List<UUID> ids = new ArrayList<>();
        private final Map<Subscriber, Set<UUID>> samples = new LinkedHashMap<>();

        Pool(int sampleSize) {
            this.sampleSize = sampleSize;
        }

        void subscribe(Subscriber subscriber) {
            Set<UUID> sample = new LinkedHashSet<>();
            samples.put(subscriber, sample);
            fill(subscriber, sample);
        }

        private void fill(Subscriber subscriber, Set<UUID> sample) {
            for (int i = 0; i < ids.size() && sample.size() < sampleSize; i++) {
                Collections.swap(ids, i, random.nextInt(i, ids.size()));
                FoundMember record = records.get(ids.get(i));
                if (record != null && sample.add(ids.get(i))) {
                    subscriber.put(record);
                }
            }
        }

        void put(FoundMember record) {
            UUID id = record.info().id();
            FoundMember before = records.put(id, record);
            if (before == null) {
                ids.add(id);
                samples.forEach((subscriber, sample) -> offer(record, subscriber, sample));
            } else if (GridContacts.differ(before, record)) {
                samples.forEach((subscriber, sample) -> {
                    if (sample.contains(id)) {
                        subscriber.put(record);
                    }
                });
            }
        }

        private void offer(FoundMember record, Subscriber subscriber, Set<UUID> sample) {
            if (sample.size() == sampleSize) {
                int replaced = random.nextInt(ids.size());
                if (replaced >= sampleSize) {
                    return;
                }
                UUID id = List.copyOf(sample).get(replaced);
                sample.remove(id);
                subscriber.remove(id);
            }
            sample.add(record.info().id());
            subscriber.put(record);
        }

        void remove(UUID id) {
            records.remove(id);
            ids.remove(id);
            samples.forEach((subscriber, sample) -> {
                if (sample.remove(id)) {
                    subscriber.remove(id);
                    fill(subscriber, sample);
                }
            });
        }
    }
}
