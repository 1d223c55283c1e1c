package org.ftqueue.shell.command.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** What stands behind {@code --wait} may be its duration or a label. */
class WaitOptionTest {
    private static ParseResult parsed(String line) {
        CommandLine tree = TestEnvironment.tree();
        return tree.parseArgs(line.split(" ")).subcommand().subcommand();
    }

    @ParameterizedTest
    @CsvSource({
        "queue pop jobs --wait 5s, PT5S, jobs",
        "queue pop --wait 5 jobs, PT5S, jobs",
        "queue take --wait=2m urgent jobs, PT2M, urgent jobs",
        "queue take --wait urgent jobs, PT87600H, urgent jobs",
        "queue take urgent jobs --wait, PT87600H, urgent jobs",
        "queue take jobs --wait --count 3, PT87600H, jobs"
    })
    void theDurationMayBeLeftOut(String line, Duration wait, String labels) {
        ParseResult pop = parsed(line);
        assertThat(pop.matchedOptionValue("--wait", Duration.ZERO)).isEqualTo(wait);
        assertThat(pop.matchedPositionalValue(0, List.<String>of())).containsExactly(labels.split(" "));
    }

    @Test
    void whatStandsBehindAnEqualsSignIsADuration() {
        assertThatThrownBy(() -> parsed("queue pop jobs --wait=soon")).hasMessageContaining("'soon' is not a duration");
    }
}
