package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.it.process.TestCluster;

/**
 * Checks that no job stays with a take that a leader has held. Leases last an hour, so such a job would never run. Each job must run
 * once, in its first delivery.
 */
record IdleWorkers(SplittableRandom random) implements SecondCluster.Experiment {
    private static final String LABEL = "lone";
    private static final int ROUNDS = 4;
    private static final int JOBS_IN_A_ROUND = 40;
    private static final int LONGEST_GAP_NANOS = 40_000_000;

    /** About the time of an entry, so that the fault meets the last job at any step. */
    private static final int LONGEST_LEAD_NANOS = 4_000_000;

    @Override
    public void run(TestCluster cluster) {
        ClientOptions options = ClientOptions.of(cluster.addresses()).withDeadline(Fault.PATIENCE);
        BlockingQueue<String> runs = new LinkedBlockingQueue<>();
        List<String> expected = new ArrayList<>();
        try (FtqClient producer = FtqClient.connect(options);
                FtqClient consumer = FtqClient.connect(options)) {
            QueueRef queue = QueueRef.of(producer.create(Label.of(LABEL)).join());
            ArrayDeque<Worker> workers = new ArrayDeque<>(List.of(start(consumer, runs), start(consumer, runs)));
            for (int round = 0; round < ROUNDS; round++) {
                NodeId leader = cluster.awaitLeader();
                workers.add(start(consumer, runs));
                List<CompletableFuture<?>> pushes = new ArrayList<>();
                while (pushes.size() < JOBS_IN_A_ROUND) {
                    LockSupport.parkNanos(random.nextInt(LONGEST_GAP_NANOS));
                    pushes.add(producer.push(queue, List.of(Item.of(expected.size()))));
                    expected.add(expected.size() + " in delivery 1");
                    if (pushes.size() == JOBS_IN_A_ROUND / 2) {
                        workers.remove().stop();
                    }
                }
                LockSupport.parkNanos(random.nextInt(LONGEST_LEAD_NANOS));
                if (round % 2 == 0) {
                    cluster.kill(leader);
                } else {
                    cluster.pause(leader);
                }
                pushes.forEach(CompletableFuture::join);
                requireRuns(expected, runs);
                cluster.heal();
            }
            workers.forEach(Worker::close);
        }
    }

    private Worker start(FtqClient client, BlockingQueue<String> runs) {
        WorkOptions options =
                WorkOptions.of(LABEL).withParallel(random.nextInt(1, 4)).withLease(Duration.ofHours(1));
        return client.work(options, job -> runs.add(job.text() + " in delivery " + job.deliveries()));
    }

    private static void requireRuns(List<String> expected, BlockingQueue<String> runs) {
        try {
            Awaitility.await()
                    .atMost(Fault.PATIENCE)
                    .until(() -> runs.size() == expected.size() && runs.containsAll(expected));
        } catch (ConditionTimeoutException e) {
            List<String> missing =
                    expected.stream().filter(job -> !runs.contains(job)).toList();
            throw new ViolationException(
                    expected.size() + " jobs had " + runs.size() + " runs; these are missing: " + missing, e);
        }
    }

    @Override
    public String toString() {
        return "idle workers get lone jobs through " + ROUNDS + " failures of the leader";
    }
}
