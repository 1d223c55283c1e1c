package org.ftqueue.admin;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.connection.ClientThreads;
import org.ftqueue.internal.connection.NodeLink;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.NodeClocks;
import org.ftqueue.report.NodeDisk;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.RaftTransport;
import org.ftqueue.wire.BackupAges;
import org.ftqueue.wire.ClocksCodec;
import org.ftqueue.wire.DiskCodec;
import org.ftqueue.wire.LogEnd;
import org.ftqueue.wire.LogEndCodec;
import org.ftqueue.wire.SpaceCodec;
import org.ftqueue.wire.TransportCodec;
import org.ftqueue.wire.WorkerList;
import org.ftqueue.wire.WorkerListCodec;

/**
 * Asks one certain node something, on a connection of its own. Fails with {@link RejectedException} if there is no trust between
 * the two.
 */
public final class NodeProbe {
    private static final long CORRELATION = 1;

    private NodeProbe() {}

    /** How the node sees itself and its peers; {@link UnavailableException} if it does not say so in time. */
    public static CompletableFuture<NodeStatus> status(NodeAddress node, Duration timeout) {
        return status(ClientThreads.SOCKETS, node, timeout);
    }

    /** The same, asked by a process that has event threads of its own. */
    public static CompletableFuture<NodeStatus> status(Sockets sockets, NodeAddress node, Duration timeout) {
        return ask(
                sockets,
                node,
                timeout,
                welcome -> new ClientFrame.AskStatus(CORRELATION, true),
                (welcome, answer) -> StatusCodec.decodeStatus(answer.reply(), true));
    }

    /** @param clusterId from the welcome, which has it also while a restarted node has not applied its log */
    record Report(NodeAddress address, Optional<UUID> clusterId, NodeStatus status) {}

