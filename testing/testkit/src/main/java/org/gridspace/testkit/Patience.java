package org.gridspace.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/** How {@code await()} waits when a test says no more: for long, as the machine may be busy, and looking often, as it mostly isn't. */
public final class Patience implements TestExecutionListener {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** JUnit finds it by its name. */
    public Patience() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        Awaitility.setDefaultTimeout(LIMIT);
        Awaitility.setDefaultPollInterval(PAUSE);
        Awaitility.setDefaultPollDelay(Duration.ZERO);
    }
}
