package org.ftqueue.shell.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The data that a unit with DynamicUser has stored reaches its place, wherever an earlier run was interrupted. */
@EnabledOnOs(OS.LINUX)
class MoveDataTest {
    private static final String COPIED = "cp -a $old $new.moving; mv $old $old.moved";

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(
            strings = {
                ":",
                "mkdir $new.moving; echo half > $new.moving/node.json",
                COPIED,
                COPIED + "; rm $new",
                COPIED + "; rm $new; mv $new.moving $new"
            })
    void theDataIsMovedAndNoOlderCopyStays(String earlierRun) throws Exception {
        move(earlierRun, 0);
        assertThat(root.resolve("ftqueue/n1/node.json")).hasContent("whole");
        assertThat(root.resolve("private/ftqueue")).isEmptyDirectory();
    }

    @Test
    void noNodeStartsEmptyIfANewDiskHidesTheLink() throws Exception {
        assertThat(move("rm $new", 1)).contains("private/ftqueue/n1 has");
    }

    private String move(String earlierRun, int exitCode) throws Exception {
        String script = """
                cd "$1"; old=private/ftqueue/n1 new=ftqueue/n1
                mkdir -p $old ftqueue; echo whole > $old/node.json; ln -s ../$old $new
                %s
                sh "$0" "$1" n1; sh "$0" "$1" n1
                """.formatted(earlierRun);
        String program = Path.of("../conf/systemd/move-data").toAbsolutePath().toString();
        Process shell = new ProcessBuilder("sh", "-ec", script, program, root.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(shell.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
