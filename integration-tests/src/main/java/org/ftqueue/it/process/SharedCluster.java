package org.ftqueue.it.process;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that the test classes of a JVM use one after the other. Each starts when it is needed, and stops when it is idle.
 * Accounts, sessions and the log stay, so each class gives its users names of their own. Thread-safe.
 */
public enum SharedCluster {
    /** In this JVM; for all tests that need nothing more. */
    ONE_NODE(ClusterSpec.inThisJvm(1)),
    /** In this JVM; for tests that need followers. */
    THREE_NODES(ClusterSpec.inThisJvm(3)),
    /** Three processes, for tests that kill or pause one. */
    PROCESSES(ClusterSpec.ofThree().withElectionTimeout(1_000));

    private static final int MOST_QUEUES = 1_000;

    /** Idling for longer would cost a large part of a new start. */
    private static final Executor WHEN_IDLE = CompletableFuture.delayedExecutor(20, TimeUnit.SECONDS);

    private final ClusterSpec spec;
    private @Nullable TestCluster cluster;
    private long uses;

    SharedCluster(ClusterSpec spec) {
        this.spec = spec.with(ClusterSpec.Own.SQS_PORT);
    }

    public ClusterSpec spec() {
        return spec;
    }

    /** Returns the cluster, whole again. It runs at least until {@link #release}. */
    public synchronized TestCluster take() {
        uses++;
        if (cluster == null) {
            cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
        }
        cluster.heal();
        return cluster;
    }

    /** Stops the cluster unless it is taken again within 20 s. Called after each test class. */
    public void release() {
        release(WHEN_IDLE);
    }

    synchronized void release(Executor later) {
        long usesSoFar = uses;
        later.execute(() -> discardIfUnused(usesSoFar));
    }

    private synchronized void discardIfUnused(long usesSoFar) {
        if (uses == usesSoFar) {
            discard();
        }
    }

    /** Stops the cluster, so that the next test gets a new one. */
    public synchronized void discard() {
        TestCluster old = cluster;
        cluster = null;
        if (old != null) {
            old.close();
        }
    }

    /** Destroys the queues of whoever had it before; how many ids queues have had so far. */
    public int destroyQueues() {
        try (FtqClient client = FtqClient.connect(ClientOptions.of(take().addresses()))) {
            int last = client.create(Label.of("the last of a class")).join();
            for (QueueSummary queue : client.list("*", 0, MOST_QUEUES).join().queues()) {
                try {
                    client.destroy(QueueRef.of(queue.id()), false).join();
                } catch (CompletionException failure) {
                    // The keys of an import have gone with their queue.
                    if (!(failure.getCause() instanceof RejectedException refusal
                            && refusal.reason() == Reason.NO_SUCH_QUEUE)) {
                        throw failure;
                    }
                }
            }
            return last;
        }
    }
}
