package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReadmeCommandsTest {

    @Test
    void findsBlocksByTheirFence() {
        ReadmeCommands commands = ReadmeCommands.in("""
                Text
                ```sh
                shell/ftq local start
                mvn -B verify
                ```
                ```java
                not.a.command();
                ```
                ```sh
                # not run by the test: needs three machines
                ssh somewhere
                ```
                ```sh
                mvn verify   # everything
                ```
                """);

        assertThat(commands.blocks()).hasSize(3);
        assertThat(commands.blocks().get(0).line()).isEqualTo(3);
        assertThat(commands.blocks().get(0).script()).isEqualTo("shell/ftq local start\n");
        assertThat(commands.blocks().get(0).runsTheTests()).isTrue();
        assertThat(commands.blocks().get(1).isExcluded()).isTrue();
        assertThat(commands.blocks().get(2).runsTheTests()).isTrue();
        assertThat(commands.blocks().get(2).isEmpty()).isTrue();
    }

    @Test
    void typesAtThePromptSavesScriptsAndComparesOutput() {
        List<ReadmeCommands.Block> blocks = ReadmeCommands.in("""
                ```console
                $ ftq
                ftq> echo a
                a
                ftq> echo b
                b
                ```
                ```text
                only output
                ```
                ```text
                # one.ftq
                echo c
                ```
                """).blocks();

        assertThat(blocks)
                .map(ReadmeCommands.Block::script)
                .containsExactly(
                        "ftq -o table <<'END'\necho a\necho b\nEND\n",
                        "cat > one.ftq <<'END'\n# one.ftq\necho c\nEND\n");
        assertThat(blocks.get(0).isShownBy(List.of("a", "a warning", "b"))).isTrue();
        assertThat(blocks.get(0).isShownBy(List.of("b", "a"))).isFalse();
    }

    @Test
    void refusesABlockWithoutEnd() {
        assertThatThrownBy(() -> ReadmeCommands.in("```sh\nls\n"))
                .hasMessage("the block that begins in line 2 has no end");
    }
}
