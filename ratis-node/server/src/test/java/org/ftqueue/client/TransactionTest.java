package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.ftqueue.api.Item;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.worker.UnreliableCluster;
import org.ftqueue.internal.worker.UnreliableCluster.Lost;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Several operations in one step, with their results. */
class TransactionTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final UnreliableCluster cluster = new UnreliableCluster();
    private final FtqClient client = cluster.client(
            ClientOptions.of(NodeAddress.parseList("127.0.0.1:1")).withDeadline(SECOND));
    private final Transaction transaction = client.transaction();

    @BeforeEach
    void pushTwoItems() {
        cluster.raiseLevel(Level.NEWEST);
        cluster.answered(client.push(QUEUE, List.of(Item.of("a"), Item.of("b"))));
    }

    @Test
    void eachOperationHasItsResult() {
        LeasedItem a =
                cluster.answered(client.take(List.of(QUEUE), 1, SECOND, SECOND)).get(0);
        transaction.settle(new Acknowledge(a.lease()));
        Transaction.Result<Long> size = transaction.push(QUEUE, List.of(Item.of("c"), Item.of("d")));
        Transaction.Result<List<byte[]>> popped = transaction.pop(QUEUE, 2);
        assertThatThrownBy(size::get).isInstanceOf(IllegalStateException.class);
        cluster.answered(transaction.commit());
        assertThat(size.get()).isEqualTo(3);
        assertThat(popped.get()).extracting(Item::text).containsExactly("b", "c");
    }

    @Test
    void oneStepAcknowledgesAnItemAndTakesTheNext() {
        LeasedItem a =
                cluster.answered(client.take(List.of(QUEUE), 1, SECOND, SECOND)).get(0);
        transaction.settle(new Acknowledge(a.lease()));
        Transaction.Result<List<LeasedItem>> next = transaction.take(List.of(QUEUE), 1, SECOND);
        Transaction.Result<List<LeasedItem>> none = transaction.take(List.of(QUEUE), 1, SECOND);
        cluster.answered(transaction.commit());
        assertThat(next.get()).extracting(item -> Item.text(item.item())).containsExactly("b");
        assertThat(none.get()).isEmpty();
        assertThatThrownBy(() -> cluster.answered(client.settle(new Acknowledge(a.lease()))))
                .cause()
                .isInstanceOf(RejectedException.class);
    }

    @Test
    void nothingIsDoneIfOneOperationIsRefused() {
        Transaction.Result<List<byte[]>> popped = transaction.pop(QUEUE, 2);
        transaction.push(QueueRef.of(99), List.of(Item.of("c")));
        assertThatThrownBy(() -> cluster.answered(transaction.commit()))
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(Reason.NO_SUCH_QUEUE));
        assertThatThrownBy(popped::get).isInstanceOf(IllegalStateException.class);
        assertThat(cluster.answered(client.size(QUEUE))).isEqualTo(2);
    }

    @Test
    void resultsWhoseAnswerWasLostAreHadByAsking() {
        Transaction.Result<List<byte[]>> popped = transaction.pop(QUEUE, 1);
        cluster.lose(Lost.ANSWERS_TO_COMMANDS);
        CompletableFuture<Void> commit = transaction.commit();
        OutcomeUnknownException unknown = (OutcomeUnknownException)
                cluster.answered(commit.handle((nothing, failure) -> failure)).getCause();
        cluster.lose(Lost.NOTHING);
        cluster.answered(transaction.ask(unknown.requestId().orElseThrow()));
        assertThat(popped.get()).extracting(Item::text).containsExactly("a");
        assertThat(cluster.answered(client.size(QUEUE))).isEqualTo(1);
    }

    /** Before it is sent: no connection carries it, and the client goes on. */
    @Test
    void oneThatIsTooLargeIsRefused() {
        for (int i = 0; i < 2; i++) {
            transaction.push(QUEUE, List.of(new byte[Item.MAX_BYTES]));
        }
        assertThatThrownBy(() -> cluster.answered(transaction.commit())).hasMessageContaining("the limit is");
        assertThat(cluster.answered(client.size(QUEUE))).isEqualTo(2);
    }
}
