package org.ftqueue.it.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.it.check.Verdict;

/** Compares the digests of all nodes at one position. */
public final class Replicas {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

    private Replicas() {}

    /** All nodes must be running. */
    public static Verdict verdict(TestCluster cluster, FtqClient client) {
        Outcome outcome = client.digest()
                .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .outcome();
        if (!(outcome instanceof Outcome.Applied applied)) {
            return new Verdict.Undecided("replicas: no position to compare them at: " + outcome);
        }
        long index = applied.position().index();
        List<String> digests = new ArrayList<>();
        for (NodeId node : cluster.nodes()) {
            Digest digest = await(cluster, node, index);
            digests.add("chain " + digest.chainHex() + " content " + digest.contentHex());
        }
        return digests.stream().distinct().count() == 1
                ? new Verdict.Passed()
                : new Verdict.Violated(List.of(
                        "replicas: digests at entry " + index + " of " + cluster.nodes() + " differ: " + digests));
    }

    private static Digest await(TestCluster cluster, NodeId node, long index) {
        return Awaitility.await("digest of " + node + " at entry " + index)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions()
                .until(
                        () -> NodeProbe.digest(cluster.home(node), index, ANSWER_TIME)
                                .join(),
                        digest -> true);
    }
}
