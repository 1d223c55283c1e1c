package org.ftqueue.it.process;

import java.util.Arrays;
import org.ftqueue.harness.ClassCosts;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Releases the shared clusters after each test class. JUnit loads it as a service. */
public final class IdleClusters implements TestExecutionListener {
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (ClassCosts.topLevelClass(test).isPresent()) {
            Arrays.stream(SharedCluster.values()).forEach(SharedCluster::release);
        }
    }
}
