package org.ftqueue.outbox.once;

import org.ftqueue.outbox.Once;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Removes the databases that a test class has named for {@link Once}. The workers of later classes would relay them to their own clusters. */
public final class ForgottenDatabases implements TestExecutionListener {
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.getSource().orElse(null) instanceof ClassSource source
                && source.getJavaClass().getEnclosingClass() == null) {
            KnownDatabases.all().forEach(known -> known.source().ifPresent(Once::removeDatabase));
        }
    }
}
