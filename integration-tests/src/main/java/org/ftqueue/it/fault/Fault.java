package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.it.link.Condition;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;

/** Something done to a running cluster that can be undone. */
public interface Fault {
    /** For a busy machine. */
    Duration PATIENCE = Duration.ofMinutes(2);

    /** Returns when the fault is there. */
    void inject();

    /** The exact inverse. */
    void heal();

    /** SIGKILL; healed by a restart on what the node left on disk. */
    record KillNode(TestCluster cluster, NodeId node) implements Fault {
        public KillNode {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(node, "node");
        }

        @Override
        public void inject() {
            cluster.kill(node);
        }

        @Override
        public void heal() {
            cluster.restart(node);
            cluster.awaitCaughtUp(node);
        }

        @Override
        public String toString() {
            return "kill " + node;
        }
    }

    /** SIGKILL to several nodes, one right after the other; healed by starting all of them again. */
    record KillNodes(TestCluster cluster, List<NodeId> nodes) implements Fault {
        public KillNodes {
            Objects.requireNonNull(cluster, "cluster");
            nodes = List.copyOf(nodes);
        }

        @Override
        public void inject() {
            nodes.forEach(cluster::kill);
        }

        @Override
        public void heal() {
            nodes.forEach(cluster::restart);
            nodes.forEach(cluster::awaitCaughtUp);
        }

        @Override
        public String toString() {
            return "kill " + nodes;
        }
    }

    /** Nodes whose power is cut: SIGKILL, and what they had not forced to their disks is gone; healed by a new start. */
    record CutPower(TestCluster cluster, List<NodeId> nodes) implements Fault {
        public CutPower {
            Objects.requireNonNull(cluster, "cluster");
            nodes = List.copyOf(nodes);
        }

        @Override
        public void inject() {
            cluster.cutPower(nodes);
        }

        @Override
        public void heal() {
            nodes.forEach(cluster::restart);
            nodes.forEach(cluster::awaitCaughtUp);
        }

        @Override
        public String toString() {
            return "no power for " + nodes;
        }
    }

    /** A node whose disk fails under it, and that must end by itself; healed by a new start when the disk can be written again. */
    record FailDisk(TestCluster cluster, NodeId node) implements Fault {
        /** {@code EX_IOERR} of {@code sysexits.h}. */
        static final int HALTED = 74;

        public FailDisk {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(node, "node");
        }

        @Override
        public void inject() {
            cluster.failDisk(node);
        }

        @Override
        public void heal() {
            int code = cluster.awaitEnded(node);
            if (code != HALTED) {
                throw new IllegalStateException(node + " ended with " + code + " when its disk failed");
            }
            cluster.mendDisk(node);
            cluster.restart(node);
            cluster.awaitCaughtUp(node);
        }

        @Override
        public String toString() {
            return "the disk of " + node + " fails";
        }
    }

    /** A node that dies, and nothing is left of its disk; healed when a new machine has taken its place. */
    record LoseDisk(TestCluster cluster, NodeId node) implements Fault {
        public LoseDisk {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(node, "node");
        }

        @Override
        public void inject() {
            cluster.loseDisk(node);
        }

        @Override
        public void heal() {
            cluster.startWaiting(node);
            // It may still be starting, and the leader does not wait long for the answer of who is to join.
            Awaitility.await(node + " to take its place")
                    .atMost(PATIENCE)
                    .until(() -> new Operator(cluster).tryReadmit(node));
            cluster.awaitCaughtUp(node);
        }

        @Override
        public String toString() {
            return "the disk of " + node + " is lost";
        }
    }

    /** SIGSTOP; healed by SIGCONT. */
    record PauseNode(TestCluster cluster, NodeId node) implements Fault {
        public PauseNode {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(node, "node");
        }

        @Override
        public void inject() {
            cluster.pause(node);
        }

        @Override
        public void heal() {
            cluster.resume(node);
        }

        @Override
        public String toString() {
            return "pause " + node;
        }
    }

    /** SIGSTOP to several nodes, one right after the other; healed by SIGCONT to all of them. */
    record PauseNodes(TestCluster cluster, List<NodeId> nodes) implements Fault {
        public PauseNodes {
            Objects.requireNonNull(cluster, "cluster");
            nodes = List.copyOf(nodes);
        }

        @Override
        public void inject() {
            nodes.forEach(cluster::pause);
        }

        @Override
        public void heal() {
            nodes.forEach(cluster::resume);
        }

        @Override
        public String toString() {
            return "pause " + nodes;
        }
    }

    /** The cable of a node's host is out: packets vanish, to and from its clients, too; healed when it is in again. */
    record Unplug(TestCluster cluster, NodeId node) implements Fault {
        public Unplug {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(node, "node");
        }

