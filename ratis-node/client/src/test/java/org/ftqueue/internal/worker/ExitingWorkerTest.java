package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.ScriptedQueue;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A thread in {@code System.exit} waits for the shutdown hook of {@link Worker#run}, which must not wait for that thread. */
class ExitingWorkerTest {
    @Test
    void aListenerCanExitTheJvm(@TempDir Path directory) throws Exception {
        assertExits(directory, "take > NO_SUCH_QUEUE", "listener has not returned");
    }

    /** The grace period of an hour is not waited for, and the item gets a backoff and a failure for the next worker to see. */
    @Test
    void aHandlerThatExitsTheJvmIsAFaultWithABackoff(@TempDir Path directory) throws Exception {
        assertExits(directory, "take > item 1+0, uncounted 1..2", "the handler called System.exit");
    }

    private static void assertExits(Path directory, String exchange, String told) throws Exception {
        Path output = directory.resolve("output.txt");
        try (ScriptedQueue queue = new ScriptedQueue(exchange)) {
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
                assertThat(output).content().contains(told);
                assertThat(queue.exchange()).isEqualTo(exchange);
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
                    .work(WorkOptions.of("jobs"), new Program()::exit, new Program())
                    .run(Duration.ofHours(1));
        }

        @Override
        public void workerFailed(RuntimeException why) {
            exit(why);
        }

        private void exit(Object cause) {
            while (main.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            System.exit(3);
        }
    }
}
