package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code ftq work}, with programs of every kind. */
class WorkCommandIT {
    private static final String CTRL_C = "\u0003";

    @RegisterExtension
    static final Desk DESK = new Desk();

    private InProcessFtq ftq;

    @BeforeEach
    void createQueues() {
        ftq = DESK.inProcess();
        for (String label : List.of("tasks", "outcomes")) {
            ftq.run("queue", "create", label);
            ftq.run("queue", "purge", label, "--yes");
        }
    }

    private Ended work(String options, String script) {
        List<String> words = new ArrayList<>(
                List.of(("work tasks --until-empty " + options).strip().split(" ")));
        words.addAll(List.of("--", "sh", "-c", script));
        return ftq.run(words);
    }

    private String outcomes() {
        return ftq.run("queue", "pop", "outcomes", "--count", "9").out();
    }

    @Test
    void whatAProgramPrintsIsShownOrPushed() {
        ftq.run("queue", "push", "tasks", "a", "b");
        assertThat(work("--count 1", "cat; echo \" $FTQ_DELIVERY\" >&2")).isEqualTo(new Ended(0, "a\n", " 1\n"));
        assertThat(work("--to outcomes", "tr a-z A-Z")).isEqualTo(new Ended(0, "", ""));
        assertThat(outcomes()).isEqualTo("B\n");

        ftq.run("queue", "push", "tasks", "c", "d");
        work("--to outcomes --parallel 2", "read task; [ \"$task\" = d ] || exit 0");
        assertThat(outcomes()).isEmpty();
        ftq.run("queue", "push", "tasks", "e");
        work("--to outcomes --lines", "echo one; echo two");
        assertThat(outcomes()).isEqualTo("one\ntwo\n");
    }

    @Test
    void aProgramGetsSecretsOnlyByAnOption() {
        ftq.run("queue", "push", "tasks", "a", "b");
        FtqCommand worker = DESK.ftq().with("FTQ_PASSWORD", "sesame").with("FTQ_OWN", "plain");
        String program = " -- sh -c 'echo \"$FTQ_PASSWORD,$FTQ_OWN\"'";

        assertThat(worker.shell("ftq work tasks --count 1" + program)).isEqualTo(new Ended(0, ",plain\n", ""));
        assertThat(worker.shell("ftq work tasks --count 1 --pass-secrets" + program))
                .isEqualTo(new Ended(0, "sesame,plain\n", ""));
    }

    @Test
    void whatFailsComesAgain() throws IOException {
        ftq.run("queue", "push", "tasks", "a");
        Ended failed = work("-o json", "echo why >&2; exit 3");
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.err())
                .isEqualTo("why\nftq: 'a' failed: exit code 3; again in 1s\n"
                        + "ftq: 1 of 1 runs failed; their items come again\n");
        assertThat(JsonFields.of(failed.out()).values())
                .containsEntry("item", "a")
                .containsEntry("outcome", "failed")
                .containsEntry("exitCode", "3")
                .containsEntry("delayMillis", "1000");
        assertThat(ftq.run("work", "tasks", "--count", "1", "--", "cat").out()).isEqualTo("a\n");
    }

    /** The first leaves a process behind that holds its output open; the second does not listen. */
    @Test
    void programsThatForkOrHangHoldNothingUp() {
        ftq.run("queue", "push", "tasks", "a");
        assertThat(work("", "sleep 1000 & echo forked")).isEqualTo(new Ended(0, "forked\n", ""));
        ftq.run("queue", "push", "tasks", "b");
        Ended hung = work("--limit 500ms", "trap '' TERM INT; sleep 1000; sleep 1000");
        assertThat(hung.code()).isEqualTo(1);
        assertThat(hung.err()).contains("'b' runs longer than --limit allows", "'b' failed");
        ftq.run("queue", "push", "tasks", "c");
        assertThat(work("--to outcomes --count 1", "yes").err()).contains("' failed: it printed more than");
    }

    @Test
    void aProgramThatCannotBeRunSpendsNoItems() {
        ftq.run("queue", "push", "tasks", "a", "b");
        assertThat(ftq.run("work", "tasks", "--", "no-such-program"))
                .isEqualTo(new Ended(7, "", "ftq: there is no program 'no-such-program' on the PATH\n"));
        assertThat(work("", "no-such-program").code()).isEqualTo(7);
        assertThat(ftq.run("queue", "size", "tasks").out()).isEqualTo("2\n");
        assertThat(ftq.run("work", "tasks", "cat").code()).isEqualTo(2);
        assertThat(ftq.run("work", "no-such-queue", "--", "cat").err()).contains("'ftq queue create no-such-queue'");
    }

    @Test
    void ctrlCLetsProgramsFinishAndASecondOneEndsThem() throws IOException {
        ftq.run("queue", "push", "tasks", "a", "b");
        Path go = DESK.home().resolve("go");
        TerminalSession finishing = working("until [ -e " + go + " ]; do sleep 0.1; done; echo finished");
        finishing.awaitScreen("1 running, 0 done, 0 failed: 'a'");
        finishing.type(CTRL_C);
        finishing.awaitScreen("finishing 1; Ctrl-C again");
        Files.createFile(go);
        finishing.awaitScreen("finished", "1 done, 0 failed");
        assertThat(finishing.awaitEnd()).isZero();

        TerminalSession hurried = working("sleep 1000");
        hurried.awaitScreen("1 running, 0 done, 0 failed: 'b'");
        hurried.type(CTRL_C);
        hurried.awaitScreen("finishing 1; Ctrl-C again");
        hurried.type(CTRL_C);
        assertThat(hurried.awaitEnd()).isEqualTo(130);
        assertThat(ftq.run("queue", "pop", "tasks").out()).isEqualTo("b\n");
    }

    /** Others get the item, and two runs of one item would be in each other's way. */
    @Test
    void programsEndWithTheTerminalOfTheirWorker() throws IOException {
        ftq.run("queue", "push", "tasks", "a");
        Path pid = DESK.home().resolve("pid");
        TerminalSession closed = working("sleep 1000 & echo $! > " + pid + "; wait");
        closed.awaitScreen("1 running");
        Awaitility.await().until(() -> Files.exists(pid) && Files.size(pid) > 0);
        ProcessHandle sleeping =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
        closed.hangUp();
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !sleeping.isAlive());
    }

    private TerminalSession working(String script) {
        return DESK.terminal(80, 24, Desk.XTERM, DESK.environment(), "work", "tasks", "--", "sh", "-c", script);
    }
}
