package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What scripts and op codes do with real processes, signals and a cluster. */
@Tag("release")
class ScriptsAndOpCodesIT {
    private static final String TEXT = "I'm in  #5; don't | \"wait\"";

    @RegisterExtension
    static final Desk DESK = new Desk(SharedCluster.THREE_NODES);

    @Test
    void aSignalNamesTheLineThatAScriptHasReached() throws IOException {
        Path script = Files.writeString(
                DESK.home().resolve("load.ftq"),
                "queue create load\necho begun\n" + "-queue push load x -o plain\n".repeat(50_000));
        TerminalSession run = DESK.terminal(500, 24, "xterm", DESK.environment(), "-f", script.toString());
        run.awaitScreen("begun");
        run.type("\u0003");
        run.awaitScreen("continues after it");
        assertThat(run.awaitEnd()).isEqualTo(130);

        MatchResult stop = Pattern.compile("load.ftq, line (\\d+): the script stopped (in|after)")
                .matcher(run.transcript())
                .results()
                .findFirst()
                .orElseThrow();
        long begun = Long.parseLong(stop.group(1)) - 2;
        assertThat(Long.parseLong(DESK.inProcess().done("queue", "size", "load").strip()))
                .isBetween(stop.group(2).equals("in") ? begun - 1 : begun, begun);
    }

    @Test
    void aCommandOfAScriptCanReadStandardInput() {
        assertThat(DESK.ftq()
                        .reading("x\n")
                        .run("-e", "queue create piped; queue push piped --file -; queue pop piped")
                        .out())
                .endsWith("\nx\n");
    }

    @Test
    void aScriptLoadsNoOtherCommandsOrCodecsThanItsOwn() {
        DESK.inProcess().done("queue", "create", "lean");
        Ended push = DESK.ftq()
                .with("FTQ_CLI_OPTS", "-Xlog:class+load")
                .run("--dir", DESK.cluster().directory().toString(), "-e", "queue push lean x");
        assertThat(push.code()).as(push.err()).isZero();
        assertThat(push.out().lines().map(line -> line.replaceFirst(".*?] (\\S+) .*", "$1")))
                .contains("org.ftqueue.internal.wire.queue.PushOps")
                .doesNotContain(
                        "org.ftqueue.internal.wire.queue.DeliveryOps",
                        "org.ftqueue.shell.command.local.LocalStart",
                        // The generated equals or hashCode of a record.
                        "java.lang.runtime.ObjectMethods");
    }

    @Test
    void thePromptGreetsAndTakesOpCodes() {
        TerminalSession shell = DESK.terminal(80, 24, "xterm", DESK.environment());
        shell.awaitScreen("Type 'help'");
        DESK.awaitPrompt(shell);
        shell.type("1|Opal|a b\r2|Opal|a b\r5|Opal|" + TEXT + "\rquit\r");
        assertThat(shell.awaitEnd()).isZero();

        assertThat(DESK.inProcess().run("-e", "2|Opal|wrong").code()).isEqualTo(5);
        assertThat(DESK.inProcess().done("--yes", "-e", "2|Opal|a b\n6|\n3|\n0|Op.l\n2|Opal|a b\n4|\n0|Op.l"))
                .matches("1\n1\tOpal\t" + Pattern.quote(TEXT) + "\n\\d+\tOpal\t\\w+\n0\n0\n");
    }

    @Test
    void anOpenChatTakesOpCodes() {
        DESK.inProcess().done("chat", "create", "Orla");
        Ended chat = DESK.ftq()
                .reading("1|Otto|pw\n5|Otto|" + TEXT + "\n4|\n2|Otto|pw\n6|\n3|\n0|\nquit\n")
                .run("chat", "open", "Orla");

        assertThat(chat.code()).as(chat.err()).isZero();
        assertThat(chat.out()).endsWith(TEXT + "\n").hasLineCount(1);
        assertThat(DESK.inProcess().done("chat", "list", "Orla")).isEmpty();
        assertThat(DESK.inProcess().done("-e", "2|Otto|pw"))
                .as("unread messages")
                .isEqualTo("0\n");
    }
}
