package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A thread in {@code System.exit} waits for the shutdown hook of {@link Worker#run}, which must not wait for that thread. */
class ExitingWorkerTest {
    @Test
    void aListenerCanExitTheJvm(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output.txt");
        try (ScriptedQueue queue = new ScriptedQueue(Level.NEWEST, "take > NO_SUCH_QUEUE")) {
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            Process program = new ProcessBuilder(
                            java,
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Program.class.getName(),
                            queue.address().toString())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(program.waitFor(2, TimeUnit.MINUTES)).isTrue();
                assertThat(output).content().contains("listener has not returned");
                assertThat(program.exitValue()).isEqualTo(3);
            } finally {
                program.destroyForcibly();
            }
        }
    }

    static final class Program implements WorkListener {
        private final Thread main = Thread.currentThread();

        public static void main(String[] args) {
            FtqClient.connect(ClientOptions.of(NodeAddress.parseList(args[0])))
                    .work(WorkOptions.of("jobs"), item -> {}, new Program())
                    .run(Duration.ofHours(1));
        }

        @Override
        public void workerFailed(RuntimeException why) {
            while (main.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            System.exit(3);
        }
    }
}
