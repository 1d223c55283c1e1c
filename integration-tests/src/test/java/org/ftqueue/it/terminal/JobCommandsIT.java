package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Outcomes, results, unique jobs and batches in the shell, on a real cluster. */
class JobCommandsIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    /** @param more words that may contain spaces */
    private static FtqCommand.Ended run(String line, String... more) {
        return DESK.inProcess()
                .run(Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toList());
    }

    private static String done(String line, String... more) {
        FtqCommand.Ended ended = run(line, more);
        assertThat(ended.code()).as("%s: %s", line, ended.err()).isZero();
        return ended.out();
    }

    private static Map<String, String> json(String line) throws IOException {
        return JsonFields.of(done(line + " -o json")).values();
    }

    private static void assertOneLine(int code, String text, String line, String... more) {
        FtqCommand.Ended ended = run(line, more);
        assertThat(ended.err()).contains(text).hasLineCount(1);
        assertThat(ended.code()).isEqualTo(code);
    }

    /** Creates a queue that keeps done items, and returns how the ids of its items begin. */
    private static String keeping(String label) {
        String id = done("queue create " + label).strip();
        done("queue set " + label + " --keep-done 24h");
        return id + "-";
    }

    @Test
    void aWaitEndsOnlyWithoutReadyLeasedAndDelayedJobs() {
        String wait = "queue wait awaited-next awaited --deadline 500ms";
        done("queue create awaited");
        done("queue push awaited a --delay 1h");
        // A queue that does not exist is no error while a job could still create it.
        assertOneLine(3, "'awaited' has 0 ready, 0 leased and 1 delayed", wait);
        done("queue purge awaited --yes");
        assertOneLine(1, "awaited-next", "queue wait awaited-next awaited");

        done("queue create awaited-next");
        done("queue push awaited b");
        assertOneLine(3, "'awaited' has 1 ready", wait);
        String lease = done("queue take awaited --lease 1h").split("\t", -1)[0];
        assertOneLine(3, "0 ready, 1 leased", wait);
        done("queue reject awaited " + lease);
        assertOneLine(0, "dead letters of 'awaited': 1", "queue wait awaited-next awaited");
    }

    @Test
    void showAndTopHaveTheTimesOfJobs() {
        done("queue create timed");
        // 'top' may ask a node that has only just begun to measure.
        Awaitility.await().pollInSameThread().untilAsserted(() -> {
            done("queue push timed {\"task\":\"shop.send\"}");
            done("queue ack timed " + done("queue take timed").split("\t", -1)[0]);
            for (String command : List.of("queue show timed", "top --count 1 --interval 100ms")) {
                assertThat(done(command + " -o json"))
                        .containsPattern(
                                "\"timed\"[^}]*\"waitP50Millis\":[0-9][^}]*\"runP99Millis\":[0-9]+,\"drainMillis\":0");
                assertThat(done(command + " -o table")).contains("wait p95", "run p95");
            }
        });
        assertThat(done("queue show timed -o json")).contains("\"tasks\":[{\"task\":\"shop.send\",\"perSecond\":");
        assertThat(done("queue show timed -o table")).contains("shop.send", "runs/s");
    }

    @Test
    void eachOutcomeIsCountedListedAndFoundById() throws IOException {
        String ids = keeping("out");
        done("queue push out good flaky bad");
        done("queue push out later --delay 1h");
        done("queue take out --count 3 --lease 1h");
        assertThat(json("queue ack out " + ids + "0-1 --result 17")).containsEntry("resultsKept", "1");
        done("queue release out " + ids + "1-1 --delay 1h --reason slow");
        done("queue reject out " + ids + "2-1");

        String outcomes =
                "\"acknowledged\":1,\"failed\":2,\"deadLettered\":1,\"dropped\":0,\"done\":1,\"doneEvicted\":0";
        for (String command : List.of("queue show out", "queue list out", "top --count 1 --interval 100ms")) {
            // 'top' may ask a node that is behind.
            Awaitility.await().pollInSameThread().untilAsserted(() -> {
                assertThat(done(command + " -o json")).contains(outcomes);
                assertThat(done(command + " -o table")).contains("failed");
            });
        }
        assertThat(done("queue items out --state retrying"))
                .endsWith("\tslow\tflaky\n")
                .hasLineCount(1);
        assertThat(done("queue items out --state done")).isEqualTo(ids + "0\tdone\tout\t1\t-\t-\tgood\t17\n");
        assertThat(done("queue items --state done")).contains("\tgood\t17\n");
        assertThat(done("queue items out")).doesNotContain("good");
        assertThat(json("queue status out " + ids + "0"))
                .containsEntry("state", "done")
                .containsEntry("result", "17")
                .doesNotContainEntry("doneAt", "null");
        assertThat(done("queue status out " + ids + "2 --wait")).isEqualTo(ids + "2\tdead\t-\n");
        assertThat(run("queue status out " + ids + "1 --wait 1ms"))
                .isEqualTo(new FtqCommand.Ended(
                        3,
                        ids + "1\tdelayed\t-\n",
                        "ftq: item " + ids + "1 has not finished within 1ms; it is delayed\n"));
        assertOneLine(1, "NO_SUCH_ITEM", "queue status out " + ids + "99");
        assertThat(json("queue set out --keep-done none")).containsEntry("keepDoneMillis", "0");
        assertOneLine(1, "ITEM_GONE", "queue status out " + ids + "0");
    }

    @Test
    void aCheckpointAndItsPushesAreStoredTogetherOrNotAtAll() throws IOException {
        String id = leased("long");
        done("queue create pieces");
        String save = "queue checkpoint long " + id + "-1 row ";
        done(save + "7 --push pieces a --push pieces b");
        assertOneLine(1, "NO_SUCH_QUEUE", save + "8 --push pieces c --push nowhere d");
        done("queue progress long " + id + "-1 7 20 --text rows");
        done("queue release long " + id + "-1");
        assertOneLine(1, "LEASE_LOST", save + "9 --push pieces e");

        assertThat(done("queue pop pieces --count 9")).isEqualTo("a\nb\n");
        for (String command : List.of("queue take long --lease 1h", "queue items long", "queue status long " + id)) {
            assertThat(done(command + " -o json"))
                    .contains("\"checkpoints\":{\"row\":7},\"progress\":{\"done\":7,\"total\":20,\"text\":\"rows\"}");
        }
        assertThat(done("queue items long -o table")).contains("35 %");
        assertThat(done("queue status long " + id + " -o table"))
                .contains("progress    [#######.............] 35 %, 7 of 20: rows\n", "checkpoints row=7\n");

        FtqCommand.Ended export = run("queue export long");
        assertThat(export.err()).contains("1 item was exported with checkpoints");
        for (String records : List.of(export.out(), done("queue items long -o json"))) {
            Path file = Files.writeString(DESK.home().resolve("long.jsonl"), records);
            assertThat(run("queue import pieces", file.toString()))
                    .matches(ended -> ended.code() == 2)
                    .extracting(FtqCommand.Ended::err)
                    .asString()
                    .contains("delivered before", "start from the beginning");
        }
    }

    /** Creates a queue that keeps done items, leases its first item, and returns the id of that item. */
    private static String leased(String label) {
        String id = keeping(label) + "0";
        done("queue push " + label + " job");
        done("queue take " + label + " --lease 1h");
        return id;
    }

    @Test
    void checkpointsAndProgressStayText() {
        String id = leased("odd");
        done("queue checkpoint odd " + id + "-1", "=a.b\u001b[2J\nid", "{\r\n  \"n\": 0.10000000000000000001}\n");
        done("queue progress odd " + id + "-1 3 --text", "=1+1\u001b[2J");
        done("queue release odd " + id + "-1");

        assertThat(done("queue status odd " + id + " -o json"))
                .contains("{\"=a.b\\u001B[2J\\nid\":{\"n\": 0.10000000000000000001}}", "\"total\":null")
                .hasLineCount(1);
        assertThat(done("queue export odd")).hasLineCount(1);
        assertThat(done("queue items odd -o csv")).doesNotContain("=");
        for (String command : List.of("queue status odd " + id, "queue take odd")) {
            assertThat(done(command + " -o table")).contains("=a.b").doesNotContain("\u001b", "\nid");
        }
    }

    @Test
    void tooLargeCheckpointsMakeADeadLetterThatCanStartAgain() throws IOException {
        String id = leased("large");
        String half = '"' + "x".repeat(40_000) + '"';
        done("queue checkpoint large " + id + "-1 a", half);
        assertOneLine(1, "now a dead letter", "queue checkpoint large " + id + "-1 b", half);
        assertThat(json("queue status large " + id).get("failure.reason")).contains("too large");

        done("queue retry large " + id);
        assertThat(json("queue status large " + id))
                .containsKey("checkpoints.a")
                .doesNotContainKey("checkpoints.b");
        String lease = done("queue take large --lease 1h").split("\t", 2)[0];
        assertOneLine(1, "now a dead letter", "queue checkpoint large " + lease + " b", "[" + half + "," + half + "]");
        assertOneLine(0, "not cancelled, since dead already", "queue cancel large " + id);

        assertThat(done("queue retry large --all --from-start")).isEqualTo("1\n");
        assertThat(done("queue status large " + id + " -o json")).contains("\"checkpoints\":{},\"progress\":null");
    }

    @Test
    void theEndOfALeasedJobSaysThatItMayStillRun() {
        for (String verb : List.of("cancel", "delete")) {
            String id = leased("running-" + verb);
            assertOneLine(0, "may still be running: " + id, "queue " + verb + " running-" + verb + " " + id);
        }
    }

    @Test
    void aQueueThatBecomesFairSaysHowItsDeadMessagesKeepTheirTenants() {
        done("queue create late");
        done("queue push late a --attr AWS.MessageGroupId=acme");
        done("queue reject late " + done("queue take late").split("\t", -1)[0]);

        assertOneLine(0, "ftq queue set late.dead --fair on", "queue set late --fair on");
        done("queue set late.dead --fair on");
        await().until(() -> done("group list late.dead").contains("acme"));
        done("queue retry late --all");

        assertThat(done("group list late")).contains("acme");
    }

    @Test
    void aCancelledJobEndsItsWaitAndIsNeitherDoneNorDead() throws IOException {
        String id = leased("stop");
        CompletableFuture<String> waiting =
                CompletableFuture.supplyAsync(() -> done("queue status stop " + id + " --wait 5m"));

        assertThat(done("queue cancel stop " + id)).isEqualTo("1\n");

        assertThat(waiting.join()).isEqualTo(id + "\tcancelled\t-\n");
        assertOneLine(1, "cancelled", "queue progress stop " + id + "-1 1");
        assertOneLine(1, "cancelled", "queue ack stop " + id + "-1");
        assertOneLine(1, "has no item", "queue cancel stop " + id);
        assertThat(json("queue show stop")).containsEntry("cancelled", "1").containsEntry("dead", "0");
        assertThat(done("queue items stop --state cancelled")).startsWith(id + "\tcancelled\t");
        assertThat(done("queue export stop --state cancelled")).contains("\"state\":\"cancelled\"");
        for (String other : List.of(
                "items stop", "items stop --state done", "items stop --state dead", "export stop --state done")) {
            assertThat(done("queue " + other)).isEmpty();
        }
    }

    @Test
    void anExplicitResultIsKeptInAQueueThatKeepsNone() {
        done("queue create forgets");
        done("queue push forgets a b c");
        String ack =
                "queue ack forgets " + done("queue take forgets --lease 1h").split("\t", 2)[0] + " --result";
        assertOneLine(2, "at most 65536 bytes", ack, "x".repeat(65_537));
        done(ack + " first");
        done("work forgets --count 1 --keep-output -- tr b B");
        done("work forgets --count 1 --keep-output -- true");
        assertThat(done("queue items forgets --state done -o json")).containsSubsequence("first", "\"B\"", "\"c\"");
    }

    @Test
    void aWorkerKeepsOutputUpToTheLimit() throws IOException {
        String ids = keeping("sizes");
        done("queue push sizes 65536 65537");
        CompletableFuture<String> waiting =
                CompletableFuture.supplyAsync(() -> done("queue status sizes " + ids + "0 --wait 5m"));
        FtqCommand.Ended worker = run(
                "work sizes --count 2 --backoff 1h --keep-output -- sh -c",
                "n=$(cat); printf %0${n}d 0; [ $n = 65537 ] || echo");
        assertThat(worker.code()).isEqualTo(1);
        assertThat(worker.out()).startsWith("0".repeat(65_536) + "\n");
        assertThat(waiting.join()).isEqualTo(ids + "0\tdone\t" + "0".repeat(65_536) + "\n");
        assertThat(json("queue status sizes " + ids + "1"))
                .containsEntry("deliveries", "1")
                .containsEntry(
                        "failure.reason", "it printed more than 65536 bytes, the most that --keep-output can store");
    }

    @Test
    void aDuplicateAnswersTheWaitingItem() throws IOException {
        String id = keeping("once") + "0";
        assertThat(json("queue push once v1 --unique k")).containsEntry("storedBefore", "false");
        assertThat(json("queue push once v2 --unique k"))
                .containsEntry("ids[]", id)
                .containsEntry("pushed", "0")
                .containsEntry("storedBefore", "true");
        assertThat(done("queue push once v2 --unique k -o csv")).contains("\n0,,true," + id + ",");
        assertOneLine(0, "nothing was pushed: item " + id + " waits", "queue push once v2 --unique k");
        Path file = Files.writeString(DESK.home().resolve("items"), "v3\nv4\n");
        assertOneLine(2, "--unique takes one item", "queue push once --unique k --replace --file", file.toString());
        assertOneLine(
                0, "now has the new body", "queue push once --unique k --replace --to-line 1 --file", file.toString());
        assertThat(done("queue pop once --count 9")).isEqualTo("v3\n");
    }

    @Test
    void workersAddToAClosedBatchAndOneFollowUpHasTheCounts() throws IOException {
        String ids = keeping("dirs");
        done("queue create files");
        done("queue create ends");
        done("batch open whole --then ends whole");
        done("batch open tree --then ends -42 --within 7d --batch whole --always");
        assertThat(json("batch open tree --then ends -42 --within 7d --batch whole"))
                .containsEntry("changed", "false");
        assertOneLine(1, "BATCH_CONFLICT", "batch open tree --then ends other");
        done("queue push dirs a --batch tree");
        done("queue push dirs b");
        Path many = Files.writeString(DESK.home().resolve("many"), "x\n".repeat(10_001));
        done("queue push files --batch tree --file", many.toString());
        done("queue purge files --yes");
        done("batch close tree");
        assertOneLine(1, "BATCH_CLOSED", "queue push dirs late --batch tree");
        assertOneLine(3, "it is closed", "batch show tree --wait 1ms");
        assertThat(done("complete-words zsh -- queue push dirs --batch tr")).contains("tree");
        assertThat(done("complete-words zsh -- batch show tree")).contains("tree");

        CompletableFuture<String> waiting = CompletableFuture.supplyAsync(() -> done("batch show tree --wait 5m"));
        done(
                "work dirs --count 2 --to files --lines --same-batch --keep-output -- sh -c",
                "echo ${FTQ_BATCH-none}; cat");
        assertThat(json("queue status dirs " + ids + "0")).containsEntry("result", "tree\na");
        assertThat(done("batch list")).contains("tree\tclosed\t2\t1\t10001\n", "whole\topen\t1\t0\t0\n");
        assertThat(done("queue pop files --count 9")).isEqualTo("tree\na\nnone\nb\n");
        assertThat(waiting.join()).isEqualTo("tree\tfinished\t0\t3\t10001\n");
        assertThat(json("queue take ends"))
                .containsEntry("items[].item", "-42")
                .containsEntry("items[].batch", "whole")
                .containsEntry("items[].attributes.done", "3");
        done("batch remove tree");
        done("batch open elsewhere --then files x");
        done("batch open unclosed --then ends x");
        assertOneLine(2, "either", "batch remove whole --then ends");
        assertThat(done("batch remove --then ends --yes")).isEqualTo("2\n");
        assertThat(done("batch list")).contains("elsewhere").doesNotContain("whole", "unclosed");
        done("batch remove elsewhere");
        assertOneLine(1, "NO_SUCH_BATCH", "batch show tree");
    }

    @Test
    void aDeadMemberBlocksItsBatchAndEachCommandSaysHowTheWaitEnds() throws IOException {
        done("queue create pages");
        done("queue create books");
        for (String book : List.of("retried", "forced", "dropped")) {
            done("batch open " + book + " --then books " + book);
            done("queue push pages one --batch " + book);
            done("batch close " + book);
            done("queue reject pages " + done("queue take pages --lease 1h").split("\t")[0]);
        }
        done("batch open healthy --then books healthy");
        assertOneLine(3, "1 member has failed; retry its dead members", "batch show retried --wait");
        assertThat(json("queue show books")).containsEntry("diagnosis.cause", "batchBlocked");

        done("batch close --always forced");
        done("queue move pages.dead pages --count 1");
        done("queue pop pages");
        assertThat(done("batch remove --blocked --then books --yes")).isEqualTo("1\n");
        assertThat(done("queue pop books --count 9")).isEqualTo("forced\nretried\n");
        assertThat(done("batch remove --then books --yes")).isEqualTo("3\n");
    }

    @Test
    void aTerminalShowsTheBarAndABlockedFollowUpWhileItWaits() {
        String name = "=1+1\u001b[2J";
        done("queue create parts");
        done("queue create missing");
        done("batch open --then missing x", name);
        done("queue push parts a b --batch", name);
        done("batch close", name);
        done("queue destroy missing");
        done("queue pop parts");
        assertThat(done("batch show -o csv", name)).contains("\n'=1+1");

        TerminalSession terminal =
                DESK.terminal(200, 24, Desk.XTERM, DESK.environment(), "batch", "show", name, "--wait");
        awaitText(terminal, "[##########..........] closed: 1 pending, 1 done, 0 failed");
        done("queue pop parts");
        awaitText(terminal, "batch '=1+1\\u001b[2J' is blocked");
        done("queue create missing");
        awaitText(terminal, "=1+1\\u001b[2J | finished");
        done("batch remove", name);
    }

    @Test
    void aTerminalShowsTheProgressOfAJobWhileItWaits() {
        String id = leased("watched");
        done("queue progress watched " + id + "-1 1 4 --text", "rows\u001b[2J");

        TerminalSession terminal =
                DESK.terminal(80, 24, Desk.XTERM, DESK.environment(), "queue", "status", "watched", id, "--wait");
        awaitText(terminal, "leased [#####...............] 25 %, 1 of 4: rows\\u001b[2J");
        done("queue progress watched " + id + "-1 5 4");
        awaitText(terminal, "leased [####################] 100 %, 5 of 4");
        done("queue cancel watched " + id);
        awaitText(terminal, "cancelled, in 'watched'");
    }

    private static void awaitText(TerminalSession terminal, String text) {
        terminal.await(text, screen -> screen.toString().contains(text));
    }
}
