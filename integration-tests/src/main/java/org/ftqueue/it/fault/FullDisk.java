package org.ftqueue.it.fault;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.TestCluster;

/**
 * Another program takes the last byte of these nodes' disks. A node may exit with code 74, also shortly after the space is back. It is
 * then restarted once, as a service manager would do. Healed when the nodes have caught up.
 *
 * @param crash whether the nodes are killed before the space is back, so that they must start on what their failed writes left
 */
record FullDisk(TestCluster cluster, List<NodeId> nodes, boolean crash) implements Fault {
    @Override
    public void inject() {
        nodes.forEach(cluster::fillDisk);
    }

    @Override
    public void heal() {
        List<NodeId> killed = new ArrayList<>();
        for (NodeId node : nodes) {
            // A node may exit while the one before it is being killed.
            if (crash && !cluster.hasExited(node)) {
                cluster.kill(node);
                killed.add(node);
            }
        }
        nodes.forEach(cluster::releaseDisk);
        killed.forEach(cluster::restart);
        List<NodeId> mayExit = new ArrayList<>(nodes);
        mayExit.removeAll(killed);
        while (true) {
            try {
                nodes.forEach(cluster::awaitCaughtUp);
                return;
            } catch (IllegalStateException e) {
                NodeId exited =
                        mayExit.stream().filter(cluster::hasExited).findFirst().orElseThrow(() -> e);
                mayExit.remove(exited);
                restart(exited);
            }
        }
    }

    private void restart(NodeId node) {
        int code = cluster.awaitEnded(node);
        if (code != FailDisk.HALTED) {
            throw new ViolationException(node + " exited with code " + code + " on a full disk");
        }
        cluster.restart(node);
    }

    @Override
    public String toString() {
        return "the disk of " + nodes + " is full" + (crash ? " until kill -9" : "");
    }
}
