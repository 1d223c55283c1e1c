package org.ftqueue.shell.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SuggestionsTest {
    private static final Suggestions LOCAL = new Suggestions(List.of("--dir", "/a $b", "--certificate", "c.pem"));
    private static final Suggestions REMOTE = new Suggestions(List.of("--connect", "h:1"));

    @Test
    void everyCommandForAClusterNamesTheCluster() {
        assertThat(REMOTE.completed("'ftq cluster upgrade' raises it; then: ftq access grant ann admin"))
                .isEqualTo(
                        "'ftq cluster upgrade --connect h:1' raises it; then: ftq access grant --connect h:1 ann admin");
        assertThat(LOCAL.completed("'ftq queue create -- -x'"))
                .isEqualTo("'ftq queue create --dir '/a $b' --certificate c.pem -- -x'");
    }

    @Test
    void aCommandForLocalProcessesGetsOnlyTheDirectory() {
        assertThat(LOCAL.completed("'ftq local restart n1'")).isEqualTo("'ftq local restart --dir '/a $b' n1'");
        assertThat(LOCAL.completed("'ftq causal link 1 3 cut'")).isEqualTo("'ftq causal link --dir '/a $b' 1 3 cut'");
        assertThat(REMOTE.completed("'ftq local restart n1'")).isEqualTo("'ftq local restart n1'");
    }

    @Test
    void otherCommandsStay() {
        String message =
                "'ftq local start --dir d', 'ftq config example', 'ftq help queue pop', 'ftq cluster step-down --dir d'";
        assertThat(LOCAL.completed(message)).isEqualTo(message);
    }
}
