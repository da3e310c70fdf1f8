package org.gridspace.server.engine.heap;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.jspecify.annotations.Nullable;

/** The processes that may have nodes of one heap. Confined to the engine's thread. */
public final class Holders {
    /** Programs at one time; with one more, the one goes that has been silent for longest. */
    private static final int MOST_PROGRAMS = 10_000;

    /** How long a program that has closed its session may take to go on in another one. */
    private static final long RETURN_MILLIS = 5_000;

    private final Long2ObjectRBTreeMap<Holder> all = new Long2ObjectRBTreeMap<>();

    /** The number that a task has as a holder, whatever it calls itself: it is one as long as its session is there. */
    public static long ofTask(long session) {
        return -session;
    }

    /** The one of that number, or null. */
    public @Nullable Holder get(long number) {
        return all.get(number);
    }

    /** By their numbers. */
    public List<Holder> all() {
        return List.copyOf(all.values());
    }

    /** In the place of the one with its number. */
    public void put(Holder holder) {
        all.put(holder.number(), holder);
    }

    void clear() {
        all.clear();
    }

    /** As how much they count. */
    public long weight() {
        return (long) all.size() * Holder.BYTES;
    }

    /**
     * One is there from now on, if it wasn't.
     *
     * @param round the collection that is under way, which needn't hear of a new one: what it has, it has from those who are asked
     */
    void join(long number, long epoch, long round, long nowMillis) {
        if (all.containsKey(number)) {
            return;
        }
        if (number > 0) {
            expire(nowMillis);
            if (all.tailMap(0).size() >= MOST_PROGRAMS) {
                all.remove(Collections.min(all.tailMap(0).values(), Comparator.comparingLong(Holder::expiresAtMillis))
                        .number());
            }
        }
        put(new Holder(number, 0, epoch, epoch, round, false, end(number, nowMillis)));
    }

    /** One is told of the heap as of that change. */
    void heard(long number, long session, long epoch, long nowMillis) {
        Holder holder = all.get(number);
        if (holder != null) {
            put(holder.heard(session, epoch, end(number, nowMillis)));
        }
    }

    private static long end(long number, long nowMillis) {
        return number < 0 ? Long.MAX_VALUE : nowMillis + HeapLimits.ABSENCE_MILLIS;
    }

    /** A task goes with its session. A program that has closed one has ended, as a rule; one that has lost it may be back. Answers whether there was either. */
    boolean endOf(long session, boolean isClosed, long nowMillis) {
        if (all.remove(ofTask(session)) != null) {
            return true;
        }
        List<Holder> leaving = isClosed
                ? all.tailMap(0).values().stream()
                        .filter(holder -> holder.session() == session)
                        .toList()
                : List.of();
        leaving.forEach(holder -> put(holder.leave(nowMillis + RETURN_MILLIS)));
        return !leaving.isEmpty();
    }

    /** Whether something may stay for a program that isn't there. */
    public boolean areMissed() {
        return all.values().stream().anyMatch(Holder::isMissed);
    }

    void expire(long nowMillis) {
        all.values().removeIf(holder -> holder.expiresAtMillis() <= nowMillis);
    }

    /** Nobody could be heard of while nobody led. */
    public void beginTerm(long nowMillis) {
        all().stream()
                .filter(holder -> !holder.hasLeft())
                .forEach(holder -> put(holder.until(end(holder.number(), nowMillis))));
    }

    /** Whether there is one that may yet answer that collection. */
    boolean areAwaited(long round) {
        return all.values().stream().anyMatch(holder -> holder.answered() < round && !holder.isMissed());
    }

    /** That collection goes on without those who haven't answered; answers up to which change they may know the heap, 0 if there are none. */
    long miss(long round) {
        long horizon = 0;
        for (Holder holder : all()) {
            if (holder.answered() < round) {
                horizon = Math.max(horizon, holder.told());
                put(holder.miss());
            }
        }
        return horizon;
    }
}
