package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two terminals of one user, each in front of a cluster: nobody's commands move because of what the other one does. */
class CurrentClusterIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    @Test
    void anOpenShellStaysWithItsClusterUntilItIsToldOtherwise() throws IOException {
        UserEnvironment user = UserEnvironment.at(DESK.home());
        InProcessFtq other = new InProcessFtq(user);
        Path two = DESK.home().resolve("two");
        // Commands return only to a cluster that has the mark of 'ftq local'.
        Path one = Files.createDirectory(DESK.home().resolve("one"));
        Files.copy(DESK.cluster().file(), one.resolve("cluster.yaml"));
        Files.createFile(one.resolve("founded"));
        other.run("use", one.toString());
        TerminalSession shell = DESK.terminal(120, 24, Desk.XTERM, user);
        DESK.awaitPrompt(shell);

        Ended started = other.run("local", "start", "--nodes", "1", "--dir", two.toString());
        try {
            assertThat(started.err())
                    .startsWith("commands now go to two (" + two + ")\nconsole: http://127.0.0.1:")
                    .contains("/ ('ftq console --dir " + two + "' prints addresses that also show jobs)\n")
                    .matches("(?s).*\nsqs: http://127.0.0.1:[0-9]+\n");
            other.run("queue", "create", "of-two");

            shell.type("queue create of-one; queue list\r");
            Screen first = shell.awaitScreen("| of-one", "bytes");
            assertThat(first.shows("of-two")).isFalse();
            DESK.awaitPrompt(shell);

            shell.type("use two; queue list\r");
            shell.awaitScreen("commands now go to two", "| of-two");
            DESK.awaitPrompt(shell, "two");
        } finally {
            Ended stopped = other.run("local", "stop", "--dir", two.toString());
            assertThat(stopped.err()).startsWith("commands now go to it (");
        }
        assertThat(other.run("queue", "id", "of-one").code()).isZero();
        shell.awaitCursorAfter("ftq:two (unreachable)> ");
        shell.type("use it\r");
        DESK.awaitPrompt(shell);
    }

    @Test
    void anotherClusterOnThePortOfAStoppedOneGetsNoneOfItsCommands() throws IOException {
        InProcessFtq ftq = DESK.inProcess();
        String stopped = DESK.home().resolve("stopped").toString();
        ftq.done("local", "start", "--nodes", "1", "--dir", stopped);
        ftq.done("local", "kill", "n1", "--dir", stopped);
        Path file = Path.of(stopped, "cluster.yaml");
        int taken = DESK.cluster().addresses().get(0).port();
        Files.writeString(file, Files.readString(file).replaceFirst("binary: \\d+", "binary: " + taken));

        Ended create = ftq.run("--dir", stopped, "--deadline", "2s", "queue", "create", "astray");
        assertThat(create.code()).as(create.err()).isEqualTo(4);
        assertThat(create.err()).contains("belongs to cluster it ");
        assertThat(ftq.run("queue", "id", "astray").code()).isEqualTo(1);
        assertThat(ftq.run("--dir", stopped, "--deadline", "1s", "cluster", "status")
                        .out())
                .contains("unreachable");
    }
}
