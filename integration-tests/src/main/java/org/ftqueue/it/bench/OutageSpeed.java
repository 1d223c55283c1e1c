package org.ftqueue.it.bench;

import java.io.IOException;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/**
 * Measures a cluster whose workers fail, on three new nodes with heaps of 1 GiB. Throws if a job was lost, repeated or refused, or a node
 * failed. A missed aim only shows in the table.
 */
public final class OutageSpeed {
    private static final int HEAP_MEBIBYTES = 1_024;

    private OutageSpeed() {}

    /** Runs it at a percentage of the full size. */
    public static void main(String[] args) throws IOException, InterruptedException {
        double scale = Parts.numbers(args).stream().findFirst().orElse(100.0) / 100;
        Table table = new Table("what | measured | aim");
        ClusterSpec spec = ClusterSpec.ofThree().withSmallHeaps(HEAP_MEBIBYTES);
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
                FtqClient client =
                        FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(OutageRun.TIMEOUT))) {
            client.call(ManagementOps.SET_LIMITS, new QueueCommand.SetLimits(QueueLimits.OF_NEW_CLUSTER))
                    .join();
            new FailingJobs(new OutageRun(cluster, client, new NodeMeter(cluster), scale, table)).measure();
            cluster.assertNoneDied();
        } finally {
            System.out.print("\n" + table);
        }
        System.exit(0);
    }
}
