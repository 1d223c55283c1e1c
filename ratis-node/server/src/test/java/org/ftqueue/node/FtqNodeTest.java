package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.Slow;
import org.ftqueue.api.FTQueue;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(Waits.TEST_SECONDS)
@Slow
class FtqNodeTest {
    @TempDir
    static Path data;

    private static ThreeNodes cluster;

    @BeforeAll
    static void start() {
        cluster = new ThreeNodes(data, 20).startAll();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void servesTheClassicOperations() throws Exception {
        FTQueue queue = cluster.client().queue();

        int id = queue.qCreate(7);
        assertThat(queue.qCreate(7)).isEqualTo(id);
        assertThat(queue.qId(7)).isEqualTo(id);
        assertThat(queue.qId(8)).isEqualTo(-1);
        queue.qPush(id, 42);
        queue.qPush(id, Integer.MIN_VALUE);
        assertThat(queue.qSize(id)).isEqualTo(2);
        assertThat(queue.qTop(id)).isEqualTo(42);
        assertThat(queue.qPop(id)).isEqualTo(42);
        assertThat(queue.qPop(id)).isEqualTo(Integer.MIN_VALUE);
        assertThatThrownBy(() -> queue.qPop(id))
                .isInstanceOf(RejectedException.class)
                .hasMessage("queue '7' is empty");
        assertThat(queue.qDestroy(id)).isZero();
        assertThat(queue.qCreate(7)).isGreaterThan(id);
    }

    @Test
    void aFollowerForwardsAndAWaiterThereIsWoken() throws Exception {
        FtqClient anywhere = cluster.client();
        QueueRef queue = QueueRef.of(anywhere.create(Label.of("waited for")).get(Waits.SECONDS, TimeUnit.SECONDS));
        for (NodeAddress node : cluster.addresses()) {
            FtqClient pinned = cluster.client(ClientOptions.of(List.of(node)).withFollowLeader(false));
            CompletableFuture<List<byte[]>> waiting = pinned.pop(queue, 1, Duration.ofSeconds(20));
            anywhere.push(queue, List.of(Item.of("for " + node))).get(Waits.SECONDS, TimeUnit.SECONDS);
            assertThat(waiting.get(Waits.SECONDS, TimeUnit.SECONDS))
                    .extracting(Item::text)
                    .containsExactly("for " + node);
        }
        Outcome nothing = anywhere.popWaiting(new QueueCommand.Pop(queue, 1, false), Duration.ofMillis(200))
                .get(Waits.SECONDS, TimeUnit.SECONDS)
                .outcome();
        assertThat(nothing)
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(Reason.QUEUE_EMPTY));
    }
}
