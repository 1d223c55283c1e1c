package org.ftqueue.it.fault;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.TestCluster;

/**
 * SIGTERM to nodes whose log writers are stuck in a write. Ratis gives up waiting for its writer after 3 s, and closes the log from
 * another thread. Healed when the disks go on, the nodes have exited, and they have started again on the same logs.
 */
record StopOnStalledDisk(TestCluster cluster, List<NodeId> nodes) implements Fault {
    /** More than a block of the file system, so that the write that is stuck spans two. */
    private static final int ITEM_BYTES = 5_000;

    private static final int UNTIL_NEXT_WRITE_MILLIS = 200;

    StopOnStalledDisk {
        nodes = List.copyOf(nodes);
    }

    @Override
    public void inject() {
        try (LogFiller filler = new LogFiller(cluster, ITEM_BYTES)) {
            filler.awaitLogged(ITEM_BYTES);
            nodes.forEach(cluster::stallDisk);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(UNTIL_NEXT_WRITE_MILLIS));
            nodes.forEach(cluster::beginTermination);
        }
    }

    @Override
    public void heal() {
        nodes.forEach(cluster::releaseDisk);
        for (NodeId node : nodes) {
            int code = cluster.awaitEnded(node);
            if (code != 0 && code != FailDisk.HALTED) {
                throw new ViolationException(node + " exited with code " + code + " after SIGTERM");
            }
        }
        nodes.forEach(cluster::restart);
        nodes.forEach(cluster::awaitCaughtUp);
    }

    @Override
    public String toString() {
        return "SIGTERM to " + nodes + " on a stalled disk";
    }
}
