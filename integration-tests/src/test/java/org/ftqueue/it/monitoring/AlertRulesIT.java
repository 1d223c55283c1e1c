package org.ftqueue.it.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each shipped alert fires when its test says so, and is quiet otherwise. */
class AlertRulesIT {
    @Test
    void promtoolPassesTheTestsOfTheRules(@TempDir Path home) {
        FtqCommand.Ended ended = FtqCommand.in(UserEnvironment.at(home))
                .with("RULES", System.getProperty("ftq.repository") + "/conf/prometheus")
                .shell("promtool test rules \"$RULES/alerts-test.yml\" 2>&1");
        assertThat(ended.code()).as(ended.out()).isZero();
    }
}
