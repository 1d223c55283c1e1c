package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts through the real tree of commands, without a cluster. */
class ScriptsTest {
    private final Path directory;
    private final TestEnvironment world;

    ScriptsTest(@TempDir Path directory) {
        this.directory = directory;
        this.world = new TestEnvironment(directory);
    }

    @Test
    void aFailureNamesItsLineAndTheScriptCanGoOnFromThere() throws IOException {
        assertThat(world.run("-f", script("a", "echo 'one", "two'", "ehco three", "echo --- four")))
                .isEqualTo(2);
        assertThat(errors())
                .containsExactly(
                        "ftq: a, line 3: 'ftq' has no command 'ehco'; did you mean 'echo'?",
                        "ftq: a, line 3: the script stopped in this command; --from-line 3 repeats the whole line, and --from-line 4 continues after it");

        String corrected = script("a", "echo 'one", "two'", "echo \\", " three", "echo --- four");
        assertThat(world.run("-f", corrected, "--from-line", "2")).isEqualTo(2);
        assertThat(world.run("-f", corrected, "--from-line", "7")).isEqualTo(2);
        assertThat(world.run("-f", corrected, "--from-line", "3")).isZero();
        assertThat(world.out()).isEqualTo("one\ntwo\nthree\n--- four\n");
    }

    @Test
    void aFailureInAnIncludedScriptNamesBothPlaces() throws IOException {
        String inner = script("inner", "sleep 1ms; queue size jobs");
        assertThat(world.run("-f", script("outer", "# first", "source " + inner, "echo never")))
                .isEqualTo(7);
        assertThat(errors().get(0)).startsWith("ftq: inner, line 1, command 2: no cluster is chosen");
        assertThat(errors()).last().asString().startsWith("ftq: outer, line 2: ");
        assertThat(world.out()).isEmpty();
    }

    @Test
    void aScriptCannotIncludeItself() throws IOException {
        assertThat(world.run("-f", script("a", "echo once", "source " + directory.resolve("a"))))
                .isEqualTo(2);
        assertThat(world.out()).isEqualTo("once\n");
        assertThat(world.err()).contains("cannot include itself");
    }

    @Test
    void aCheckReportsEveryMistakeAndRunsNothing() throws IOException {
        String inner = script("inner", "echo no", "sleep soon");
        String outer =
                script("a", "queue size jobs", "queue psuh", "source " + inner, "queue push q x --dely 1", "5|Ben");
        assertThat(world.run("--check", "-f", outer)).isEqualTo(2);
        assertThat(errors())
                .map(line -> line.split(": ", 3)[1])
                .containsExactly("a, line 2", "inner, line 2", "a, line 3", "a, line 4", "a, line 5");
        assertThat(world.run("--check", "echo", "no")).isEqualTo(2);
        assertThat(world.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"walkthrough", "chat"})
    void theShippedScriptsPassTheCheck(String name) {
        assertThat(world.run("--check", "-f", "../conf/scripts/" + name + ".ftq"))
                .isZero();
        assertThat(world.err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-queue psuh jobs a",
                "-queue push jobs a --olny n1",
                "-queue push jobs a --only",
                "-local kill folower",
                "expect --code 1 -- queue psuh jobs a",
                "-expect -- expect --code 2 -- queue size jobs",
                "expect --within 1s -- queue pop jobs",
                "expect --match ( -- queue size jobs",
                "watch 1s queue sise jobs"
            })
    void aCheckFindsMistakesBehindOtherWords(String line) throws IOException {
        assertThat(world.run("--check", "-f", script("a", "expect 3 -- queue size jobs", line)))
                .isEqualTo(2);
        assertThat(errors()).singleElement().asString().startsWith("ftq: a, line 2: ");
    }

    @Test
    void aDashStillIgnoresEveryFailureOfARunAndAMissingFileInACheck() throws IOException {
        assertThat(world.run("-f", script("a", "-queue psuh", "echo on"))).isZero();
        assertThat(world.run("--check", "-f", script("a", "-source missing", "watch status")))
                .isZero();
        assertThat(world.out()).isEqualTo("on\n");
    }

