package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code ftq work}, with programs of every kind. */
class WorkCommandIT {
    private static final String CTRL_C = "\u0003";
    private static final QueueRef TASKS = QueueRef.of(Label.of("tasks"));

    @RegisterExtension
    static final Desk DESK = new Desk();

    private InProcessFtq ftq;

    @BeforeEach
    void createQueues() {
        ftq = DESK.inProcess();
        for (String label : List.of("tasks", "outcomes")) {
            ftq.run("queue", "destroy", label, "--force");
            ftq.run("queue", "destroy", label + ".dead", "--force");
            ftq.run("queue", "create", label);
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

    /** Then whatever is counted makes a dead letter. */
    private void allowOneDelivery() {
        ftq.done("queue", "set", "tasks", "--max-deliveries", "1");
    }

    private static <T> T ask(Function<FtqClient, CompletableFuture<T>> question) {
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(DESK.cluster().addresses()))) {
            T answer = question.apply(client).join();
            client.closeSession().join();
            return answer;
        }
    }

    private static List<QueuedItem> items() {
        return ask(client -> client.items(TASKS, ItemFilter.ALL, Optional.empty(), 9))
                .items();
    }

    @Test
    void aDestroyedQueueForResultsEndsTheWorkerAndCostsNoDelivery(@TempDir Path directory) throws Exception {
        allowOneDelivery();
        ftq.done("queue", "push", "tasks", "a");
        Path go = directory.resolve("go");
        CompletableFuture<Ended> worker = CompletableFuture.supplyAsync(
                () -> work("--to outcomes", "until [ -e '" + go + "' ]; do sleep 0.1; done; echo result"));
        QueueRef tasks = QueueRef.of(Label.of("tasks"));
        Awaitility.await().until(() -> ask(client -> client.details(tasks)).leased() == 1);

        ask(client -> client.destroy(QueueRef.of(Label.of("outcomes")), false));
        Files.createFile(go);

        assertThat(worker.get().code()).isEqualTo(1);
        assertThat(worker.get().err()).contains("goes back uncounted", "no queue with label 'outcomes'");
        assertThat(ask(client -> client.details(tasks)).dead()).isZero();
    }

    @Test
    void theLastFailureSaysThatTheItemIsADeadLetterAndStoresWhy() throws IOException {
        allowOneDelivery();
        ftq.run("queue", "push", "tasks", "a");
        Ended failed = work("-o json --worker mailer", "echo no address >&2; exit 3");
        QueuedItem dead = items().get(0);

        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.err())
                .startsWith(
                        "no address\nftq: item " + dead.id()
                                + " failed: exit code 3; it is now a dead letter in 'tasks.dead'\n{\"error\":\"1 of 1 runs failed; 1 item is now a dead letter\",")
                .hasLineCount(3);
        assertThat(JsonFields.of(failed.out()).values())
                .containsEntry("outcome", "dead")
                .containsEntry("exitCode", "3")
                .containsEntry("queue", "tasks")
                .containsEntry("deadLetters", "tasks.dead");
        assertThat(dead.failure().orElseThrow().reason()).isEqualTo("exit code 3: no address");
        assertThat(dead.failure().orElseThrow().worker().orElseThrow().worker()).isEqualTo("mailer");

