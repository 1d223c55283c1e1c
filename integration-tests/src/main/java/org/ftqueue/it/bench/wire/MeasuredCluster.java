package org.ftqueue.it.bench.wire;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/** Three node processes, and a client beside those that are measured which makes what they need. */
final class MeasuredCluster implements AutoCloseable {
    private static final int BATCH = 1_000;

    private final TestCluster cluster;
    private final FtqClient owner;
    private Optional<ChatAccounts> accounts = Optional.empty();
    private int made;

    /** The node that leads. */
    record Leader(NodeId id, long pid, Endpoints endpoints) {

        NodeAddress address(Protocol protocol) {
            return protocol.address(endpoints);
        }

        /** Processor time since it started, in nanoseconds. */
        long processorNanos() {
            return ProcessorTime.nanosOf(ProcessHandle.of(pid).orElseThrow());
        }
    }

    MeasuredCluster(Distribution distribution) {
        cluster = TestCluster.start(distribution, ClusterSpec.ofThree());
        owner = FtqClient.connect(ClientOptions.of(cluster.addresses()));
    }

    /** For what is not measured. */
    FtqClient owner() {
        return owner;
    }

    /** Made when they are first asked for. */
    ChatAccounts accounts() {
        if (accounts.isEmpty()) {
            accounts = Optional.of(ChatAccounts.create(owner));
        }
        return accounts.get();
    }

    /** Waits for it. */
    Leader leader() {
        NodeId id = cluster.awaitLeader();
        NodeStatus status = cluster.status(id).orElseThrow(() -> new IllegalStateException(id + " no longer answers"));
        Endpoints endpoints = status.peers().stream()
                .filter(peer -> peer.id().equals(id))
                .findFirst()
                .orElseThrow()
                .endpoints();
        return new Leader(id, status.pid(), endpoints);
    }

    /** The id of a new queue that holds at least so many of these items. */
    int queueOf(long items, byte[] item) {
        made++;
        int id = owner.create(Label.of("wire " + made)).join();
        List<byte[]> batch = Collections.nCopies(BATCH, item);
        for (long pushed = 0; pushed < items; pushed += BATCH) {
            owner.push(QueueRef.of(id), batch).join();
        }
        return id;
    }

    /** Deletes a queue with what is in it. */
    void destroy(int queue) {
        owner.destroy(QueueRef.of(queue), false).join();
    }

    @Override
    public void close() {
        accounts.ifPresent(ChatAccounts::close);
        owner.close();
        cluster.close();
    }
}
