package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cluster whose processes belong to somebody else. Only the superuser can become another user to try it. */
@NeedsRoot
class OtherUsersIT {
    private static final String AS_NOBODY = "setpriv --reuid=65534 --regid=65534 --clear-groups ";

    private Path directory;
    private Process node;

    @BeforeEach
    void startWhatLooksLikeANode() throws IOException {
        directory = Files.createTempDirectory("ftq-others-").toRealPath();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path file = Files.writeString(directory.resolve("cluster.yaml"), """
                cluster: local
                data: data
                nodes:
                  - {id: n1, host: 127.0.0.1, raft: 1, binary: 2}
                """);
        node = new ProcessBuilder("sh", "-c", "read forever", file.toString(), "n1").start();
        Files.writeString(Files.createDirectory(directory.resolve("n1")).resolve("pid"), Long.toString(node.pid()));
    }

    @AfterEach
    void stop() {
        node.destroyForcibly();
        FileTree.delete(directory);
    }

    @Test
    void theirNodesAreNotStoppedAndThatIsSaid() {
        FtqCommand ftq = FtqCommand.in(UserEnvironment.at(directory.resolve("home")));
        assertThat(ftq.shell(AS_NOBODY + "'" + ftq.program() + "' version").code())
                .as("another user can run the distribution")
                .isZero();
        for (String command : new String[] {"stop", "pause n1"}) {
            Ended ended =
                    ftq.shell(AS_NOBODY + "'" + ftq.program() + "' local " + command + " --dir '" + directory + "'");
            assertThat(ended)
                    .isEqualTo(new Ended(
                            1,
                            "",
                            "ftq: not allowed: n1 (pid " + node.pid() + ") is a process of root; run this as that user,"
                                    + " or as the superuser\n"));
            assertThat(node.isAlive()).isTrue();
        }
    }
}
