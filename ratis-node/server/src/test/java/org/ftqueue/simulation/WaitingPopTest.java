package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.Script.JOBS;
import static org.ftqueue.simulation.Script.NODES;
import static org.ftqueue.simulation.Script.push;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.report.LocalView;
import org.ftqueue.statemachine.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Consumers wait at leader and followers. Unlike a real client, they pop again only when their node wakes them. */
class WaitingPopTest {
    private final Script script = new Script();

    @AfterEach
    void nothingIsLeftAndReplicasAreEqual() {
        assertThat(script.size()).isZero();
        script.assertReplicasEqual();
    }

    @Test
    void aWaiterOnAnyNodeGetsTheNextItem() {
        for (NodeId node : NODES) {
            CompletableFuture<List<String>> popped = popWaiting(node);
            script.pass(Duration.ofSeconds(1));
            assertThat(popped).isNotDone();

            script.call(push("for " + node));

            assertThat(script.await(popped)).containsExactly("for " + node);
        }
    }

    @Test
    void severalWaitersGetOneItemEach() {
        String[] items = {"a", "b", "c", "d", "e", "f"};
        List<CompletableFuture<List<String>>> popped = IntStream.range(0, items.length)
                .mapToObj(i -> popWaiting(NODES.get(i % NODES.size())))
                .toList();
        script.pass(Duration.ofSeconds(1));
        assertThat(popped).noneMatch(CompletableFuture::isDone);

        script.call(push(items));

        assertThat(popped.stream().flatMap(waiter -> script.await(waiter).stream()))
                .containsExactlyInAnyOrder(items);
    }

    /** Finds the queue empty, and pops one item when this node wakes it. */
    private CompletableFuture<List<String>> popWaiting(NodeId node) {
        QueueCommand pop = new QueueCommand.Pop(JOBS, 1, false);
        Outcome.Rejected empty = (Outcome.Rejected) script.await(script.send(pop));
        assertThat(empty.reason()).isEqualTo(Reason.QUEUE_EMPTY);
        Replica replica = script.node(node).replica;
        CompletableFuture<Boolean> woken = new CompletableFuture<>();
        LocalView.Waiter waiter = replica.awaitItem(
                JOBS, empty.position().orElseThrow().index(), replica.nextTicket(), () -> woken.complete(true));
        return woken.thenComposeAsync(unused -> script.send(pop), script::soon)
                .whenCompleteAsync((outcome, never) -> waiter.cancel(), script::soon)
                .thenApply(Script::texts);
    }
}
