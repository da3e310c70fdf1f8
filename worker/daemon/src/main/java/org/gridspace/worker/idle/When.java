package org.gridspace.worker.idle;

import java.time.Duration;

/**
 * When a worker runs tasks. Immutable.
 *
 * @param isIdleOnly whether only while nobody else uses the machine
 * @param after for how long nobody must have
 * @param load from how many processors that other programs keep busy it counts as used
 * @param onBattery whether also while the machine runs on its battery
 * @param hours of the day
 */
public record When(boolean isIdleOnly, Duration after, double load, boolean onBattery, Hours hours) {
    /** Whatever else happens. */
    public static final When ALWAYS = new When(false, Duration.ZERO, 1, true, Hours.ALL);

    /** Checks. */
    public When {
        if (!(load > 0)) {
            throw new IllegalArgumentException("a load is more than 0 processors, not " + load);
        }
    }

    /** Whether there is nothing to look at. */
    public boolean isAlways() {
        return !isIdleOnly && onBattery && hours.from().equals(hours.until());
    }
}
