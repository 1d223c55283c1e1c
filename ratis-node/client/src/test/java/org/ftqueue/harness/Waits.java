package org.ftqueue.harness;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * How long a test waits for something that must happen. Only a failing test waits that long, so the limits suit an overloaded machine.
 * JUnit loads this as a service, which makes {@link #TIMEOUT} the default of Awaitility.
 */
public final class Waits implements TestExecutionListener {
    public static final int SECONDS = 60;
    public static final int MILLIS = 1_000 * SECONDS;
    public static final Duration TIMEOUT = Duration.ofSeconds(SECONDS);

    /** For the {@code @Timeout} of a whole test, which may wait several times. */
    public static final int TEST_SECONDS = 5 * SECONDS;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        Awaitility.setDefaultTimeout(TIMEOUT);
    }
}
