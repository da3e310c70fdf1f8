package org.gridspace.vocabulary;

import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DurationParser;

/**
 * The timeouts of a process that users can configure, such as the session lease. The system property
 * {@code gridspace.timeout.NAME} sets one to a duration such as {@code 90s}, or to a bare number of milliseconds. The
 * setting applies to components that start afterwards.
 */
public enum Timeout {
    /** The time for which a space keeps the session of a silent client, and for which a client tries to reconnect. */
    SESSION_LEASE(30_000),
    /** The time for which a tracker lists a member that no longer renews its registration. */
    REGISTRATION_LEASE(30_000),
    /** The time for which a master waits for its space to return before its unfinished tasks fail. */
    SPACE_OUTAGE(900_000),
    /** The time for which an exiting program waits for the running handlers of its consumers. */
    CONSUMER_GRACE(25_000),
    /** The time for which a master waits before it warns that the grid has no workers. */
    WORKER_WAIT(10_000),
    /** The time for which a sandbox process may leave a ping unanswered before its worker stops it. */
    SANDBOX_SILENCE(25_000),
    /** The time for which a tracker may leave a call unanswered before the caller closes the connection. */
    TRACKER_SILENCE(10_000),
    /** The time for which a launched worker may be silent before it is replaced. The worker waits twice as long for its program. */
    LAUNCH_SILENCE(60_000),

    /** The time for which a node waits before it retries a service that could not start. */
    NODE_RETRY(30_000);

    /** The prefix of all these properties. */
    public static final String PREFIX = "gridspace.timeout.";

    private static final long MIN_MILLIS = 100;
    private static final long MAX_MILLIS = 999_999_999_999L;

    private final long defaultMillis;

    Timeout(long defaultMillis) {
        this.defaultMillis = defaultMillis;
    }

    /** Returns the name of the system property, such as {@code gridspace.timeout.session-lease}. */
    public String property() {
        return PREFIX + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns the current value in milliseconds.
     *
     * @throws IllegalArgumentException if the property is not a duration from 100 ms to about 31 years
     */
    public long millis() {
        String value;
        value = System.getProperty(property());
        if (value == null) {
            return defaultMillis;
        }
        long millis;
        try {
            millis = DurationParser.parse(value, ChronoUnit.MILLIS).toMillis();
        } catch (IllegalArgumentException e) {
            throw invalid(value);
        }
        if (millis < MIN_MILLIS || millis > MAX_MILLIS) {
            throw invalid(value);
        }
        return millis;
    }

    private IllegalArgumentException invalid(String value) {
        return new IllegalArgumentException(property() + " must be a duration such as 90s or a number of milliseconds,"
                + " from " + MIN_MILLIS + " ms to about 31 years, not \"" + value + "\"");
    }

    /** Returns the current value in nanoseconds. */
    public long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis());
    }
}
