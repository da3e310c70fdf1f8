package org.gridspace.client;

import java.util.function.LongSupplier;

/**
 * Decides which time of a schedule is due, and when the next one is, although clocks can be wrong or be set. The space releases a
 * schedule's entry after the right delay whatever the clocks show. So the stored time tells which clock to believe. Immutable.
 *
 * @param dueMillis the time that is due now
 * @param nextMillis the following time
 * @param delayMillis the delay until the following time
 */
record ScheduleTiming(long dueMillis, long nextMillis, long delayMillis) {
    /** A stored time that is further ahead than this came from a wrong clock. A smaller lead is made up slowly, so that no time repeats. */
    private static final long MAX_LEAD_MILLIS = 3 * 60 * 60_000;

    private static final long ON_TIME_MILLIS = 1_000;
    private static final long JUST_PASSED_MILLIS = 60_000;
    /** While the times are ahead of the clock, each interval is longer by at most one part in this number. */
    private static final long MAX_STRETCH = 10;

    /**
     * Returns the timing of a schedule whose entry the space has released.
     *
     * @param storedMillis the time in that entry
     * @param programMillis this program's time of day
     * @param spaceMillis asks for the space's time of day
     */
    static ScheduleTiming of(Schedule schedule, long storedMillis, long programMillis, LongSupplier spaceMillis) {
        long now = programMillis;
        if (Math.abs(now - storedMillis) > ON_TIME_MILLIS) {
            long other = spaceMillis.getAsLong();
            now = Math.abs(other - storedMillis) < Math.abs(now - storedMillis) ? other : now;
        }
        long known = storedMillis - now > MAX_LEAD_MILLIS
                ? Math.min(storedMillis, schedule.nextMillis(now - JUST_PASSED_MILLIS))
                : storedMillis;
        long due = schedule.latestMillis(known, now);
        long next = schedule.nextMillis(due);
        long interval = next - due;
        long delay = next - now - interval > interval / MAX_STRETCH ? interval + interval / MAX_STRETCH : next - now;
        return new ScheduleTiming(due, next, delay);
    }

    /** Returns the latest time that can be stored for a schedule, unless a wrong clock has produced it. */
    static long latestPlausibleMillis(Schedule schedule, long nowMillis) {
        return schedule.nextMillis(nowMillis + MAX_LEAD_MILLIS);
    }
}
