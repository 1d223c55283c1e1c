package org.ftqueue.shell.command.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.shell.command.labs.sequencer.NewGroup;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.NewCluster;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code chaos} and {@code sequencer local disturb} refuse; no process runs. */
class ChaosCommandTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            0 | ``                                              | chaos --for 1h --seed=-3 | true
            2 | --for 999ms: chaos runs for 1s to 1d            | chaos --for 999ms        | true
            2 | --for 25h: chaos runs for 1s to 1d              | chaos --for 25h          | true
            2 | --for                                           | chaos                    | true
            2 | is on or off, not 'yes'                         | app restart-failed yes   | true
            7 | no cluster is chosen                            | chaos --for 1s           | false
            2 | only on a local cluster, and commands go to 127 | chaos --for 1s --connect 127.0.0.1:1 | false
            7 | there is no cluster in                          | chaos --for 1s --dir DIR | false
            1 | runs; 'local start' starts them                 | chaos --for 1s --dir DIR/cluster | false
            1 | runs; 'sequencer local start' starts them       | chaos --for 1s --dir DIR/group | false
            2 | holds a run of data centres                     | chaos --for 1s --dir DIR/run | false
            2 | no fault is given                               | sequencer local disturb --dir DIR/group | false
            2 | there is no member '2'                          | sequencer local disturb 2 --loss 5% --dir DIR/group | false
            1 | member 0 is not running                         | sequencer local disturb --loss 5% --dir DIR/group | false
            """)
    void itSaysWhy(int code, String message, String line, boolean onlyChecked, @TempDir Path directory)
            throws IOException {
        new NewCluster("local", 3).writeTo(LocalDirectory.create(directory.resolve("cluster")));
        new NewGroup("local", 2, 1_400, false).writeTo(Files.createDirectory(directory.resolve("group")));
        Files.createFile(Files.createDirectory(directory.resolve("run")).resolve("causal.yaml"));
        TestEnvironment world = new TestEnvironment(directory.resolve("state"));
        String script = line.replaceAll("DIR(\\S*)", "'DIR$1'").replace("DIR", directory.toString());

        assertThat(onlyChecked ? world.run("--check", "-e", script) : world.run("-e", script))
                .as(world.err())
                .isEqualTo(code);
        assertThat(world.err()).contains(message);
        assertThat(world.out()).isEmpty();
    }
}
