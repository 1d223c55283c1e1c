package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.ftqueue.testing.FtqExtension;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FtqExtension.class)
class RetryTest {
    @Test
    void aFailedJobRunsAgainAfterItsBackoff(InMemoryFtq ftq) {
        ftq.push("mail", "hello");
        ftq.client().work("mail", item -> {
            if (item.deliveries() == 1) {
                throw new IOException("the mail server is busy");
            }
        });
        ftq.runDueJobs();
        assertThat(ftq.texts("mail")).containsExactly("hello");

        ftq.advance(Duration.ofSeconds(2));
        ftq.runDueJobs();
        assertThat(ftq.items("mail")).isEmpty();
        assertThat(ftq.deadLetters("mail")).isEmpty();
    }
}
