package org.ftqueue.it.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.link.Condition;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.ordering.raft.disk.RaftDirectory;

/**
 * Injects a fault into a node that joins. A follower loses its disk and starts with {@code --join}. An operator asks for the
 * replacement, and repeats that until it succeeds. The fault comes when the node has stored its first data; narrow links keep it
 * from finishing before. A fault {@link AtFirstWrite} comes while it stores them. Healed when the node is a member
 * and has caught up.
 */
final class DuringJoin implements Fault {
    private static final Condition NARROW = Condition.narrow(32 << 10);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int RETRY_MILLIS = 500;

    private final TestCluster cluster;
    private final NodeId node;
    private final Fault fault;
    private final FutureTask<Boolean> readmission = new FutureTask<>(this::readmit);

    DuringJoin(TestCluster cluster, NodeId node, Fault fault) {
        this.cluster = cluster;
        this.node = node;
        this.fault = fault;
    }

    @Override
    public void inject() {
        cluster.startAnew(node);
        Awaitility.await(node + " to wait to be added").atMost(PATIENCE).until(this::isWaiting);
        if (fault instanceof AtFirstWrite atWrite) {
            atWrite.arm();
            startOperator();
            atWrite.inject();
        } else {
            injectAfterFirstData();
        }
    }

    private boolean isWaiting() {
        cluster.assertNoneDied();
        return cluster.status(node)
                .filter(status -> status.state().equals(NodeStatus.WAITING))
                .isPresent();
    }

    private void startOperator() {
        Thread operator = new Thread(readmission, "operator");
        operator.setDaemon(true);
        operator.start();
    }

    private void injectAfterFirstData() {
        Set<Link> links = FaultKind.between(List.of(node), cluster);
        cluster.links().set(links, NARROW);
        try {
            startOperator();
            Awaitility.await(node + " to get its first data")
                    .atMost(PATIENCE)
                    .pollInterval(POLL)
                    .until(this::hasData);
            fault.inject();
            if (readmission.isDone()) {
                fault.heal();
                throw new IllegalStateException("the replacement of " + node + " was over before the fault came");
            }
        } finally {
            cluster.links().set(links, Condition.GOOD);
        }
    }

    /** Chunks come first, if there are any. Otherwise the leader's first request makes the node store a term. */
    private boolean hasData() throws IOException {
        // The process may not have made its directory yet.
        boolean started =
                !RaftDirectory.in(cluster.dataOf(node).resolve("raft")).isEmpty();
        return (started && new StoredChunks(cluster, node).bytes() > 0)
                || cluster.status(node).filter(status -> status.term() > 0).isPresent();
    }

    private boolean readmit() throws InterruptedException {
        while (!new Operator(cluster).tryReadmit(node)) {
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
        return true;
    }

    @Override
    public void heal() {
        try {
            fault.heal();
            readmission.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(node + " did not become a member again: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + node + " joined", e);
        } finally {
            readmission.cancel(true);
        }
    }

    @Override
    public String toString() {
        return fault + " while it joins";
    }
}