    /** The commands after it would go to the user's own cluster. */
    @Test
    void noCommandRunsWithoutTheTemporaryClusterThatComesBeforeIt() throws IOException {
        String mistyped = script("a", "-local start --temporary --nodez 3", "echo elsewhere");
        assertThat(world.run("--keep-going", "-f", mistyped)).isEqualTo(2);
        String skipped = script("b", "sequencer local start --temporary", "echo elsewhere");
        assertThat(world.run("--from-line", "2", "-f", skipped)).isEqualTo(2);

        String including = script("c", "-source " + mistyped, "echo elsewhere");
        assertThat(world.run("-f", including)).isEqualTo(2);
        assertThat(world.run("--from-line", "2", "-f", including)).isEqualTo(2);

        assertThat(world.out()).isEmpty();
        assertThat(world.err()).contains("would skip the start of a temporary cluster");
    }

    @ParameterizedTest
    @ValueSource(strings = {"local start --temporary", "load start", "load wait 1", "load check"})
    void whatEndsWithItsShellIsNoCommandOfItsOwn(String line) {
        assertThat(world.run(line.split(" "))).isEqualTo(2);
        assertThat(errors()).singleElement().asString().contains("script or prompt");
    }

    @Test
    void aStreamStopsAtALikelyMistake() {
        assertThat(world.input("echo one\necho room #5\necho never\n").run()).isEqualTo(2);
        assertThat(world.out()).isEqualTo("one\n");
        assertThat(errors())
                .singleElement()
                .asString()
                .startsWith("ftq: standard input, line 2: ")
                .contains("'#5'");
    }

    @Test
    void aSkippedUseNeedsTheClusterOnTheCommandLine() throws IOException {
        String script = script("a", "use staging", "echo rest");
        assertThat(world.run("--from-line", "2", "-f", script)).isEqualTo(2);
        assertThat(world.out()).isEmpty();
        assertThat(world.run("--from-line", "2", "-f", script, "--connect", "127.0.0.1:1"))
                .isZero();
        assertThat(world.out()).isEqualTo("rest\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo I'm late", "echo 'open", "echo '{}"})
    void twoOpenQuotesDoNotJoinTheirCommands(String line) throws IOException {
        assertThat(world.run("-f", script("a", line, line))).isEqualTo(2);
        assertThat(world.out()).isEmpty();
    }

    /** The lines after those with options add commands to the tree, while the fields still have those options. */
    @Test
    void theOptionsOfALineEndWithIt() {
        String script = "version -o json; config example; version; version -o json; -ehco; version";
        assertThat(world.run("--keep-going", "-e", script)).as(world.err()).isZero();
        TestEnvironment single = new TestEnvironment(directory);
        for (String line : script.split("; -?")) {
            single.run(line.split(" "));
        }
        assertThat(world.out()).isEqualTo(single.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "queue", "queue -yh", "queue --dir size", "queue sise jobs"})
    void listsAndSuggestionsDoNotDependOnEarlierLines(String line) {
        world.run("-e", "-queue top jobs; -qSize 1; " + line);
        TestEnvironment first = new TestEnvironment(directory);
        first.run("-e", line);
        assertThat(world.out()).isEqualTo(first.out());
        assertThat(world.err()).contains(first.err().replace("ftq: ", ""));
        assertThat(first.out() + first.err()).containsAnyOf("support-dump", "destroy", "did you mean");
    }

    @Test
    void theEchoOfAnOpCodeHasNoPassword() {
        assertThat(world.input("2|Ann|hunter2\n").run("--echo", "--check")).isZero();
        assertThat(world.out()).isEqualTo("ftq> 2|Ann|(password)\n");
    }

    @Test
    void theShortHelpFitsOneScreenAndNamesEveryCommand() {
        assertThat(ShortHelp.SCREEN.lines()).hasSizeLessThan(22).allMatch(line -> line.length() < 80);
        assertThat(CommandTree.names())
                .filteredOn(name -> !ShortHelp.SCREEN.contains(name))
                .containsExactly("complete-words");
    }

    private String script(String name, String... lines) throws IOException {
        return Files.write(directory.resolve(name), List.of(lines)).toString();
    }

    private List<String> errors() {
        return world.err().replace(directory + "/", "").lines().toList();
    }
}
