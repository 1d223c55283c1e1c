package org.ftqueue.it.bench;

import java.util.List;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.link.Links;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/** FTQueue as it ships: {@code FtqClient}, sessions, exactly once, replicated answers. */
public final class FtqSystem implements LinkedSystem {
    static final String NAME = "FTQueue";

    private final TestCluster cluster;

    public FtqSystem(Distribution distribution) {
        this(distribution, ClusterSpec.ofThree());
    }

    FtqSystem(Distribution distribution, ClusterSpec spec) {
        cluster = TestCluster.start(distribution, spec);
        try {
            cluster.awaitLeader();
        } catch (RuntimeException e) {
            // Its nodes would disturb the next measurement.
            cluster.close();
            throw e;
        }
    }

    public List<NodeAddress> addresses() {
        return cluster.addresses();
    }

    /** Returns the process ids of the nodes. */
    List<Long> pids() {
        return cluster.nodes().stream().map(cluster::pid).toList();
    }

    /** Returns the address at which a node is reached through no link. */
    NodeAddress home(int node) {
        return cluster.home(cluster.nodes().get(node));
    }

    /** One more, to be closed. */
    FtqClient client() {
        return FtqClient.connect(ClientOptions.of(addresses()));
    }

    @Override
    public FtqTarget connect(int connections) {
        return FtqTarget.connect(cluster.addresses(), connections);
    }

    @Override
    public Links links() {
        return cluster.links();
    }

    @Override
    public int leader() {
        return cluster.nodes().indexOf(cluster.awaitLeader());
    }

    @Override
    public FtqTarget connectTo(int node, int connections) {
        NodeAddress home = home(node);
        return FtqTarget.connect(ClientOptions.of(List.of(home)).withOnlyThese().withFollowLeader(false), connections);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