        ftq.done("queue", "move", "tasks.dead", "tasks");
        assertThat(work("", "echo $FTQ_ITEM $FTQ_IDEMPOTENCY_KEY").out())
                .isEqualTo(dead.id() + " " + dead.idempotencyKey() + "\n");
    }

    @Test
    void optionsChooseTheRetries() {
        ftq.run("queue", "push", "tasks", "65", "1");
        assertThat(work("--reject-on 64,65 --backoff 5m..6m", "exit $(cat)").err())
                .contains("-0 failed: exit code 65; it is now a dead letter")
                .containsPattern("-1 failed: exit code 1; again in [56]m");
        for (String wrong : List.of("--backoff 1m..1s", "--backoff 1s-1m", "--backoff 1s..", "--reject-on 0")) {
            Ended refused = work(wrong, "true");
            assertThat(refused.code()).as(wrong).isEqualTo(2);
            assertThat(refused.err())
                    .startsWith("ftq: " + wrong.split(" ", -1)[0] + " takes ")
                    .hasLineCount(1);
        }
    }

    @Test
    void aFairWorkerTakesTurnsAndNamesTheQueue() {
        ftq.run("queue", "push", "tasks", "a", "b");
        ftq.run("queue", "push", "outcomes", "c");
        assertThat(ftq.done(
                        "work", "tasks", "outcomes", "--fair", "--until-empty", "--", "sh", "-c", "echo $FTQ_QUEUE"))
                .isEqualTo("tasks\noutcomes\ntasks\n");
    }

    @Test
    void attributesReachTheProgramAsText() {
        PushOptions options = PushOptions.NONE
                .withAttribute("x-name", "Zoë 猫 $(id)")
                .withAttribute("nul", "a\0b")
                .withAttribute("large", "x".repeat(16_000));
        ask(client -> client.push(TASKS, List.of(Item.of("a")), options));
        Ended ended = DESK.ftq()
                .with("LANG", "C")
                .with("LC_ALL", "C")
                .with("FTQ_ATTR_OUTER", "inherited")
                .shell("ftq work tasks --count 1 -- sh -c"
                        + " 'echo \"$FTQ_ATTR_X_NAME,$FTQ_ATTR_nul,${#FTQ_ATTR_LARGE},$FTQ_ATTR_OUTER\"'");
        assertThat(ended).isEqualTo(new Ended(0, "Zoë 猫 $(id),a\uFFFDb,16000,\n", ""));
    }

    /** A healthy item follows each run of the odd one, whose second failure is therefore its own. */
    @Test
    void anItemThatAloneCannotBeRunBecomesADeadLetterAndEndsNoWorker() {
        allowOneDelivery();
        ftq.run("queue", "push", "tasks", "odd", "a");
        Ended ended = ftq.run(
                "work",
                "tasks",
                "--count",
                "3",
                "--",
                "sh",
                "-c",
                "[ $(cat) != odd ] || no-such-converter 2>/dev/null");
        assertThat(ended.err())
                .contains("-0 goes back uncounted", "-0 failed: exit code 127; it is now")
                .doesNotContain("odd");
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ftq.done("queue", "pop", "tasks.dead", "--count", "9")).isEqualTo("odd\n");
    }

    /** As systemd does by default. The program sends it, to the worker last. */
    @Test
    void sigtermToEveryProcessUsesUpNoDelivery() {
        allowOneDelivery();
        ftq.run("queue", "push", "tasks", "a");
        Ended ended = DESK.ftq()
                .run(
                        "work",
                        "tasks",
                        "--",
                        "sh",
                        "-c",
                        "trap 'kill $PPID; trap - TERM; kill $$' TERM; kill $(cat /proc/$PPID/task/*/children); sleep 100");
        assertThat(ended.err()).contains("-0 goes back uncounted: exit code 143");
        assertThat(ended.code()).isZero();
        assertThat(ftq.done("queue", "pop", "tasks")).isEqualTo("a\n");
    }

    /** The reader reads nothing, and ends when the worker has. */
    @Test
    @Tag("hunt")
    void outputThatIsNotReadKeepsNeitherTheProgramNorTheWorkerAlive() {
        allowOneDelivery();
        ftq.run("queue", "push", "tasks", "a");
        Ended ended = DESK.ftq()
                .shell("cd " + DESK.home()
                        + "; { '" + DESK.ftq().program()
                        + "' work tasks --limit 3s -- yes 2>err & echo $! >worker; wait; touch ended; } | {"
                        + " until grep -qs 'goes back uncounted' err; do sleep 0.1; done; kill $(cat worker);"
                        + " until [ -e ended ]; do sleep 0.1; done; }");
        assertThat(ended.code()).isZero();
        assertThat(items()).singleElement().satisfies(item -> {
            assertThat(item.deliveries()).isZero();
            assertThat(item.failure().orElseThrow().reason()).isEqualTo("the output of 'ftq work' is not read");
        });
    }

    /** The program prints more than one pipe holds and less than two. The reader begins after the timeout. */
    @Test
    void aRunThatSucceededGoesBackUncountedIfItsOutputIsNotWritten() {
        allowOneDelivery();
        ftq.run("queue", "push", "tasks", "a");
        workInAPipe(
                "--count 1 --limit 3s -- sh -c 'yes | head -c 100000' 2>late",
                "until grep -qs 'longer than' late && grep -qs 'goes back' late; do sleep 0.1; done; wc -c");
        assertUncounted("the output of 'ftq work' is not read");
    }

    @Test
    void aRunThatSucceededGoesBackUncountedIfItsReaderHasGone() {
        allowOneDelivery();
        ftq.run("queue", "push", "tasks", "a");
        workInAPipe("--count 1 -- sh -c 'until [ -e gone ]; do sleep 0.05; done; printf last'", "exec <&-; touch gone");
        assertThat(items()).singleElement().matches(item -> item.deliveries() == 0);
    }

    /** The reader begins when the program's own timeout has ended it. */
    @Test
    @Tag("hunt")
    void aTimeoutOfTheProgramItselfBehindAStalledReaderUsesUpNoDelivery() {
        allowOneDelivery();
        ftq.run("queue", "push", "tasks", "a");
        workInAPipe(
                "--count 1 -- sh -c 'timeout 2 yes; code=$?; touch timed-out; exit $code'",
                "until [ -e timed-out ]; do sleep 0.1; done; wc -c");
        assertUncounted("exit code 124");
    }

    /** The reader pauses after each 100 kB. The good item prints nothing, and runs while the other one is a suspect. */
    @Test
    @Tag("hunt")
    void anItemWhoseReaderIsSlowInTwoRunsUsesUpNoDelivery() {
        allowOneDelivery();
        ftq.run("queue", "push", "tasks", "large", "good");
        workInAPipe(
                "--count 3 --limit 3s --backoff 1s -- sh -c '[ $(cat) = good ] || yes | head -c 50000000'",
                "while [ $(head -c 100000 | wc -c) -gt 0 ]; do sleep 0.5; done");
        assertUncounted("the output of 'ftq work' is not read");
    }

    /** The reader reads nothing during both runs of the large item, and reads the output of the small one between them. */
    @Test
    @Tag("hunt")
    void anItemWhoseReaderStopsInTwoRunsUsesUpNoDelivery() {
        allowOneDelivery();
        ftq.run("queue", "push", "tasks", "large", "small");
        workInAPipe(
                "--count 3 --limit 3s --backoff 1s -- sh -c '[ $(cat) = large ] || exec echo small;"
                        + " trap \"echo >>stops\" EXIT; trap exit TERM; yes | head -c 1000000 & wait'",
                "until [ -s stops ]; do sleep 0.1; done; sed -n /small/q;"
                        + " until [ $(wc -l <stops) -eq 2 ]; do sleep 0.1; done; wc -c");
        assertUncounted("the output of 'ftq work' is not read");
    }

    private void workInAPipe(String arguments, String reader) {
        DESK.ftq()
                .shell("cd " + DESK.home() + "; '" + DESK.ftq().program() + "' work tasks " + arguments + " | { "
                        + reader + "; }");
    }

    private static void assertUncounted(String reason) {
        assertThat(items()).singleElement().satisfies(item -> {
            assertThat(item.deliveries()).isZero();
            assertThat(item.failure().orElseThrow().reason()).contains(reason);
        });
    }

    /** The program waits until its orphan is reaped, and then signals the first process. */
    @Test
    @NeedsRoot
    void asTheFirstProcessOfAContainerItLeavesNoZombiesAndObeysSigterm() {
        ftq.run("queue", "push", "tasks", "a");
        Ended ended = DESK.ftq()
                .shell("timeout -s KILL 50 unshare -pf --mount-proc --kill-child '"
                        + DESK.ftq().program()
                        + "' work tasks -- sh -c 'orphan=$(sleep 0.1 >/dev/null & echo $!);"
                        + " while [ -e /proc/$orphan ]; do sleep 0.05; done; echo reaped; kill 1'");
        assertThat(ended.out()).isEqualTo("reaped\n");
        assertThat(ended.code()).isZero();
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

        ftq.run("queue", "push", "tasks", "c");
        worker.with("API_TOKEN", "hunter2")
                .shell("ftq work tasks --count 1 -- sh -c 'echo $API_TOKEN is wrong >&2; exit 3'");
        assertThat(items().get(0).failure().orElseThrow().reason()).isEqualTo("exit code 3: [secret] is wrong");
    }

    @Test
    void whatFailsComesAgain() throws IOException {
        ftq.run("queue", "push", "tasks", "a");
        Ended failed = work("-o json --backoff 1s", "echo why >&2; exit 3");
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.err())
                .matches("why\nftq: item \\d+-0 failed: exit code 3; again in 1s\n"
                        + "\\{\"error\":\"1 of 1 runs failed; their items will be redelivered\",.*\n");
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
        Ended hung = work("--timeout 500ms", "trap '' TERM INT; sleep 1000; sleep 1000");
        assertThat(hung.code()).isEqualTo(1);
        assertThat(hung.err()).contains("-1 runs longer than --timeout allows", "-1 failed");
        ftq.run("queue", "push", "tasks", "c");
        assertThat(work("--to outcomes --count 1", "yes").err()).contains(" failed: it printed more than");
    }

    @Test
    void aProgramThatCannotBeRunSpendsNoItems() {
        ftq.run("queue", "push", "tasks", "a", "b");
        assertThat(ftq.run("work", "tasks", "--", "no-such-program"))
                .isEqualTo(new Ended(7, "", "ftq: there is no program 'no-such-program' on the PATH\n"));
        allowOneDelivery();
        Ended broken = work("", "no-such-program");
        assertThat(broken.code()).isEqualTo(7);
        assertThat(broken.err())
                .contains("-0 goes back uncounted: exit code 127; ready again")
                .endsWith("ftq: the program cannot be run: exit code 127\n");
        Ended noDisk =
                DESK.ftq().with("FTQ_CLI_OPTS", "-Djava.io.tmpdir=/dev/null").run("work", "tasks", "--", "cat");
        assertThat(noDisk.code()).isEqualTo(7);
        assertThat(noDisk.err()).contains("the program cannot be run: /dev/null/ftq-run-");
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
        hurried.awaitScreen("-1 ('b') goes back uncounted");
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
        Awaitility.await().until(() -> !sleeping.isAlive());
    }

    private TerminalSession working(String script) {
        return DESK.terminal(80, 24, Desk.XTERM, DESK.environment(), "work", "tasks", "--", "sh", "-c", script);
    }
}
