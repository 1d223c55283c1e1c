package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.ftqueue.shell.environment.Terminal;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code echo} stands in for any output, and {@code queue size} without a cluster exits with code 7. */
class ExpectTest {
    private static final String JSON =
            "'{\"ok\":true,\"none\":null,\"empty\":[],\"nodes\":[{\"id\":\"n1\",\"at\":{\"port\":1}},{\"id\":\"n2\"}]}'";

    private final TestEnvironment world;

    ExpectTest(@TempDir Path directory) {
        world = new TestEnvironment(directory);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect -- echo anything",
                "expect 'a b' -- echo a b",
                "expect \"a\\nb\" -- echo \"a\\nb\"",
                "expect '' -- sleep 1ms",
                "expect -1 -- echo -1",
                "expect 'a -- $x' -- echo a -- $x",
                "expect --match '^b$' -- echo \"a\\nb\\nc\"",
                "expect --code 4,7 -- queue size jobs",
                "expect --code 1 -- expect a -- echo b",
                "expect --at-least 10 -- echo 10",
                "expect --at-least -1 --at-most 0.5 -- echo ' 0.50'",
                "expect --at-most 1 --field n -- echo '{\"n\":1}'",
                "expect --code 1 -- expect --at-least 10 -- echo 9",
                "expect --code 1 -- expect --at-most 9 -- echo 10",
                "expect --code 1 -- expect --at-most 9 -- echo none",
                "expect --code 1 -- expect --at-most 9 -- sleep 1ms",
                "expect --within 1s a -- echo a"
            })
    void passesInSilence(String line) {
        assertThat(world.run("-e", line)).as(world.err()).isZero();
        assertThat(world.out() + world.err()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true     | ok",
                "null     | none",
                "\"\"     | empty",
                "n2       | nodes[1].id",
                "n2       | nodes.1.id",
                "1        | .nodes[0].at.port",
                "\"n1\\nn2\" | nodes.id"
            })
    void comparesAField(String value, String field) {
        assertThat(world.run("-e", "expect " + value + " --field " + field + " -- echo " + JSON))
                .as(world.err())
                .isZero();
        assertThat(world.run("-e", "expect other --field " + field + " -- echo " + JSON))
                .isEqualTo(1);
    }

    @Test
    void aDifferenceShowsTheLineAndBothResults() {
        assertThat(world.input("echo first\nexpect \"a\\nb\" -- echo \"a\\nb \"\necho never\n")
                        .run())
                .isEqualTo(1);

        assertThat(world.out()).isEqualTo("first\n");
        assertThat(world.err().lines())
                .startsWith(
                        "ftq: standard input, line 2: wrong output: echo $'a\\x0ab '",
                        "  expected: \"a\\nb\"",
                        "  actual:   \"a\\nb \"",
                        "  line 2 is \"b \", and should be \"b\"");
    }

    @Test
    void aWrongCodeShowsTheErrorOfTheCommand() {
        assertThat(world.run("expect", "--within", "1ms", "3", "--", "queue", "size", "jobs"))
                .isEqualTo(1);
        assertThat(world.err())
                .startsWith("ftq: wrong exit code, also after 1ms: queue size jobs\n")
                .contains("expected: 0 (success)\n", "actual:   7 (", "stderr:   no cluster is chosen");
    }

    @Test
    void aNumberOutOfRangeShowsTheRange() {
        assertThat(world.run("-e", "expect --at-least 1 --at-most 2 -- echo 3")).isEqualTo(1);
        assertThat(world.err()).contains("expected: a number that is at least 1 and at most 2\n", "actual:   \"3\"");
        assertThat(world.run("-e", "expect --at-least 2 --at-most 1 -- echo 3")).isEqualTo(2);
    }

    @Test
    void aMissingFieldListsTheOthers() {
        assertThat(world.run("-e", "expect x --field node -- echo " + JSON)).isEqualTo(1);
        assertThat(world.err()).contains("no such field; there are ok, none, empty, nodes.id, nodes.at.port");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "expect --code 1 -- queue psuh jobs a      | has no command 'psuh'",
                "expect --code 2 -- queue psuh jobs a      | --code 2 cannot be expected",
                "expect --code 70 -- version               | --code 70 cannot be expected",
                "expect --code 8 -- version                | use 0, 1, 3, 4, 5, 6, 7, 74",
                "expect 3 queue size jobs                  | needs --",
                "expect 3 --                               | needs --",
                "expect a b -- echo a b                    | put it in quotes",
                "expect --field ok -- version              | needs a TEXT, --match",
                "expect a --field ok -- echo text          | --field needs JSON",
                "expect --within 1s -- queue pop jobs      | only commands that change nothing",
                "expect --within 1s -- source other.ftq    | only commands that change nothing"
            })
    void aMistakeIsNoDifference(String line, String message) {
        assertThat(world.run("-e", line)).isEqualTo(2);
        assertThat(world.err()).contains(message).hasLineCount(1);
    }

    @Test
    void aPasswordStaysOutOfTheMessage() {
        assertThat(world.run("expect", "--", "2|Ann|hunter2")).isEqualTo(1);
        assertThat(world.err()).contains("2|Ann|(password)").doesNotContain("hunter2");
    }

    @Test
    void onATerminalItComparesThePlainOutputAndSaysOk() {
        world.terminal(new Terminal(false, true, true));
        assertThat(world.run("expect", "", "--", "use")).as(world.err()).isZero();
        assertThat(world.out()).isEqualTo("ok\n");
    }
}
