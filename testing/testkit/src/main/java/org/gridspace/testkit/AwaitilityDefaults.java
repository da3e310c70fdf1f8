package org.gridspace.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Sets the defaults of Awaitility's {@code await()} for all tests. The timeout is long because the machine may be busy,
 * and the poll interval is short because the machine is usually not busy.
 */
public final class AwaitilityDefaults implements TestExecutionListener {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Called by JUnit, which loads this listener as a service. */
    public AwaitilityDefaults() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        Awaitility.setDefaultTimeout(TIMEOUT);
        Awaitility.setDefaultPollInterval(POLL_INTERVAL);
        Awaitility.setDefaultPollDelay(Duration.ZERO);
    }
}
