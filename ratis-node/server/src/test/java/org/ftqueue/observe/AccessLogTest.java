package org.ftqueue.observe;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AccessLogTest {
    private final List<Runnable> scheduled = new ArrayList<>();
    private final AccessLog log = new AccessLog((millis, task) -> scheduled.add(task));
    private final ListAppender<ILoggingEvent> written = new ListAppender<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("org.ftqueue.access");

    @BeforeEach
    void listen() {
        written.start();
        logger.addAppender(written);
    }

    @AfterEach
    void end() {
        logger.detachAppender(written);
    }

    private List<String> lines() {
        return written.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void whoAsksWithoutEndFillsNoDisk() {
        for (int i = 0; i < 1_000; i++) {
            log.refused("pop", "h:1", "'ben' needs the right 'take' on queue 'jobs'");
        }
        assertThat(lines())
                .hasSize(AccessLog.MOST_LINES)
                .containsOnly("access refused: pop from h:1: 'ben' needs the right 'take' on queue 'jobs'");
        assertThat(scheduled).hasSize(1);
        scheduled.remove(0).run();
        assertThat(lines()).last().isEqualTo("access refused: 980 more times within 10 s");
        log.refused("pop", "h:1", "again");
        assertThat(lines()).last().isEqualTo("access refused: pop from h:1: again");
        scheduled.remove(0).run();
        assertThat(lines()).hasSize(AccessLog.MOST_LINES + 2);
    }

    @Test
    void whatUsersWroteIsTextInOneLine() {
        log.changed("'a\nb'", "h:1", "grant read on '\u202e\u001b[2J' to 'x'");
        assertThat(lines())
                .containsExactly("changed by 'a\\u000ab' from h:1: grant read on '\\u202e\\u001b[2J' to 'x'");
    }
}
