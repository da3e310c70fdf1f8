package org.gridspace.worker.sandbox;

import java.time.Duration;

/**
 * When blank children are looked at, and go. Immutable.
 *
 * @param check how often they are asked whether they still answer
 * @param surplus after what time without use more than one of them go
 * @param oldest after what time without use each one goes, and a new one is started
 */
record SpareTimes(Duration check, Duration surplus, Duration oldest) {
    static final SpareTimes STANDARD =
            new SpareTimes(Duration.ofSeconds(30), Duration.ofMinutes(1), Duration.ofMinutes(30));
}