        @Override
        public void inject() {
            cluster.unplug(node);
        }

        @Override
        public void heal() {
            cluster.plugIn(node);
            cluster.awaitCaughtUp(node);
        }

        @Override
        public String toString() {
            return "unplug " + node;
        }
    }

    /** SIGTERM and a new start, one node after the other; healed when the last one is back. */
    record RestartInTurn(TestCluster cluster) implements Fault {
        public RestartInTurn {
            Objects.requireNonNull(cluster, "cluster");
        }

        @Override
        public void inject() {
            for (NodeId node : cluster.nodes()) {
                cluster.terminate(node);
                cluster.restart(node);
                cluster.awaitCaughtUp(node);
            }
        }

        @Override
        public void heal() {
            // Every node is back already.
        }

        @Override
        public String toString() {
            return "restart " + cluster.nodes() + " in turn";
        }
    }

    /**
     * Links in another condition; healed when they are good again and every node has caught up.
     *
     * @param shape what it looks like from above
     * @param reset break their connections before that, so that answers on their way are lost for good
     */
    record ChangeLinks(TestCluster cluster, String shape, Set<Link> changed, Condition condition, boolean reset)
            implements Fault {
        public ChangeLinks {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(condition, "condition");
            changed = Set.copyOf(changed);
        }

        @Override
        public void inject() {
            cluster.links().set(changed, condition);
        }

        @Override
        public void heal() {
            if (reset) {
                cluster.links().reset(changed);
            }
            cluster.links().set(changed, Condition.GOOD);
            cluster.nodes().forEach(cluster::awaitCaughtUp);
        }

        @Override
        public String toString() {
            return shape + " " + condition;
        }
    }

    /** Connections that break all at once, with whatever is on its way; healed when every node has caught up. */
    record ResetLinks(TestCluster cluster, Set<Link> reset) implements Fault {
        public ResetLinks {
            Objects.requireNonNull(cluster, "cluster");
            reset = Set.copyOf(reset);
        }

        @Override
        public void inject() {
            cluster.links().reset(reset);
        }

        @Override
        public void heal() {
            cluster.nodes().forEach(cluster::awaitCaughtUp);
        }

        @Override
        public String toString() {
            return "all connections between nodes reset";
        }
    }

    /** Links that are cut and good in turn, many times a second. */
    record FlapLinks(TestCluster cluster, String shape, Set<Link> flapping, Turns turns) implements Fault {
        public FlapLinks {
            Objects.requireNonNull(cluster, "cluster");
            flapping = Set.copyOf(flapping);
        }

        @Override
        public void inject() {
            turns.start(
                    () -> cluster.links().set(flapping, Condition.CUT),
                    () -> cluster.links().set(flapping, Condition.GOOD));
        }

        @Override
        public void heal() {
            turns.stop();
            cluster.links().set(flapping, Condition.GOOD);
            cluster.nodes().forEach(cluster::awaitCaughtUp);
        }

        @Override
        public String toString() {
            return shape + " cut and good in turn";
        }
    }

    /** Processes that do nothing but compute, twice as many as the machine has processors. */
    record StarveProcessors(TestCluster cluster, CpuLoad hogs) implements Fault {
        public StarveProcessors {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(hogs, "hogs");
        }

        @Override
        public void inject() {
            hogs.start(2 * Runtime.getRuntime().availableProcessors());
        }

        @Override
        public void heal() {
            hogs.stop();
            cluster.nodes().forEach(cluster::awaitCaughtUp);
        }

        @Override
        public String toString() {
            return "every processor busy with something else";
        }
    }

    /** Connections to every node that say nothing, or that ask and never read. */
    record CrowdPorts(TestCluster cluster, String who, IdleConnections crowd) implements Fault {
        public CrowdPorts {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(crowd, "crowd");
        }

        @Override
        public void inject() {
            crowd.arrive(cluster.nodes().stream().map(cluster::home).toList());
        }

        @Override
        public void heal() {
            crowd.leave();
        }

        @Override
        public String toString() {
            return who;
        }
    }

    /** Another node is asked to lead, again and again. */
    record HandOver(TestCluster cluster, Turns turns) implements Fault {
        public HandOver {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(turns, "turns");
        }

        @Override
        public void inject() {
            turns.start(this::handOver, this::handOver);
        }

        private void handOver() {
            try {
                new Operator(cluster).admin().handOver(Optional.empty());
            } catch (RejectedException | UnavailableException notNow) {
                // The one that leads has reasons to go on.
            } catch (InterruptedException healed) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void heal() {
            turns.stop();
            cluster.nodes().forEach(cluster::awaitCaughtUp);
        }

        @Override
        public String toString() {
            return "leadership handed over again and again";
        }
    }
}
