package org.ftqueue.it.process;

import org.ftqueue.api.Label;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;

/**
 * Three usual nodes for all classes of tests that a JVM runs, one after the other: most of what a short class costs is the start
 * of its nodes. They end with the JVM. Accounts, sessions and the log stay, so each class gives its users names of their own.
 */
public final class SharedCluster {
    private static final int MOST_QUEUES = 1_000;

    /** Guarded by the class; null if there is none yet, or a test has failed on it. */
    private static TestCluster cluster;

    private SharedCluster() {}

    /** The cluster, whole again. */
    public static synchronized TestCluster take() {
        if (cluster == null) {
            cluster = TestCluster.start(
                    Distribution.ofSystemProperty(), ClusterSpec.ofThree().with(ClusterSpec.Own.SQS_PORT));
        }
        cluster.heal();
        return cluster;
    }

    /**
     * After a test that has failed, since nobody knows what it left behind; and before a minute without them, in which idle nodes
     * cost more than a new start.
     */
    public static synchronized void discard() {
        if (cluster != null) {
            cluster.close();
            cluster = null;
        }
    }

    /** Destroys the queues of whoever had it before; how many ids queues have had so far. */
    public static int destroyQueues() {
        try (FtqClient client = FtqClient.connect(ClientOptions.of(take().addresses()))) {
            int last = client.create(Label.of("the last of a class")).join();
            for (QueueSummary queue : client.list("*", 0, MOST_QUEUES).join().queues()) {
                client.destroy(QueueRef.of(queue.id()), false).join();
            }
            return last;
        }
    }
}
