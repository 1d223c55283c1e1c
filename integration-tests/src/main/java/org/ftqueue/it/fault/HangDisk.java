package org.ftqueue.it.fault;

import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.TestCluster;

/** Each write of these nodes waits, and nothing else is wrong. Healed when the disks go on and the nodes have caught up. */
record HangDisk(TestCluster cluster, List<NodeId> nodes) implements Fault {
    @Override
    public void inject() {
        nodes.forEach(cluster::stallDisk);
    }

    @Override
    public void heal() {
        nodes.forEach(cluster::releaseDisk);
        nodes.forEach(cluster::awaitCaughtUp);
    }

    @Override
    public String toString() {
        return "the disk of " + nodes + " hangs";
    }
}
