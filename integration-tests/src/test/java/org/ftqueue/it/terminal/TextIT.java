package org.ftqueue.it.terminal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Text comes back as it was given, whichever way it was given. */
class TextIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private InProcessFtq ftq;

    @BeforeEach
    void prepare() {
        ftq = DESK.inProcess();
        ftq.run("-e", "queue create jobs; queue purge jobs --yes");
    }

    @Test
    void whatIsTypedIsWhatIsStored() throws IOException {
        Path file = Files.writeString(DESK.home().resolve("notes.txt"), "one two\n# three\n");
        String line = "queue push jobs @@x @" + file + " '@" + file + "'";
        String stored = "@@x\n@" + file + "\n@" + file + "\n";

        assertThat(DESK.ftq().shell("ftq " + line + " -- @@x").code()).isZero();
        assertThat(popped()).isEqualTo(stored + "@@x\n");
        assertThat(ftq.run("-e", line).code()).isZero();
        assertThat(popped()).isEqualTo(stored);
        Path script = Files.writeString(DESK.home().resolve("script.ftq"), line + "\n");
        assertThat(ftq.run("-f", script.toString()).code()).isZero();
        assertThat(popped()).isEqualTo(stored);

        TerminalSession shell = DESK.shell();
        DESK.awaitPrompt(shell);
        shell.type("queue push jobs @@x\r");
        DESK.awaitPrompt(shell);
        shell.type("quit\r");
        assertThat(shell.awaitEnd()).isZero();
        assertThat(popped()).isEqualTo("@@x\n");
    }

    /** What each of them would be in an editor: 1 and Grüße. */
    @Test
    void itemsAreWhatAPersonSeesInTheFile() throws IOException {
        Path file = DESK.home().resolve("items.txt");
        for (byte[] saved : List.of(
                "1\nGrüße\n".getBytes(UTF_8),
                "1\r\nGrüße\r\n".getBytes(UTF_8),
                "\uFEFF1\r\nGrüße".getBytes(UTF_8),
                "\uFEFF1\r\nGrüße\r\n".getBytes(UTF_16LE))) {
            Files.write(file, saved);
            assertThat(ftq.run("queue", "push", "jobs", "--file", file.toString()))
                    .isEqualTo(new Ended(0, "", ""));
            assertThat(popped()).isEqualTo("1\nGrüße\n");
        }
    }

    @Test
    void bytesThatAreNoTextAreItemsOnRequestOnly() throws IOException {
        Path file = Files.write(DESK.home().resolve("items.txt"), "ok\nGrüße\r\n".getBytes(ISO_8859_1));
        Ended refused = ftq.run("queue", "push", "jobs", "--file", file.toString());
        assertThat(refused.code()).isEqualTo(7);
        assertThat(refused.err())
                .isEqualTo("ftq: " + file
                        + ", line 2: is not UTF-8 text; save it as UTF-8, or name its encoding, as in --encoding windows-1252;"
                        + " for binary data, use --whole or --raw; nothing was pushed\n");
        assertThat(popped()).isEmpty();

        assertThat(ftq.run("queue", "push", "jobs", "--file", file.toString(), "--encoding", "windows-1252"))
                .isEqualTo(new Ended(0, "", ""));
        assertThat(popped()).isEqualTo("ok\nGrüße\n");

        Ended bytes = DESK.ftq()
                .shell("ftq queue push jobs --raw --file '" + file + "' && ftq queue pop jobs --count 2 | od -An -tx1");
        assertThat(bytes.out().strip()).isEqualTo("6f 6b 0a 47 72 fc df 65 0d 0a");
    }

    @Test
    void anEmptyLineIsRefusedOrSkippedOrRaw() throws IOException {
        String file = Files.writeString(DESK.home().resolve("jobs.jsonl"), "{\"id\": 1}\n\n{\"id\": 2}\n \n")
                .toString();
        assertThat(ftq.run("queue", "push", "jobs", "--file", file))
                .isEqualTo(
                        new Ended(
                                2,
                                "",
                                "ftq: " + file
                                        + ", line 2: is empty; add --skip-empty to leave such lines out, or --raw to push them; nothing was pushed\n"));
        assertThat(ftq.run("queue", "push", "jobs", "--file", file, "--raw")).isEqualTo(new Ended(0, "", ""));
        assertThat(popped()).isEqualTo("{\"id\": 1}\n\n{\"id\": 2}\n \n");

        assertThat(ftq.run("queue", "push", "jobs", "--file", file, "--skip-empty"))
                .isEqualTo(new Ended(0, "", ""));
        assertThat(popped()).isEqualTo("{\"id\": 1}\n{\"id\": 2}\n");
    }

    @Test
    void indentedJsonAndAnExportAreRefused() throws IOException {
        Path file = Files.writeString(DESK.home().resolve("jobs.json"), "[\n  {\"id\": 1}\n]\n");
        Ended ended = ftq.run("queue", "push", "jobs", "--file", file.toString());
        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.err()).hasLineCount(1).contains("line 1: is only a part of a JSON value", "--whole");

        ftq.done("queue", "push", "jobs", "a");
        Files.writeString(file, ftq.done("queue", "export", "jobs"));
        assertThat(ftq.run("queue", "push", "jobs", "--file", file.toString()).err())
                .contains("'ftq queue import'");
        assertThat(popped()).isEqualTo("a\n");
    }

    @Test
    void aQueueWithItemsThatAreNotReadyIsNotCalledEmpty() {
        ftq.done("-e", "queue push jobs a b --delay 1h; queue push jobs c; queue take jobs --lease 1h");
        String id = ftq.done("queue", "id", "jobs").strip();
        for (String line : List.of("queue top jobs", "queue pop jobs", "queue take jobs", "qTop " + id, "qPop " + id)) {
            assertThat(ftq.run(line.split(" ")))
                    .as(line)
                    .isEqualTo(new Ended(
                            3, "", "ftq: queue 'jobs' has no item that is ready (QUEUE_EMPTY); 1 leased, 2 delayed\n"));
        }
        assertThat(ftq.run("queue", "size", "jobs")).isEqualTo(new Ended(0, "0\n", ""));
        assertThat(ftq.runWatched(List.of("queue", "size", "jobs")))
                .isEqualTo(new Ended(0, "0\n", "not counted: 1 leased, 2 delayed\n"));

        TerminalSession shell = DESK.terminal(120, 24, Desk.XTERM, DESK.environment());
        DESK.awaitPrompt(shell);
        shell.type("queue purge jobs\r");
        shell.awaitScreen("'jobs' (0 ready, 1 leased, 2 delayed)");
    }

    /** The shell that gets the command knows no cluster, so the command must name it. */
    @Test
    void aSuggestedCommandCanBePasted() {
        String label = "-it's $HOME\u202e *";
        String directory = DESK.cluster().directory().toString();
        String told = ftq.run("queue", "id", "--dir", directory, "--", label).err();
        String command = told.substring(told.indexOf("'ftq ") + 1, told.lastIndexOf("' makes one"));

        Ended pasted = DESK.ftq().shell("unset FTQ_CONNECT; " + command);
        assertThat(pasted.code()).as("%s: %s", command, pasted.err()).isZero();
        assertThat(ftq.done("queue", "id", "--", label)).isEqualTo(pasted.out());
    }

    /** A limit of the machine, and no mistake of the program. */
    @Test
    void whatDoesNotFitTheMemoryIsToldWithTheLimit() throws IOException {
        Path script = DESK.home().resolve("long.ftq");
        Files.writeString(script, "# a comment of a line\n".repeat(2_000_000));
        Ended ended = DESK.ftq().with("FTQ_CLI_OPTS", "-Xmx40m").run("-f", script.toString());
        assertThat(ended.code()).isEqualTo(7);
        assertThat(ended.err())
                .matches("ftq: this command needs more than its [34]\\d MiB of memory; raise the limit with"
                        + " FTQ_CLI_OPTS=-Xmx2g\\..*\n");
    }

    private String popped() {
        Ended ended = ftq.run("queue", "pop", "jobs", "--count", "100");
        return ended.out();
    }
}
