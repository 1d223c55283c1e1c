package org.ftqueue.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The example of {@code docs/clients/testing.md}. */
@ExtendWith(FtqExtension.class)
class MailTest {
    @Test
    void aFailedJobIsRetried(InMemoryFtq ftq) {
        ftq.push("mail", "hello");
        ftq.client().work("mail", item -> {
            throw new IOException("busy");
        });
        assertEquals(1, ftq.runDueJobs());
        assertEquals(0, ftq.runDueJobs()); // the job waits for its backoff
        ftq.advance(Duration.ofSeconds(2));
        assertEquals(1, ftq.runDueJobs());
    }
}
