package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.protocol.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Single items, listed and changed as scripts do it. Each test has queues of its own. */
class ItemCommandsIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static FtqCommand.Ended run(String line) {
        return DESK.inProcess().run(line.split(" "));
    }

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }

    private static Map<?, ?> json(String line) throws IOException {
        return Json.object(done(line + " -o json"));
    }

    /** Creates the queue and pushes; returns the ids. */
    private static List<String> pushed(String queue, String words) throws IOException {
        done("queue create " + queue);
        return ((List<?>) json("queue push " + queue + " " + words).get("ids"))
                .stream().map(String::valueOf).toList();
    }

    private static List<String> column(int index, String line) {
        return done(line).lines().map(row -> row.split("\t")[index]).toList();
    }

    private static String leases(String take) {
        return String.join(" ", column(0, take));
    }

    private static String numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).collect(Collectors.joining(" "));
    }

    @Test
    void aListingOfSeveralPagesHasEveryItemOnce() throws IOException {
        // With these attributes, the push takes several steps.
        List<String> ids = pushed("long", numbers(2_300) + " --attr a=" + "x".repeat(1_000));
        assertThat(column(0, "queue items long")).hasSize(2_300).isEqualTo(ids);
        assertThat((List<?>) json("queue items long").get("items")).hasSize(2_300);
        assertThat(done("queue items long -o csv").lines()).hasSize(2_301);
        assertThat(json("queue items long --count 2299").get("more")).hasToString("true");
        assertThat(json("queue items long --count 2300").get("more")).hasToString("false");
        assertThat(column(6, "queue items long --match 229")).hasSize(13).contains("229", "1229", "2299");
        FtqCommand.Ended table = run("queue items long -o table");
        assertThat(table.out().lines()).hasSize(102);
        assertThat(table.err()).startsWith("stopped after 100");

        assertThat(done("queue delete long " + String.join(" ", ids.subList(1, 2_300))))
                .isEqualTo("2299\n");
        assertThat(column(0, "queue items long")).containsExactly(ids.get(0));
    }

    @Test
    void expiredItemsAreAllRetriedOrDropped() throws IOException {
        List<String> ids = pushed("expiring", numbers(1_200) + " --ttl 1ms");
        done("queue create dropping");
        done("queue set dropping --drop-expired");
        done("queue push dropping a --ttl 1ms");
        Awaitility.await()
                .until(() -> done("queue size expiring").equals("0\n")
                        && done("queue size dropping").equals("0\n"));
        assertThat(done("queue items dropping")).isEmpty();
        assertThat(column(5, "queue items expiring --state dead"))
                .hasSize(1_200)
                .containsOnly("expired");

        assertThat(done("queue retry expiring --all")).isEqualTo("1200\n");
        assertThat(column(0, "queue items expiring --state ready")).isEqualTo(ids);
    }

    @Test
    void deadLettersAreRetriedThroughEitherQueue() throws IOException {
        List<String> ids = pushed("first", "a b c");
        pushed("second", "d");
        done("queue set first --dead-letters shared");
        done("queue set second --dead-letters shared");
        done("queue reject first " + leases("queue take first --count 3"));
        done("queue reject second " + leases("queue take second"));

        assertThat(done("queue retry shared " + ids.get(1))).isEqualTo("1\n");
        assertThat(done("queue retry second --all --match none")).isEqualTo("0\n");
        assertThat(done("queue retry shared --all")).isEqualTo("3\n");
        assertThat(done("queue pop first --count 9")).isEqualTo("b\na\nc\n");
        assertThat(done("queue pop second")).isEqualTo("d\n");
    }

    @Test
    void anUnknownIdIsOneLineAndDoesNotKeepTheOthers() throws IOException {
        String id = pushed("known", "a").get(0);
        String line =
                "ftq: queue 'known' has no item 999-7; it is done, cancelled, deleted or in another queue, or the id is wrong";
        String json = "{\"error\":\"" + line.substring("ftq: ".length())
                + "\",\"exitCode\":1,\"reason\":null,\"requestId\":null,\"details\":[]}\n";
        assertThat(run("queue items known 999-7 -o json")).isEqualTo(new FtqCommand.Ended(1, "", json));
        assertThat(run("queue retry known " + id))
                .isEqualTo(new FtqCommand.Ended(0, "0\n", "not retried, since ready already: " + id + "\n"));
        assertThat(run("queue delete known 999-7 " + id))
                .isEqualTo(new FtqCommand.Ended(1, "", line + "; 1 other was deleted\n"));
        assertThat(done("queue items known")).isEmpty();
    }

    @Test
    void tooManyOrTooLongAttributesAreOneLine() {
        String many =
                IntStream.range(0, 17).mapToObj(i -> " --attr a" + i + "=1").collect(Collectors.joining());
        assertThat(run("queue push any a" + many))
                .isEqualTo(new FtqCommand.Ended(2, "", "ftq: an item has at most 16 attributes, not 17\n"));
        assertThat(run("queue push any a --attr a=" + "x".repeat(16_384)).err())
                .isEqualTo(
                        "ftq: the names and values of an item's attributes have at most 16384 bytes of UTF-8, not 16385\n");
    }

    @Test
    void onlyACountedReleaseMakesADeadLetterAndSaysSo() throws IOException {
        String id = pushed("counted", "a").get(0);
        done("queue set counted --max-deliveries 1");
        assertThat(run("queue release counted --uncounted " + leases("queue take counted")))
                .isEqualTo(new FtqCommand.Ended(0, "", ""));
        FtqCommand.Ended last =
                run("queue release counted --reason slow -o json " + leases("queue take counted --name w1"));
        assertThat(last.err()).endsWith("had its last delivery, and is now a dead letter in 'counted.dead'\n");
        assertThat(last.out()).contains("\"deadLetters\":\"counted.dead\"");
        assertThat(JsonFields.of(done("queue items counted -o json " + id)).values())
                .containsEntry("items[].state", "dead")
                .containsEntry("items[].holder", "null")
                .containsEntry("items[].failure.reason", "slow")
                .containsEntry("items[].failure.worker", "w1")
                .containsEntry("items[].failure.queue", "counted");
    }

    @Test
    void aScheduledItemIsCancelledAndPushedAgainWithItsKey() throws IOException {
        Instant due = Instant.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS);
        String words = "a --key k --for 1h --at " + due.atOffset(ZoneOffset.ofHours(1));
        String id = pushed("scheduled", words).get(0);
        Instant shown = Instant.parse(
                JsonFields.of(done("queue items scheduled -o json")).values().get("items[].dueAt"));
        assertThat(shown).isEqualTo(due);
        done("queue delete scheduled " + id);
        assertThat(pushed("scheduled", words)).isEmpty();
        done("queue forget-key scheduled k");
        assertThat(pushed("scheduled", words)).hasSize(1).doesNotContain(id);
    }

    @Test
    void aQueueShowsAndEnforcesItsPauseAndItsLimit() throws IOException {
        pushed("limited", "a");
        done("queue set limited --max-items 2 --max-bytes 100");
        assertThat(done("queue set limited --max-bytes None -o json")).contains("\"maxBytes\":0");
        done("queue set limited --max-bytes 100");
        done("queue set limited --max-bytes none");
        assertThat(done("queue set limited --max-deliveries none -o table")).contains("no limit");
        done("queue pause limited");
        assertThat(run("queue push limited b c").err()).contains("LIMIT_EXCEEDED");
        FtqCommand.Ended take = run("queue take limited");
        assertThat(take.code()).isEqualTo(3);
        assertThat(take.err()).contains("paused");
        for (String command : List.of("queue show limited", "queue list limited")) {
            assertThat(done(command + " -o json"))
                    .contains("\"paused\":true,\"dropExpired\":false,\"maxItems\":2,\"maxBytes\":0");
            assertThat(done(command + " -o table"))
                    .contains("paused", "max items")
                    .doesNotContain("max bytes");
        }
        done("queue resume limited");
        assertThat(done("queue pop limited")).isEqualTo("a\n");
    }

    @Test
    void aRequestIsAskedAgainInAnyFormat() throws IOException {
        QueueRef queue = QueueRef.of(Integer.parseInt(done("queue create asked").strip()));
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(DESK.cluster().addresses()))) {
            String session = "--request-id " + client.session().join();
            // Sent in one form, and asked for in the other.
            done(session + ".1 queue push asked a");
            assertThat(done(session + ".1 queue push asked a -o json")).contains("\"size\":1,\"ids\":null");
            String withIds = done(session + ".2 queue push asked b -o json");
            done(session + ".2 queue push asked b");
            assertThat(done(session + ".2 queue push asked b -o json"))
                    .isEqualTo(withIds)
                    .contains("\"ids\":[\"");
            assertThat(run(session + ".2 queue push asked other").err()).contains("REQUEST_ID_REUSED");
            assertThat(done(session + ".3 queue take asked")).isEqualTo(done(session + ".3 queue take asked"));
            assertThat(client.size(queue).join()).isEqualTo(1);
        }
    }

    @Test
    void bashCompletesTheIdsThatTheCommandCanChange() throws IOException {
        List<String> ids = pushed("completed", "a b");
        done("queue reject completed " + leases("queue take completed"));
        assertThat(DESK.inProcess()
                        .done("complete-words", "bash", "--", "ftq queue retry completed ", "")
                        .lines())
                .containsExactly("words", ids.get(0));
    }
}
