package org.gridspace.local.worker;

import java.time.Duration;
import org.gridspace.common.Backoff;

/**
 * Computes the delay before a process that has exited is restarted. The delay starts at 100 ms and doubles with each
 * process that exits early, up to 10 s. Confined to one thread.
 */
final class RestartBackoff {
    private static final Backoff DELAY_MILLIS = new Backoff(100, 10_000);

    private final long healthyMillis;
    private long previousMillis;

    /** Creates a backoff that resets to the initial delay whenever a process has run for at least {@code healthy}. */
    RestartBackoff(Duration healthy) {
        healthyMillis = healthy.toMillis();
    }

    /** Returns the restart delay, in milliseconds, for a process that exited after {@code livedMillis}. */
    long nextDelayMillis(long livedMillis) {
        previousMillis = DELAY_MILLIS.after(livedMillis >= healthyMillis ? 0 : previousMillis);
        return previousMillis;
    }
}
