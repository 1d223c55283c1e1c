package org.ftqueue.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What every test JVM of the build gets. */
class HarnessTest {
    @Test
    void noSettingOfTheMachineIsInherited() {
        assertThat(Locale.getDefault().getLanguage()).isEqualTo("en");
        assertThat(Charset.defaultCharset()).isEqualTo(StandardCharsets.UTF_8);
        assertThat(Path.of("größe")).hasToString("größe");
        assertThat(TimeZone.getDefault().getRawOffset()).isZero();
        assertThat(System.getenv("FTQ_CONNECT")).isNull();
        assertThat(System.getenv("FTQ_CONTEXT")).isNull();
    }

    @Test
    void aWaitHasTheCommonTimeout() {
        AtomicLong limit = new AtomicLong();
        await().conditionEvaluationListener(poll -> limit.set(poll.getElapsedTimeInMS() + poll.getRemainingTimeInMS()))
                .until(() -> true);
        assertThat(limit).hasValue(Waits.MILLIS);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aStartedJvmIsCountedOnceWithItsCpuTime() throws IOException {
        ProcessMeter meter = new ProcessMeter();
        ProcessMeter.Reading before = meter.read();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process child = new ProcessBuilder(java, "-cp", "target/test-classes", Busy.class.getName()).start();
        try {
            await().until(() -> meter.read().childMillis() > before.childMillis() + 100);
        } finally {
            child.destroyForcibly().onExit().join();
        }
        assertThat(meter.read().jvms()).isEqualTo(before.jvms() + 1);
    }

    /** Uses CPU time while its parent lives. */
    static final class Busy {
        public static void main(String[] arguments) {
            ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
            while (parent.isAlive()) {
                Thread.onSpinWait();
            }
        }
    }
}
