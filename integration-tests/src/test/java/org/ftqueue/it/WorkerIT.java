package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.tier.Smoke;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Workers of the Java client on real processes. What they do with every kind of answer is tested in virtual time. */
@Smoke
class WorkerIT {
    private static final List<String> INPUTS =
            IntStream.range(0, 2_000).mapToObj(Integer::toString).toList();

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.PROCESSES);

    private static final List<Logger> LOGS =
            List.of(Logger.getLogger(Worker.class.getName()), Logger.getLogger(FtqClient.class.getName()));

    /** Workers and clients log the failures that this test causes. Their log is part of the evidence if it fails. */
    @BeforeEach
    void captureTheLog() {
        List<String> lines = new CopyOnWriteArrayList<>();
        LOGS.forEach(log -> log.setFilter(line -> !lines.add(new SimpleFormatter().format(line))));
        SCENARIO.alsoKeep("workers.log", () -> String.join("", lines));
    }

    @AfterAll
    static void releaseTheLog() {
        LOGS.forEach(log -> log.setFilter(null));
    }

    /** Two stages, of which the second has a worker that dies with items; the leader is killed meanwhile. */
    @Test
    void eachInputOfAPipelineHasOneResultWhateverDies() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        FtqClient client = SCENARIO.client();
        for (String label : List.of("inputs", "halves", "results")) {
            client.create(Label.of(label)).join();
        }
        QueueRef results = QueueRef.of(Label.of("results"));
        FtqClient dying = SCENARIO.client();
        CountDownLatch died = new CountDownLatch(1);
        dying.work(options("halves"), item -> died.await(), new WorkListener() {});

        Worker first =
                SCENARIO.opening(SCENARIO.client().work(options("inputs"), item -> item.push("halves", item.text())));
        Worker second =
                SCENARIO.opening(SCENARIO.client().work(options("halves"), item -> item.push("results", item.text())));
        // After a failure the nodes are stopped first, and a plain close would wait for them for ever.
        SCENARIO.<AutoCloseable>opening(() -> List.of(first, second).forEach(Worker::stopNow));
        client.push(
                        QueueRef.of(Label.of("inputs")),
                        INPUTS.stream().map(Item::of).toList())
                .join();
        for (int kills = 1; kills <= Tier.sized(1, 3); kills++) {
            long enough = kills * INPUTS.size() / 5L;
            await(() -> client.size(results).join() >= enough);
            NodeId leader = cluster.awaitLeader();
            cluster.kill(leader);
            dying.close();
            await(() -> client.size(results).join() > enough);
            cluster.restart(leader);
        }
        await(() -> client.size(results).join() >= INPUTS.size());
        died.countDown();
        first.close();
        second.close();

        assertThat(client.pop(results, 2 * INPUTS.size()).join())
                .extracting(Item::text)
                .containsExactlyInAnyOrderElementsOf(INPUTS);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().until(condition);
    }

    private static WorkOptions options(String label) {
        return WorkOptions.of(label).withParallel(8).withLease(Duration.ofSeconds(2));
    }
}
