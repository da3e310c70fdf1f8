package org.gridspace.client.consumer;

import java.util.concurrent.TimeUnit;
import org.gridspace.common.Backoff;

/** The time limits of a consumer. */
public final class ConsumerTimes {
    /** The interval in which a consumer that has claims looks for changes that do not wake it. */
    public static final long TICK_NANOS = millis(100);

    /** The time in which a thread should end if it has no entry, or if its handler has been interrupted. */
    public static final long END_NANOS = seconds(1);

    /** The pauses between requests for claims that fail. */
    public static final Backoff OUTAGE_PAUSE_NANOS = new Backoff(millis(50), seconds(1));

    /** The time for which a consumer waits for the space's report on other consumers, and uses it after stepping aside. */
    public static final long ANSWER_NANOS = seconds(1);

    /** The interval in which a consumer that claims ahead tells the space its slots. */
    static final long SLOTS_REPORT_NANOS = seconds(5);

    /** The interval in which a consumer whose workers are missing or busy offers its entries to other consumers. */
    static final long NO_WORKER_NANOS = seconds(10);

    // Claiming ahead

    /** The most by which one reply counts as slower than the usual round trip, so that a failover does not widen the window. */
    static final long MAX_TRIP_EXCESS_NANOS = millis(250);

    /** The time for which an entry that is claimed ahead may wait beyond what is expected. */
    static final long TOLERANCE_NANOS = millis(200);

    /** The pauses between requests that find nothing, as when the queue is short, has a rate limit, or starts with a retry. */
    static final Backoff EMPTY_PAUSE_NANOS = new Backoff(millis(1) / 4, millis(100));

    // Refused results

    /** The pauses between the tries to commit results. Each lasts until the next tick. */
    static final Backoff REFUSAL_PAUSE_NANOS = new Backoff(millis(10), seconds(1));

    /** The time for which results are kept while the space refuses them. They may never fit. */
    static final long REFUSAL_NANOS = seconds(60);

    /** The same time for a consumer that is stopping. */
    static final long LAST_REFUSAL_NANOS = seconds(5);

    // Entries that run alone

    /** The timeout of a request for such an entry, which is long enough for another program to return it. */
    static final long SOLO_CLAIM_MILLIS = 1_000;

    /** The time for which the entry waits until the program's other handlers have finished. */
    static final long SOLO_WAIT_NANOS = seconds(30);

    /** The time for which it keeps other entries from being claimed. */
    static final long SOLO_BAR_NANOS = 2 * SOLO_WAIT_NANOS;

    /** The time for which it keeps the next such entry from running. */
    static final long SOLO_HUNG_NANOS = 10 * SOLO_BAR_NANOS;

    // Consumers that only fail

    /** The interval in which a consumer that has stepped aside tries an entry. */
    static final long PROBE_NANOS = seconds(10);

    /** The time for which entries may wait without a commit, while the other consumers hold no entry. */
    static final long OTHERS_IDLE_NANOS = seconds(2);

    /** The same time while the others hold entries, whose handlers may be slow. */
    static final long OTHERS_BUSY_NANOS = seconds(60);

    /** The delays of an entry that is left to other consumers. */
    static final Backoff RETURN_DELAY_MILLIS = new Backoff(250, 8_000);

    /** The time for which those returns are remembered. It exceeds all the delays of an entry, which thus reaches its limit. */
    static final long RETURNS_KEPT_NANOS = seconds(300);

    private ConsumerTimes() {}

    private static long millis(long count) {
        return TimeUnit.MILLISECONDS.toNanos(count);
    }

    private static long seconds(long count) {
        return TimeUnit.SECONDS.toNanos(count);
    }
}
