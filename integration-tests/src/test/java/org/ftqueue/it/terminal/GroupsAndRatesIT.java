package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Worker;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Groups and limits on deliveries, as the shell and workers meet them. Each test has queues of its own. */
class GroupsAndRatesIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }

    private static String lease(String take) {
        return done(take).split("\t")[0];
    }

    @Test
    void programsSeeGroupsAndLimits() {
        done("queue create shown");
        done("queue push shown a --group ann");
        done("queue push shown b");
        done("queue set shown --rate 120/2m --max-leased 20");

        assertThat(done("queue show shown -o json")).contains("\"rate\":\"120/2m\",\"maxLeased\":20");
        assertThat(done("queue show shown -o table")).contains("120/2m", "max leased");
        assertThat(done("queue set shown --rate none -o json")).contains("\"rate\":null,\"maxLeased\":20");
        assertThat(done("queue set shown --max-leased none -o json")).contains("\"maxLeased\":0");
        assertThat(done("queue items shown -o json")).containsSubsequence("\"group\":\"ann\"", "\"group\":null");
        assertThat(done("queue take shown --count 2 -o json"))
                .containsSubsequence("\"group\":\"ann\"", "\"group\":null");
    }

    @Test
    void theVisibilityTimeoutIsSetAloneOrWithOtherSettings() {
        done("queue create hidden");
        assertThat(done("queue show hidden -o json")).contains("\"visibilityTimeoutMillis\":30000");
        assertThat(done("queue show hidden -o table")).doesNotContain("visibility");

        done("queue set hidden --visibility-timeout 30m");
        assertThat(done("queue show hidden -o table")).contains("visibility", "30 min");
        assertThat(done("queue show hidden -o json")).contains("\"maxDeliveries\":20");

        done("queue set hidden --visibility-timeout 90 --max-deliveries 3 --max-leased 2");
        assertThat(done("queue show hidden -o json"))
                .contains("\"visibilityTimeoutMillis\":90000", "\"maxDeliveries\":3", "\"maxLeased\":2");
        for (String wrong : List.of("13h", "1500ms")) {
            assertThat(DESK.inProcess()
                            .run("queue", "set", "hidden", "--visibility-timeout", wrong)
                            .err())
                    .contains("whole seconds from 0s to 12h");
        }
    }

    @Test
    void numbersMayHaveCommasBetweenThousands() {
        done("queue create commas");
        done("queue set commas --max-items 10,001 --max-bytes 1,000,002 --max-leased 1,003 --rate 1,004/s");
        assertThat(done("queue show commas -o json")).contains("10001", "1000002", "1003", "1004");
    }

    @Test
    void aWordThatMayBelongToAnOptionIsPushedWithAWarning() {
        done("queue create h");
        assertThat(DESK.inProcess()
                        .run("queue push --ttl 9000 h label".split(" "))
                        .err())
                .isEmpty();
        assertThat(DESK.inProcess()
                        .run("queue push h --ttl 9000 -- min".split(" "))
                        .err())
                .isEmpty();
        assertThat(DESK.inProcess()
                        .run("queue push h --attr a=1 b=2".split(" "))
                        .err())
                .contains("repeat --attr");
        assertThat(DESK.inProcess().run("queue push h --ttl 1h 30m".split(" ")).err())
                .contains("such as 1h30m");
        assertThat(DESK.inProcess().run("-e", "queue push h {\"a\":1}").err()).contains("put JSON in single quotes");
        assertThat(DESK.inProcess().run("-e", "queue push h '{\"a\":1}'").err()).isEmpty();
        assertThat(done("queue pop h --count 9").lines()).containsExactly("label", "min", "{\"a\":1}");
    }

    @Test
    void aTakeCountsEveryLeaseAndAListingOnlyCountedDeliveries() {
        done("queue create counted");
        done("queue push counted a");
        done("queue release counted --uncounted " + lease("queue take counted --lease 1h"));
        assertThat(done("queue take counted --lease 1h -o json")).contains("\"delivery\":2");
        assertThat(done("queue items counted --state leased -o json")).contains("\"deliveries\":1");
    }

    @Test
    void aRateDoesNotEndAWorkerThatRunsUntilItsQueuesAreEmpty() {

        done("queue create idle");
        done("queue create slow");
        done("queue set slow --rate 3/s");
        done("queue push slow 1 2 3 --group ann");
        done("queue push slow 4 5 6 --group bob");

        FtqCommand.Ended ended = DESK.ftq()
                .run(
                        "work",
                        "idle",
                        "slow",
                        "--parallel",
                        "4",
                        "--until-empty",
                        "--",
                        "sh",
                        "-c",
                        "echo $FTQ_GROUP$(cat)");

        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(ended.out().lines().toList())
                .hasSize(6)
                .containsSubsequence("ann1", "ann2", "ann3")
                .containsSubsequence("bob4", "bob5", "bob6");
    }

    @Test
    void aWaitingTakeGetsItsItemWhenTheGroupOrALeaseIsFree() throws Exception {
        done("queue create grouped");
        done("queue push grouped a b --group ann");
        done("queue create limited");
        done("queue set limited --max-leased 1");
        done("queue push limited a b");

        for (String queue : List.of("grouped", "limited")) {
            String first = lease("queue take " + queue + " --lease 1h");
            FtqCommand.Ended blocked = DESK.inProcess().run("queue", "take", queue);
            assertThat(blocked.code()).isEqualTo(3);
            assertThat(blocked.err())
                    .contains(queue.equals("grouped") ? "earlier item of its group" : "limit on leased items, 1");

            CompletableFuture<String> waiting =
                    CompletableFuture.supplyAsync(() -> done("queue take " + queue + " --wait 1m"));
            Awaitility.await()
                    .until(() -> done("queue show " + queue + " -o json").contains("\"waiting\":1"));
            assertThat(waiting).isNotDone();
            done("queue ack " + queue + " " + first);
            assertThat(waiting.get(Waits.SECONDS, TimeUnit.SECONDS)).endsWith("\tb\n");
        }
    }

    @Test
    void theItemOfAStoppedWorkerStaysFirstInItsGroup() throws Exception {
        done("queue create stopped");
        done("queue push stopped a b c --group ann");
        CompletableFuture<String> begun = new CompletableFuture<>();

        try (FtqClient client =
                        FtqClient.connect(ClientOptions.of(DESK.cluster().addresses()));
                Worker worker = client.work("stopped", item -> {
                    begun.complete(item.group().orElseThrow() + " " + item.text());
                    new CountDownLatch(1).await();
                })) {
            assertThat(begun.get(Waits.SECONDS, TimeUnit.SECONDS)).isEqualTo("ann a");
            worker.stopNow();
        }

        assertThat(done("queue pop stopped --count 9")).isEqualTo("a\nb\nc\n");
    }
}
