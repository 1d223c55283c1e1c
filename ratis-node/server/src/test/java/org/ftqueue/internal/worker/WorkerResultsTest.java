package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.Batches;
import org.ftqueue.client.WorkHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results, batches and stack frames of a worker. */
class WorkerResultsTest extends WorkerFixture {
    private static final Label BATCH = Label.of("import");

    private String failureOf(WorkHandler handler) {
        allowDeliveries(1);
        push("a");
        work(JOBS, 1, handler);
        cluster.pass(SECOND);
        assertThat(heard).containsExactly("dead a in jobs.dead");
        return items().get(0).failure().orElseThrow().reason();
    }

    private void workWithResults(boolean pushes) {
        push("a", "b");
        work(JOBS, 1, item -> {
            item.result("of " + item.text());
            if (pushes) {
                item.push("results", item.text());
            }
        });
        cluster.pass(SECOND);
        assertThat(popAll(RESULTS)).hasSize(pushes ? 2 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResultIsKeptInAQueueThatKeepsNone(boolean pushes) {
        cluster.tellTimeOfDay();
        workWithResults(pushes);
        assertThat(heard).containsExactly("done a", "done b");
        assertThat(cluster.answered(client.status(QUEUE, ItemId.parse("1-1")))
                        .result()
                        .map(Item::text))
                .contains("of b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResultThatASequencerGroupCannotKeepIsReportedOnce(boolean pushes) {
        workWithResults(pushes);
        assertThat(heard).containsExactly("not kept a: " + KeptResults.DROPPED, "done a", "done b");
    }

    @Test
    void aResultThatIsTooLargeIsACountedFailure() {
        assertThat(failureOf(item -> item.result(new byte[65_537]))).contains("at most 65536 bytes, not 65537");
    }

    @Test
    void aRejectedPushIntoABatchIsACountedFailure() {
        assertThat(failureOf(item -> item.push(
                        new QueueCommand.Push(RESULTS, List.of(item.bytes()), PushOptions.NONE.inBatch(BATCH)))))
                .contains("there is no batch 'import'")
                .hasLineCount(1);
    }

    @Test
    void aMemberOfARemovedBatchAddsPlainItems() {
        cluster.answered(client.batches().open(new BatchDefinition(BATCH, Label.of("results"), Item.of("end"))));
        cluster.answered(client.push(QUEUE, List.of(Item.of("a")), PushOptions.NONE.inBatch(BATCH)));
        cluster.answered(client.batches().remove(BATCH));
        work(JOBS, 1, item -> item.pushToBatch("results", "b"));
        cluster.pass(SECOND);
        assertThat(popAll(RESULTS)).containsExactly("b");
    }

    @Test
    void theLastMemberOfAClosedBatchAddsMore() {
        Batches batches = client.batches();
        assertThat(cluster.answered(batches.open(new BatchDefinition(BATCH, Label.of("results"), Item.of("end")))))
                .isTrue();
        cluster.answered(client.push(QUEUE, List.of(Item.of("a")), PushOptions.NONE.inBatch(BATCH)));
        assertThat(cluster.answered(batches.close(BATCH))).isTrue();
        work(JOBS, 1, item -> {
            if (item.text().equals("a")) {
                item.pushToBatch("jobs", "b", "c");
            }
        });

        assertThat(cluster.answered(batches.show(BATCH, Duration.ofMinutes(1))).done())
                .isEqualTo(3);
        assertThat(popAll(RESULTS)).containsExactly("end");
        assertThat(cluster.answered(batches.list())).containsExactly(cluster.answered(batches.show(BATCH)));
        cluster.answered(batches.remove(BATCH));
        assertThat(cluster.answered(batches.list())).isEmpty();
    }

    private static IOException deep(int depth) {
        return depth == 0 ? new IOException("größer") : deep(depth - 1);
    }

    @Test
    void aFailureHasWholeFramesOfItsRootCause() {
        List<String> lines = failureOf(item -> {
                    throw new IllegalStateException("outer", deep(100));
                })
                .lines()
                .toList();
        assertThat(lines.get(0))
                .isEqualTo("java.lang.IllegalStateException: outer; caused by java.io.IOException: größer");
        assertThat(lines.subList(1, lines.size()))
                .hasSizeGreaterThan(8)
                .allMatch(line -> line.matches("  at .*Test.deep[(]WorkerResultsTest.java:[0-9]+[)]"));
    }

    @Test
    void theFramesEndWithTheHandler() {
        assertThat(failureOf(item -> {
                    throw deep(0);
                }))
                .hasLineCount(3);
    }
}
