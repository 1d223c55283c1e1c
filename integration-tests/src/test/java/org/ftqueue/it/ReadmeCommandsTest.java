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
        assertThat(blocks.get(0).missingFrom(List.of("a", "a warning", "b"))).isEmpty();
        assertThat(blocks.get(0).missingFrom(List.of("b", "a"))).contains("b");
    }

    @Test
    void aShownErrorMustComeAndAnEllipsisStandsForAnyText() {
        ReadmeCommands.Block block = ReadmeCommands.in("""
                ```console
                $ mvn -q -DskipTests package
                $ ftq nonsense
                ftq: no command
                $ ftq
                ftq> queue pop jobs
                ftq: jobs is … empty
                ftq> local kill leader
                 id | pid
                ----+-----
                 n… |   …
                ```
                """).blocks().get(0);

        assertThat(block.script())
                .isEqualTo(
                        "set +e\nftq nonsense\nset -e\nftq -o table <<'END'\n-queue pop jobs\nlocal kill leader\nEND\n");
        assertThat(block.missingFrom(List.of(
                        "ftq: no command",
                        "ftq: standard input, line 1: jobs is still empty",
                        " id |   pid",
                        "----+-------",
                        " n2 | 12345")))
                .isEmpty();
        assertThat(block.missingFrom(List.of("ftq: no command", "ftq: jobs is full")))
                .contains("ftq: jobs is … empty");
    }

    @Test
    void refusesABlockWithoutEnd() {
        assertThatThrownBy(() -> ReadmeCommands.in("```sh\nls\n"))
                .hasMessage("the block that begins in line 2 has no end");
    }
}
