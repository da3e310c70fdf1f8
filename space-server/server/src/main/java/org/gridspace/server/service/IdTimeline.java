package org.gridspace.server.service;

import java.util.Arrays;
import java.util.function.ToLongFunction;
import org.gridspace.server.engine.IdCounters;

/**
 * Estimates when an ID, such as an entry's, was issued, without storing a timestamp per entry. The latest issued IDs
 * are sampled once a second. When there are {@link #MAX_SAMPLES} samples, older ones are thinned out, so the precision
 * is a few seconds after an hour and two minutes after a day. Confined to the service's thread.
 */
final class IdTimeline {
    private static final int MAX_SAMPLES = 1 << 15;
    private static final long SAMPLE_INTERVAL_MILLIS = 1000;
    private static final long PRECISION = 1000;

    private long[] millis = new long[64];
    private IdCounters[] marks = new IdCounters[64];
    private int count;
    private long since;

    /** Restarts the timeline. The issue times of the IDs up to the given ones are unknown. */
    void begin(long nowMillis, IdCounters now) {
        count = 0;
        since = nowMillis;
        add(nowMillis, now);
    }

    /** Returns whether the next sample is due. */
    boolean isDue(long nowMillis) {
        return count == 0 || nowMillis - millis[count - 1] >= SAMPLE_INTERVAL_MILLIS;
    }

    /** Records the latest issued IDs. */
    void sample(long nowMillis, IdCounters now) {
        if (count == 0 || !now.equals(marks[count - 1])) {
            add(nowMillis, now);
        } else {
            millis[count - 1] = nowMillis; // no ID was issued since the last sample
        }
    }

    /** Returns the time of the first sample. */
    long sinceMillis() {
        return since;
    }

    /** Returns the earliest time at which an ID may have been issued, or 0 if it was issued before the first sample. */
    long issuedAtMillis(long number, ToLongFunction<IdCounters> kind) {
        if (count == 0 || number <= kind.applyAsLong(marks[0])) {
            return 0;
        }
        int low = 1;
        int high = count;
        while (low < high) {
            int middle = low + high >>> 1;
            if (kind.applyAsLong(marks[middle]) < number) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return millis[low - 1];
    }

    private void add(long nowMillis, IdCounters now) {
        if (count == MAX_SAMPLES) {
            downsample();
        }
        if (count == millis.length) {
            millis = Arrays.copyOf(millis, count * 2);
            marks = Arrays.copyOf(marks, count * 2);
        }
        millis[count] = nowMillis;
        marks[count++] = now;
    }

    /**
     * Removes the samples that are not needed to date an ID to within a thousandth of its age. The first sample is
     * kept, because it marks where the known history starts.
     */
    private void downsample() {
        long now = millis[count - 1];
        int kept = 1;
        for (int i = 1; i < count; i++) {
            boolean needed = i == count - 1 || millis[i + 1] - millis[kept - 1] > (now - millis[i]) / PRECISION;
            if (needed) {
                millis[kept] = millis[i];
                marks[kept++] = marks[i];
            }
        }
        count = kept;
    }
}
