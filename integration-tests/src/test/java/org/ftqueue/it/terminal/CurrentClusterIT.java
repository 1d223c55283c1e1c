package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two terminals of one user, each in front of a cluster: nobody's commands move because of what the other one does. */
class CurrentClusterIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    @Test
    void anOpenShellStaysWithItsClusterUntilItIsToldOtherwise() {
        UserEnvironment user = UserEnvironment.at(DESK.home());
        InProcessFtq other = new InProcessFtq(user);
        Path two = DESK.home().resolve("two");
        other.run("use", DESK.cluster().directory().toString());
        TerminalSession shell = DESK.terminal(120, 24, Desk.XTERM, user);
        String prompt = DESK.prompt();
        shell.awaitCursorAfter(prompt);

        Ended started = other.run("local", "start", "--nodes", "1", "--dir", two.toString());
        try {
            assertThat(started.err()).isEqualTo("commands now go to two (" + two + ")\n");
            other.run("queue", "create", "of-two");

            shell.type("queue create of-one; queue list\r");
            Screen first = shell.awaitScreen("| of-one", "bytes");
            assertThat(first.shows("of-two")).isFalse();
            shell.awaitCursorAfter(prompt);

            shell.type("use two; queue list\r");
            shell.awaitScreen("commands now go to two", "| of-two");
            shell.awaitCursorAfter("ftq:two n1* t1> ");
        } finally {
            Ended stopped = other.run("local", "stop", "--dir", two.toString());
            assertThat(stopped.err()).startsWith("commands now go to it (");
        }
        assertThat(other.run("queue", "id", "of-one").code()).isZero();
        shell.awaitCursorAfter("ftq:two (unreachable)> ");
        shell.type("use it\r");
        shell.awaitCursorAfter(prompt);
    }
}
