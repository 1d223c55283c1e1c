package org.ftqueue.shell.command.labs.causal;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.ftqueue.shell.environment.Failure;
import org.junit.jupiter.api.Test;

class CausalDiagramTest {

    @Test
    void aRunThatDoesNotFitTheMemoryIsRefusedWithTheLimit() {
        assertThatCode(() -> CausalDiagram.requireMemory(60_000, 247L << 20)).doesNotThrowAnyException();
        assertThatThrownBy(() -> CausalDiagram.requireMemory(80_000, 247L << 20))
                .isInstanceOf(Failure.class)
                .hasMessage("the run has 80000 events, and a diagram of at most 63232 fits the 247 MiB of memory that a"
                        + " command has; FTQ_CLI_OPTS=-Xmx2g gives it more");
    }
}
