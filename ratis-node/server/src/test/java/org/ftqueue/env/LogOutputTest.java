package org.ftqueue.env;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
class LogOutputTest {
    private final Semaphore reads = new Semaphore(0);
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final LogOutput output = new LogOutput(new ByteArrayOutputStream() {
        @Override
        public void write(byte[] event) throws IOException {
            reads.acquireUninterruptibly();
            String line = new String(event, StandardCharsets.UTF_8).strip();
            if (line.equals("fails")) {
                throw new IOException("No space left on device");
            }
            lines.add(line);
        }
    });

    private void log(String line) throws IOException {
        output.write(line.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void withoutAReaderLinesWaitUpToALimitAndTheRestIsCounted() throws IOException {
        for (int i = 0; i < 1_000; i++) {
            log(i + " ".repeat(LogOutput.MAX_WAITING_BYTES / 4 - 100));
        }
        log("short");
        assertThat(output.dropped()).isEqualTo(996);

        reads.release(100);
        Awaitility.await().until(() -> lines.size() == 6);
        log("again");

        Awaitility.await()
                .untilAsserted(() -> assertThat(lines)
                        .containsExactly(
                                "0",
                                "1",
                                "2",
                                "3",
                                "WARN 996 log lines were dropped, because standard output did not take them",
                                "short",
                                "again"));
    }

    @Test
    void aFailedWriteIsReportedOnceWritingWorks() throws IOException {
        reads.release(100);
        log("fails");
        Awaitility.await().until(() -> output.dropped() == 1);
        log("works");

        Awaitility.await().until(() -> lines.size() == 2);
        assertThat(lines.get(1)).startsWith("WARN 1 log lines were dropped");
    }
}
