package org.gridspace.worker.idle;

import java.time.Duration;

/**
 * The conditions under which a worker runs tasks. Immutable.
 *
 * @param isIdleOnly whether tasks run only while the machine is otherwise unused
 * @param after how long the machine must have been unused
 * @param load the machine counts as in use if other programs keep more than this number of cores busy
 * @param onBattery whether tasks also run while the machine is on battery
 * @param hours the time of day during which tasks run
 */
public record RunConditions(boolean isIdleOnly, Duration after, double load, boolean onBattery, DailyTimeWindow hours) {
    /** Conditions that always allow tasks to run. */
    public static final RunConditions ALWAYS = new RunConditions(false, Duration.ZERO, 1, true, DailyTimeWindow.ALL);

    /** Validates the load. */
    public RunConditions {
        if (!(load > 0)) {
            throw new IllegalArgumentException(
                    "the CPU load at which the machine counts as in use (--idle-load) must be more than 0 cores, not "
                            + load);
        }
    }

    /** Returns whether the conditions always allow tasks to run, so that no monitoring is needed. */
    public boolean isAlways() {
        return !isIdleOnly && onBattery && hours.from().equals(hours.until());
    }
}