    static CompletableFuture<Report> report(NodeAddress node, Duration timeout) {
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.AskStatus(CORRELATION, true),
                (welcome, answer) -> {
                    NodeStatus status = StatusCodec.decodeStatus(answer.reply(), true);
                    return new Report(node, welcome.clusterId().or(status::clusterId), status);
                });
    }

    /** Who belongs to the cluster, as the node has it; {@link UnavailableException} if it does not say so in time. */
    public static CompletableFuture<Membership> membership(NodeAddress node, Duration timeout) {
        return introduction(ClientThreads.SOCKETS, node, timeout).thenApply(NodeInfo::membership);
    }

    /** Who the node is, and who belongs to its cluster; asked by a process that has event threads of its own. */
    public static CompletableFuture<NodeInfo> introduction(Sockets sockets, NodeAddress node, Duration timeout) {
        return introduction(sockets, node, timeout, certificate -> {});
    }

    /**
     * The same, for a node that has to know which certificate is behind the answer or the refusal.
     *
     * @param presented gets the certificate of this very connection before the result completes, if the handshake has succeeded
     */
    public static CompletableFuture<NodeInfo> introduction(
            Sockets sockets, NodeAddress node, Duration timeout, Consumer<X509Certificate> presented) {
        return ask(
                sockets,
                node,
                timeout,
                presented,
                welcome -> new ClientFrame.AskMembers(CORRELATION),
                (welcome, answer) -> new NodeInfo(
                        welcome.node(),
                        welcome.cluster(),
                        welcome.clusterId(),
                        welcome.levels(),
                        StatusCodec.decodeMembership(answer.reply())));
    }

    /**
     * The certificates that are revoked in the replica of one node, which may be behind.
     *
     * @param index of the last log entry that the node had applied
     */
    public record Revocations(NodeId node, long index, List<RevokedCertificate> certificates) {}

    /** Reads the revoked certificates without a leader; needs an admin or a member. */
    public static CompletableFuture<Revocations> revocations(Sockets sockets, NodeAddress node, Duration timeout) {
        byte[] query = AccessCodec.encode(new AccessCommand.Query.RevokedCertificates());
        return ask(
                sockets,
                node,
                timeout,
                welcome -> new ClientFrame.StaleRead(CORRELATION, Machine.ACCESS, query),
                (welcome, answer) -> new Revocations(
                        welcome.node(),
                        answer.position().index(),
                        AccessCodec.decodeRevokedCertificates(answer.reply())));
    }

    /** Reads from the replica of one node the next page of the queues that the caller may read. It needs no leader. */
    public static CompletableFuture<QueueDetails.Page> queues(NodeAddress node, int afterId, Duration timeout) {
        byte[] query = QueueOps.encode(new Query.DescribeAll(new Query.ListQueues("*", afterId, Query.MAX_PAGE)));
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.StaleRead(CORRELATION, Machine.QUEUE, query),
                (welcome, answer) -> ManagementOps.DESCRIBE_ALL.decodeReply(answer.reply()));
    }

    /** The digests that the node took at this index; {@link RejectedException} while it has none. */
    public static CompletableFuture<Digest> digest(NodeAddress node, long index, Duration timeout) {
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.AskDigest(CORRELATION, index),
                (welcome, answer) -> StatusCodec.decodeDigest(answer.reply()));
    }

    /** Asks how full the heap and the disk of a node are. It needs an admin. */
    public static CompletableFuture<NodeSpace> space(NodeAddress node, Duration timeout) {
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.AskSpace(CORRELATION),
                (welcome, answer) -> SpaceCodec.decode(answer.reply()));
    }

    /** Asks a node of 0.10.0 or later when it last served a complete backup. */
    public static CompletableFuture<BackupAges> backups(NodeAddress node, Duration timeout) {
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.AskBackups(CORRELATION),
                (welcome, answer) -> BackupAges.decode(answer.reply()));
    }

    /** Reads from the replica of one node whether access control is on, and the grants that the caller may see. */
    public static CompletableFuture<AccessRules> accessRules(NodeAddress node, Duration timeout) {
        byte[] query = AccessCodec.encode(new AccessCommand.Query.Show());
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.StaleRead(CORRELATION, Machine.ACCESS, query),
                (welcome, answer) -> AccessCodec.decodeRules(answer.reply()));
    }

    /** Asks how fast the disk of a node is. */
    public static CompletableFuture<NodeDisk> disk(NodeAddress node, Duration timeout) {
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.AskDisk(CORRELATION),
                (welcome, answer) -> DiskCodec.decode(answer.reply()));
    }

    /** Asks which transport a node uses for Raft. */
    public static CompletableFuture<RaftTransport> transport(NodeAddress node, Duration timeout) {
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.AskTransport(CORRELATION),
                (welcome, answer) -> TransportCodec.decode(answer.reply()));
    }

    /** Asks a node how far the clocks of the members differ. */
    public static CompletableFuture<NodeClocks> clocks(NodeAddress node, Duration timeout) {
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.AskClocks(CORRELATION),
                (welcome, answer) -> ClocksCodec.decode(answer.reply()));
    }

    /**
     * Asks a node for the last entry of its log.
     *
     * @return fails with {@link RejectedException} while the log is empty or not open
     */
    public static CompletableFuture<LogEnd> logEnd(NodeAddress node, Duration timeout) {
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                welcome -> new ClientFrame.AskLogEnd(CORRELATION),
                (welcome, answer) -> LogEndCodec.decode(answer.reply()));
    }

    /**
     * Asks a node for the workers that are connected to it, of one queue or of all that the caller may read.
     *
     * @return fails with {@link RejectedException} if the queue does not exist or may not be read
     */
    public static CompletableFuture<WorkerList> workers(NodeAddress node, Optional<Label> queue, Duration timeout) {
        return workers(ClientThreads.SOCKETS, node, queue, timeout);
    }

    /** The same, asked by a process that has event threads of its own. */
    public static CompletableFuture<WorkerList> workers(
            Sockets sockets, NodeAddress node, Optional<Label> queue, Duration timeout) {
        return ask(
                sockets,
                node,
                timeout,
                welcome -> new ClientFrame.AskWorkers(CORRELATION, queue),
                (welcome, answer) -> WorkerListCodec.decode(answer.reply()));
    }

    private static <T> CompletableFuture<T> ask(
            Sockets sockets,
            NodeAddress node,
            Duration timeout,
            Function<NodeFrame.Welcome, ClientFrame> question,
            BiFunction<NodeFrame.Welcome, Outcome.Applied, T> decode) {
        return ask(sockets, node, timeout, certificate -> {}, question, decode);
    }

    private static <T> CompletableFuture<T> ask(
            Sockets sockets,
            NodeAddress node,
            Duration timeout,
            Consumer<X509Certificate> presented,
            Function<NodeFrame.Welcome, ClientFrame> question,
            BiFunction<NodeFrame.Welcome, Outcome.Applied, T> decode) {
        CompletableFuture<T> result = new CompletableFuture<>();
        EventThread thread = sockets.nextThread();
        thread.execute(() -> {
            Asking<T> asking = new Asking<>(presented, question, decode, result, thread, timeout);
            asking.link = NodeLink.connect(sockets, thread, node, "ftq probe", asking);
            asking.startTimer();
        });
        return result;
    }

    private static final class Asking<T> implements NodeLink.Listener {
        private final Consumer<X509Certificate> presented;
        private final Function<NodeFrame.Welcome, ClientFrame> question;
        private final BiFunction<NodeFrame.Welcome, Outcome.Applied, T> decode;
        private final CompletableFuture<T> result;
        private final EventThread thread;
        private final Duration timeout;
        private EventThread.Timer timer;
        private NodeLink link;
        private NodeFrame.Welcome welcome;

        Asking(
                Consumer<X509Certificate> presented,
                Function<NodeFrame.Welcome, ClientFrame> question,
                BiFunction<NodeFrame.Welcome, Outcome.Applied, T> decode,
                CompletableFuture<T> result,
                EventThread thread,
                Duration timeout) {
            this.presented = presented;
            this.question = question;
            this.decode = decode;
            this.result = result;
            this.thread = thread;
            this.timeout = timeout;
        }

        void startTimer() {
            timer = thread.schedule(
                    timeout.toMillis(),
                    () -> link.drop(link.address() + " did not answer in " + timeout.toMillis() + " ms"));
        }

        /** Each of the two nodes has the whole time. */
        @Override
        public void relayed() {
            timer.cancel();
            startTimer();
        }

        @Override
        public void frame(NodeFrame frame) {
            if (frame instanceof NodeFrame.Welcome first) {
                welcome = first;
                link.certificate().ifPresent(presented);
                if (link.requireCertifiedId(first)) {
                    link.send(question.apply(first));
                }
            } else if (frame instanceof NodeFrame.Answer answer) {
                try {
                    if (answer.outcome() instanceof Outcome.Applied applied) {
                        result.complete(decode.apply(welcome, applied));
                    } else if (answer.outcome() instanceof Outcome.Rejected rejected) {
                        result.completeExceptionally(new RejectedException(rejected));
                    }
                } catch (RuntimeException e) {
                    result.completeExceptionally(e);
                }
                link.drop("the question was answered");
            }
        }

        @Override
        public void burstEnded() {
            link.flush();
        }

        @Override
        public void down(String why) {
            if (welcome == null) {
                link.certificate().ifPresent(presented);
            }
            result.completeExceptionally(
                    link.denied() ? new RejectedException(Reason.ACCESS_DENIED, why) : new UnavailableException(why));
        }
    }
}
