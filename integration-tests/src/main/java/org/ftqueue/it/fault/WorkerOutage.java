package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.it.load.work.BulkJobs;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.TestCluster;

/**
 * Checks that a cluster with small heaps and disks goes on while every job of one queue fails. That queue is filled until it is
 * refused. Then leases and times to live expire, jobs fail until all are dead letters or leases are paced, and a node restarts. In the
 * end workers that push results must finish each job once, and pushes must be accepted again.
 * A small queue must work after each step.
 */
final class WorkerOutage implements SecondCluster.Experiment {
    private static final int HEAP_MEBIBYTES = 96;
    private static final int BATCH = 100;

    /** Each failed job beyond the window of leases closes that for a second. */
    private static final int FAILING_BATCH = 20;

    private static final int LONGEST_BACKOFF_MILLIS = 2_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String LABEL = "failing";

    private final SplittableRandom random;
    private final int diskMebibytes;
    private final int bodyBytes;
    private final int tenants;

    /** @param tenants among so many the jobs are spread, in a fair queue; 0 for a plain queue */
    WorkerOutage(SplittableRandom random, int tenants) {
        this.tenants = tenants;
        this.random = random;
        this.diskMebibytes = 32 * random.nextInt(2, 4);
        this.bodyBytes = random.nextInt(1_000, 4_000);
    }

    @Override
    public ClusterSpec adapt(ClusterSpec defaults) {
        return defaults.withSmallHeaps(HEAP_MEBIBYTES).withSmallDisks(diskMebibytes);
    }

    @Override
    public void run(TestCluster cluster) {
        ClientOptions options = ClientOptions.of(cluster.addresses()).withDeadline(TIMEOUT);
        try (FtqClient client = FtqClient.connect(options)) {
            new Steps(cluster, client).run();
        }
    }

    private final class Steps {
        private final TestCluster cluster;
        private final FtqClient client;
        private final BulkJobs jobs;
        private final BulkJobs dead;
        private final BulkJobs results;
        private final BulkJobs small;
        private int pushed;
        private boolean failing = true;
        private boolean paced;

        Steps(TestCluster cluster, FtqClient client) {
            this.cluster = cluster;
            this.client = client;
            this.jobs = new BulkJobs(client, LABEL, bodyBytes);
            this.dead = new BulkJobs(client, LABEL + ".dead", bodyBytes);
            this.results = new BulkJobs(client, "results", Integer.BYTES);
            this.small = new BulkJobs(client, "small", Integer.BYTES);
        }

        void run() {
            client.setOptions(jobs.queue(), new QueueOptions(2, Optional.empty()))
                    .join();
            if (tenants > 0) {
                client.groups(jobs.queue()).makeFair().join();
                client.groups(dead.queue()).makeFair().join();
            }
            step("filling the queue", this::fill);
            step("taking jobs for workers that crash", () -> {
                for (int taken = 0; taken < pushed / 4 && !paced; taken += FAILING_BATCH) {
                    take(jobs, Duration.ofMillis(random.nextInt(500, LONGEST_BACKOFF_MILLIS)));
                }
            });
            step(
                    "failing every job",
                    () -> empty(jobs, job -> Stream.of(BulkJobs.fail(job, random.nextInt(LONGEST_BACKOFF_MILLIS)))));
            step("restarting a node", this::restartOne);
            failing = false;
            for (BulkJobs queue : List.of(jobs, dead)) {
                step(
                        "finishing the jobs of " + queue.queue(),
                        () -> empty(queue, job -> Stream.of(dead.finish(job), results.push(0, 1, PushOptions.NONE))));
            }
            long stored = client.size(results.queue()).join();
            if (!dead.finishedOnce(pushed) || stored != pushed) {
                throw new ViolationException(
                        "not each of " + pushed + " jobs finished once; there are " + stored + " results");
            }
            step("pushing again", () -> Awaitility.await().atMost(TIMEOUT).until(() -> isPushed(PushOptions.NONE)));
        }

        private void step(String what, Runnable action) {
            requireProgress("while " + what, action);
            requireProgress("of the small queue after " + what, () -> {
                client.push(small.queue(), List.of(new byte[Integer.BYTES])).join();
                small.work(1, 1, TIMEOUT, small::finish);
            });
        }

        private void requireProgress(String when, Runnable action) {
            try {
                action.run();
            } catch (CompletionException | IllegalStateException | ConditionTimeoutException e) {
                throw new ViolationException(
                        "no progress " + when + ", with " + pushed + " jobs: " + e.getMessage(), e);
            }
        }

        private void fill() {
            List<PushOptions> kinds = List.of(
                    PushOptions.NONE,
                    PushOptions.NONE.delayedBy(LONGEST_BACKOFF_MILLIS),
                    PushOptions.NONE.expiringAfter(LONGEST_BACKOFF_MILLIS));
            while (isPushed(FaultKind.any(kinds, random))) {
                pushed += BATCH;
            }
            if (pushed == 0) {
                throw new IllegalStateException("the empty cluster has no space");
            }
        }

        private boolean isPushed(PushOptions kind) {
            PushOptions options = tenants == 0 ? kind : kind.inGroup(Label.of("t" + random.nextInt(tenants)));
            Outcome outcome =
                    client.submit(jobs.push(pushed, BATCH, options)).join().outcome();
            if (outcome instanceof Outcome.Rejected refusal && refusal.reason() == Reason.NO_SPACE) {
                return false;
            } else if (outcome instanceof Outcome.Applied) {
                return true;
            }
            throw new IllegalStateException(outcome.toString());
        }

        private List<TakenItem> take(BulkJobs from, Duration lease) {
            try {
                return client.takeItems(
                                List.of(from.queue()),
                                failing ? FAILING_BATCH : BATCH,
                                lease,
                                Duration.ofMillis(200),
                                "worker")
                        .join();
            } catch (CompletionException e) {
                Reason reason = e.getCause() instanceof RejectedException refusal ? refusal.reason() : null;
                if (reason == Reason.NO_SPACE) {
                    paced = true;
                    LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
                } else if (reason != Reason.QUEUE_EMPTY) {
                    throw e;
                }
                return List.of();
            }
        }

        private void empty(BulkJobs queue, Function<TakenItem, Stream<QueueCommand>> settlement) {
            long lastNanos = System.nanoTime();
            while (!(failing && paced)) {
                List<TakenItem> taken = take(queue, Fault.PATIENCE);
                if (!taken.isEmpty()) {
                    client.transaction(taken.stream().flatMap(settlement).toList())
                            .join();
                    lastNanos = System.nanoTime();
                    continue;
                }
                QueueDetails left = client.details(queue.queue()).join();
                if (left.summary().size() + left.delayed() + left.leased() == 0) {
                    return;
                } else if (System.nanoTime() - lastNanos > TIMEOUT.toNanos()) {
                    throw new IllegalStateException("no job is delivered from " + left, new TimeoutException());
                }
            }
        }

        private void restartOne() {
            NodeId node = FaultKind.any(cluster.nodes(), random);
            cluster.kill(node);
            cluster.restart(node);
            cluster.awaitCaughtUp(node);
        }
    }

    @Override
    public String toString() {
        return "jobs of " + bodyBytes + " bytes" + (tenants == 0 ? "" : " from " + tenants + " tenants")
                + " fill disks of " + diskMebibytes + " MiB, and all fail";
    }
}
