package org.gridspace.admin.timeline;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** Keeps the most recently used timelines, up to a total size. Thread-safe. */
final class TimelineCache {
    /** Identifies a job. The space is part of the key, because anybody can reuse a job's ID in another space. */
    record Key(UUID space, UUID job) {}

    private static final class Cached {
        private final TimelineReader reader;
        private long bytes; // guarded by the cache

        Cached(int maxBars) {
            reader = new TimelineReader(new JobTimeline(maxBars));
        }
    }

    private final int maxBars;
    private final long maxBytes;
    private final Map<Key, Cached> jobs = new LinkedHashMap<>(16, 0.75f, true); // guarded by this

    /**
     * Creates an empty cache.
     *
     * @param maxBars the limit for each job's bars
     * @param maxBytes the limit for the estimated size of all jobs
     */
    TimelineCache(int maxBars, long maxBytes) {
        this.maxBars = maxBars;
        this.maxBytes = maxBytes;
    }

    /** Applies a function to a job's reader. Calls for the same job run one at a time; others do not wait for them. */
    <T> T with(Key key, Function<TimelineReader, T> function) {
        Cached cached = cached(key);
        synchronized (cached.reader) {
            try {
                return function.apply(cached.reader);
            } finally {
                resize(cached, cached.reader.timeline().bytes());
            }
        }
    }

    private synchronized Cached cached(Key key) {
        return jobs.computeIfAbsent(key, absent -> new Cached(maxBars));
    }

    private synchronized void resize(Cached cached, long bytes) {
        cached.bytes = bytes;
        long total = bytes();
        for (Iterator<Cached> eldest = jobs.values().iterator(); total > maxBytes && jobs.size() > 1; ) {
            total -= eldest.next().bytes;
            eldest.remove();
        }
    }

    /** Returns the estimated size of all jobs. */
    synchronized long bytes() {
        return jobs.values().stream().mapToLong(cached -> cached.bytes).sum();
    }
}
