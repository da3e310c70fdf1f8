package org.gridspace.server.service;

import java.util.Arrays;
import java.util.function.ToLongFunction;
import org.gridspace.server.engine.Marks;

/**
 * When numbers were given. Notes once a second which ones were given last, so that for any of them the second is known, though nothing is kept for the entry itself. When
 * there are {@value #MOST} notes, old ones go: what was an hour ago is known to some seconds, what was a day ago to two minutes. Confined to the service's thread.
 */
final class Moments {
    private static final int MOST = 1 << 15;
    private static final long EVERY_MILLIS = 1000;
    private static final long PRECISION = 1000;

    private long[] millis = new long[64];
    private Marks[] marks = new Marks[64];
    private int count;
    private long since;

    /** These had been given before anything could be noted. */
    void begin(long nowMillis, Marks now) {
        count = 0;
        since = nowMillis;
        add(nowMillis, now);
    }

    /** Whether it's time for another note. */
    boolean isDue(long nowMillis) {
        return count == 0 || nowMillis - millis[count - 1] >= EVERY_MILLIS;
    }

    /** Notes what has been given up to now. */
    void note(long nowMillis, Marks now) {
        if (count == 0 || !now.equals(marks[count - 1])) {
            add(nowMillis, now);
        } else {
            millis[count - 1] = nowMillis; // nothing was given meanwhile
        }
    }

    /** Since when notes are taken. */
    long sinceMillis() {
        return since;
    }

    /** When a number was given, at the earliest; 0 if that was before the first note. */
    long when(long number, ToLongFunction<Marks> kind) {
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

    private void add(long nowMillis, Marks now) {
        if (count == MOST) {
            thin();
        }
        if (count == millis.length) {
            millis = Arrays.copyOf(millis, count * 2);
            marks = Arrays.copyOf(marks, count * 2);
        }
        millis[count] = nowMillis;
        marks[count++] = now;
    }

    /** Leaves out what isn't needed to know a number's moment to a thousandth of its age. The first stays, as what was before it isn't known. */
    private void thin() {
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
