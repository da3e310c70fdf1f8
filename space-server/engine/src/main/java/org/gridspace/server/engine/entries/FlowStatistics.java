package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2IntLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.Collection;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Counts where the entries of one type come from, and how they end. No behavior depends on the counts, which start when this
 * replica loads its state.
 */
public final class FlowStatistics {
    /** The number of entries in a sample of failures. */
    public static final int SAMPLE_SIZE = 20;

    private static final int MAX_SOURCES = 32;

    private final Long2ObjectLinkedOpenHashMap<Source> types = new Long2ObjectLinkedOpenHashMap<>(0);
    private final Long2ObjectLinkedOpenHashMap<Source> clients = new Long2ObjectLinkedOpenHashMap<>(0);
    private final Long2IntLinkedOpenHashMap slots = new Long2IntLinkedOpenHashMap(0);

    /** A ring with the ID of each entry that has failed its first attempt, and 0 for each that has not. */
    private long @Nullable [] firstAttempts;

    private long firstAttemptCount;
    private long firstFailureMillis;
    private long finished;
    private long failed;
    private long died;

    /** A type or a client, and the entries that it has written. */
    public static final class Source {
        private final long id;
        private final String name;
        private long count;
        private long lastMillis;

        private Source(long id, String name) {
            this.id = id;
            this.name = name;
        }

        public long id() {
            return id;
        }

        public String name() {
            return name;
        }

        public long count() {
            return count;
        }

        public long lastMillis() {
            return lastMillis;
        }
    }

    /** Counts an entry whose commit has taken one of the given type. */
    public void writtenAfter(TypeNode taken, long nowMillis) {
        count(types, taken.id(), type -> "", nowMillis);
    }

    /** Counts any other entry. */
    public void writtenBy(long client, LongFunction<String> names, long nowMillis) {
        count(clients, client, names, nowMillis);
    }

    private static void count(
            Long2ObjectLinkedOpenHashMap<Source> sources, long id, LongFunction<String> names, long nowMillis) {
        Source source = sources.getAndMoveToLast(id);
        if (source == null) {
            source = new Source(id, names.apply(id));
            sources.put(id, source);
            if (sources.size() > MAX_SOURCES) {
                sources.removeFirst();
            }
        }
        source.count++;
        source.lastMillis = nowMillis;
    }

    /** Returns the types that have most recently been sources. */
    public Collection<Source> types() {
        return types.values();
    }

    /** Returns the clients that have most recently been sources. */
    public Collection<Source> clients() {
        return clients.values();
    }

    /** Counts an entry that was taken for good, possibly by the commit of its first attempt. */
    public void finish(boolean isFirstAttempt) {
        finished++;
        if (isFirstAttempt) {
            addFirstAttempt(0);
        }
    }

    /** Counts a failed attempt. */
    public void fail(long id, boolean isFirstAttempt, long nowMillis) {
        failed++;
        if (isFirstAttempt) {
            firstAttempts = firstAttempts == null ? new long[SAMPLE_SIZE] : firstAttempts;
            firstFailureMillis = nowMillis;
            addFirstAttempt(id);
        }
    }

    private void addFirstAttempt(long failedId) {
        if (firstAttempts != null) {
            firstAttempts[(int) (firstAttemptCount % SAMPLE_SIZE)] = failedId;
        }
        firstAttemptCount++;
    }

    /** Returns the latest first attempts, newest first, unless none has failed since the given time. A success is 0. */
    public LongList firstAttempts(long sinceMillis) {
        var latest = new LongArrayList();
        if (firstAttempts != null && firstFailureMillis >= sinceMillis) {
            for (long i = firstAttemptCount - 1; i >= Math.max(0, firstAttemptCount - SAMPLE_SIZE); i--) {
                latest.add(firstAttempts[(int) (i % SAMPLE_SIZE)]);
            }
        }
        return latest;
    }

    /** Counts a death. */
    public void die() {
        died++;
    }

    /** Records how many handlers a consumer can run at once. */
    public void reportSlots(long session, int count) {
        slots.putAndMoveToLast(session, count);
        if (slots.size() > TypeStatistics.MAX_TAKERS) {
            slots.removeFirstInt();
        }
    }

    /** Returns what a consumer has last reported, or 0. */
    public int slotsOf(long session) {
        return slots.get(session);
    }

    public long finished() {
        return finished;
    }

    public long failed() {
        return failed;
    }

    public long died() {
        return died;
    }
}
