package org.ftqueue.client;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.ftqueue.api.Digest;
import org.ftqueue.api.Membership;
import org.ftqueue.api.NodeStatus;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.env.EventThread;
import org.ftqueue.env.Sockets;
import org.ftqueue.wire.ClientFrame;
import org.ftqueue.wire.NodeFrame;
import org.ftqueue.wire.StatusCodec;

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
                new ClientFrame.AskStatus(CORRELATION),
                (welcome, reply) -> StatusCodec.decodeStatus(reply));
    }

    /** @param clusterId from the welcome, which has it also while a restarted node has not applied its log */
    record Report(NodeAddress address, Optional<UUID> clusterId, NodeStatus status) {}

    static CompletableFuture<Report> report(NodeAddress node, Duration timeout) {
        return ask(ClientThreads.SOCKETS, node, timeout, new ClientFrame.AskStatus(CORRELATION), (welcome, reply) -> {
            NodeStatus status = StatusCodec.decodeStatus(reply);
            return new Report(node, welcome.clusterId().or(status::clusterId), status);
        });
    }

    /** Who belongs to the cluster, as the node has it; {@link UnavailableException} if it does not say so in time. */
    public static CompletableFuture<Membership> membership(NodeAddress node, Duration timeout) {
        return introduction(ClientThreads.SOCKETS, node, timeout).thenApply(NodeInfo::membership);
    }

    /** Who the node is, and who belongs to its cluster; asked by a process that has event threads of its own. */
    public static CompletableFuture<NodeInfo> introduction(Sockets sockets, NodeAddress node, Duration timeout) {
        return ask(
                sockets,
                node,
                timeout,
                new ClientFrame.AskMembers(CORRELATION),
                (welcome, reply) -> new NodeInfo(
                        welcome.node(),
                        welcome.cluster(),
                        welcome.clusterId(),
                        welcome.levels(),
                        StatusCodec.decodeMembership(reply)));
    }

    /** The digests that the node took at this index; {@link RejectedException} while it has none. */
    public static CompletableFuture<Digest> digest(NodeAddress node, long index, Duration timeout) {
        return ask(
                ClientThreads.SOCKETS,
                node,
                timeout,
                new ClientFrame.AskDigest(CORRELATION, index),
                (welcome, reply) -> StatusCodec.decodeDigest(reply));
    }

    private static <T> CompletableFuture<T> ask(
            Sockets sockets,
            NodeAddress node,
            Duration timeout,
            ClientFrame question,
            BiFunction<NodeFrame.Welcome, byte[], T> decode) {
        CompletableFuture<T> result = new CompletableFuture<>();
        EventThread thread = sockets.nextThread();
        thread.execute(() -> {
            Asking<T> asking = new Asking<>(question, decode, result, thread, timeout);
            asking.link = NodeLink.connect(sockets, thread, node, "ftq probe", asking);
            asking.startTimer();
        });
        return result;
    }

    private static final class Asking<T> implements NodeLink.Listener {
        private final ClientFrame question;
        private final BiFunction<NodeFrame.Welcome, byte[], T> decode;
        private final CompletableFuture<T> result;
        private final EventThread thread;
        private final Duration timeout;
        private EventThread.Timer timer;
        private NodeLink link;
        private NodeFrame.Welcome welcome;

        Asking(
                ClientFrame question,
                BiFunction<NodeFrame.Welcome, byte[], T> decode,
                CompletableFuture<T> result,
                EventThread thread,
                Duration timeout) {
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
                link.send(question);
            } else if (frame instanceof NodeFrame.Answer answer) {
                try {
                    if (answer.outcome() instanceof Outcome.Applied applied) {
                        result.complete(decode.apply(welcome, applied.reply()));
                    } else if (answer.outcome() instanceof Outcome.Rejected rejected) {
                        result.completeExceptionally(new RejectedException(rejected.reason(), rejected.hint()));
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
            result.completeExceptionally(
                    link.denied() ? new RejectedException(Reason.ACCESS_DENIED, why) : new UnavailableException(why));
        }
    }
}
