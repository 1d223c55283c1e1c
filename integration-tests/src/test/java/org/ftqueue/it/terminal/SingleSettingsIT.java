package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One setting never changes another, and a change says what it leaves behind. */
class SingleSettingsIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }

    private static String warning(String line) {
        return DESK.inProcess().run(line.split(" ")).err();
    }

    private static void atOnce(String first, String second) {
        CompletableFuture<String> other = CompletableFuture.supplyAsync(() -> done(first));
        done(second);
        other.join();
    }

    @Test
    void concurrentChangesInJavaAreBothKept() {
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(DESK.cluster().addresses()))) {
            QueueRef queue = QueueRef.of(client.create(Label.of("java")).join());
            for (int pair = 1; pair <= 50; pair++) {
                CompletableFuture.allOf(
                                client.settings(queue).maxDeliveries(pair).apply(),
                                client.settings(queue)
                                        .deadLetters(Label.of(pair))
                                        .apply())
                        .join();
                assertThat(client.details(queue).join().options())
                        .isEqualTo(new QueueOptions(pair, Optional.of(Label.of(pair))));
            }
        }
    }

    @Test
    void concurrentCommandsAreBothKept() {
        done("queue create pairs");
        String[] limits = done("queue limits").strip().split("\t");
        for (int value = 9_000; value < 9_008; value++) {
            atOnce("queue set pairs --max-deliveries " + value, "queue set pairs --dead-letters " + value);
            assertThat(done("queue list pairs -o json"))
                    .contains("\"maxDeliveries\":" + value + ",\"deadLetters\":\"" + value + "\"");
            atOnce("queue limits --max-queues " + value, "queue limits --max-items " + value);
            assertThat(done("queue limits")).isEqualTo(value + "\t" + value + "\t" + limits[2] + "\n");
        }
        done("queue limits --max-queues " + limits[0] + " --max-items " + limits[1]);
    }

    @Test
    void aChangeSaysWhatItLeavesBehind() {
        done("queue create left");
        assertThat(warning("queue set left --keep-done 1h --dead-letters first"))
                .isEmpty();
        done("queue push left a b c d");
        done("queue ack left " + done("queue take left").split("\t")[0]);
        done("queue reject left " + done("queue take left").split("\t")[0]);
        assertThat(warning("queue set left --dead-letters second"))
                .contains("(1) stay in queue 'first'", "ftq queue items first");
        assertThat(warning("queue set left --dead-letters none"))
                .contains("would name a queue 'none'", "--max-attempts none");
        assertThat(done("queue list left -o json")).contains("\"deadLetters\":\"second\"");
        done("queue create none");
        done("queue set left --dead-letters none");
        assertThat(warning("queue set left --keep-done none")).contains("drops its done items (1)");
        assertThat(warning("queue set left --max-items 1")).contains("holds more than its new limit");
    }
}
