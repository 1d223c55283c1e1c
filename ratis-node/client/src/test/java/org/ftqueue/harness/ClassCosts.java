package org.ftqueue.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Writes what each test class has cost to {@code target/costs}, for {@code .ci/costs}: the milliseconds that it took, the CPU time of
 * this JVM, the CPU time of other processes, and the JVMs that it started. JUnit loads it as a service.
 */
public final class ClassCosts implements TestExecutionListener {
    /** Shorter than the life of any JVM that runs our code. */
    private static final int SAMPLE_MILLIS = 400;

    private static final ProcessMeter METER = new ProcessMeter();

    static {
        new Timer("class-costs", true)
                .schedule(
                        new TimerTask() {
                            @Override
                            public void run() {
                                METER.sample();
                            }
                        },
                        SAMPLE_MILLIS,
                        SAMPLE_MILLIS);
    }

    private long begunNanos;
    private ProcessMeter.Reading before;

    @Override
    public void executionStarted(TestIdentifier test) {
        if (topLevelClass(test).isPresent()) {
            begunNanos = System.nanoTime();
            before = METER.read();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        topLevelClass(test).ifPresent(this::write);
    }

    private void write(String name) {
        ProcessMeter.Reading after = METER.read();
        String line = (System.nanoTime() - begunNanos) / 1_000_000 + " " + (after.ownMillis() - before.ownMillis())
                + " " + Math.max(0, after.childMillis() - before.childMillis()) + " " + (after.jvms() - before.jvms())
                + " " + name + "\n";
        try {
            Files.writeString(
                    Files.createDirectories(Path.of("target", "costs")).resolve(name), line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the name of the class that this is, unless it is a method, a nested class or an engine. */
    public static Optional<String> topLevelClass(TestIdentifier test) {
        boolean belowEngine = test.getUniqueIdObject().getSegments().size() == 2;
        return belowEngine && test.getSource().orElse(null) instanceof ClassSource source
                ? Optional.of(source.getClassName())
                : Optional.empty();
    }
}
