package org.ftqueue.shell.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.shell.local.IsolatedPrograms;
import org.ftqueue.shell.local.LocalDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramsTest implements ProgramListener, Programs.Faults {
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @Test
    void aFailedProgramIsRestartedOnRequestAndTheListenersHearAllInOrder(@TempDir Path directory) throws Exception {
        Programs programs = new Programs(new TestEnvironment(directory).build(), this);
        programs.listen(this);
        programs.restartFailed(true);
        Launch launch = new Launch(
                List.of(
                        "sh",
                        "-c",
                        "[ -e failed ] || { touch failed; echo first; exit 3; }; echo second; exec sleep 300"),
                directory,
                Map.of("PATH", System.getenv("PATH")),
                Optional.empty());
        try {
            programs.start("worker", launch, new IsolatedPrograms(LocalDirectory.at(directory)));
            hear("started", "first", "3 FAILED_AND_RESTARTS", "started", "second");
            programs.kill("worker");
            hear("app kill worker", "137 COMMAND");
            assertThat(programs.failures()).isEmpty();
        } finally {
            programs.end();
        }
    }

    @Test
    void aRunWaitsForASlowConsumerOfItsOutput(@TempDir Path directory) throws Exception {
        Programs programs = new Programs(new TestEnvironment(directory).build(), this);
        Launch launch =
                new Launch(List.of("seq", "5000"), directory, Map.of("PATH", System.getenv("PATH")), Optional.empty());
        ByteArrayOutputStream out = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                if (size() == 0) {
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
                }
                super.write(bytes, offset, length);
            }
        };
        try {
            assertThat(programs.run(launch, Duration.ofMinutes(1), out, OutputStream.nullOutputStream()))
                    .hasValue(0);
            assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("\n5000\n");
        } finally {
            programs.end();
        }
    }

    private void hear(String... events) throws InterruptedException {
        for (String event : events) {
            assertThat(heard.poll(60, TimeUnit.SECONDS)).isEqualTo(event);
        }
    }

    @Override
    public void started(String name, long pid) {
        heard.add("started");
    }

    @Override
    public void printed(String name, String line) {
        heard.add(line);
    }

    @Override
    public void exited(String name, int code, Cause cause) {
        heard.add(code + " " + cause);
    }

    @Override
    public void before(Programs.Effect effect, String name, String text) {
        heard.add(text);
    }

    @Override
    public void repaired(Programs.Effect effect, String name) {}
}
