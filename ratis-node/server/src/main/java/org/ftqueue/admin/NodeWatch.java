package org.ftqueue.admin;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.connection.ClientThreads;
import org.ftqueue.internal.connection.NodeLink;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.wire.LogEnd;
import org.ftqueue.wire.LogEndCodec;
import org.jspecify.annotations.Nullable;

/**
 * Asks one node for its status and the end of its log, many times a second. Unlike {@link NodeProbe} it keeps its connection, because a
 * handshake costs the node far more than an answer. It adds nothing to the log. Thread-safe; no method blocks.
 */
public final class NodeWatch implements AutoCloseable {
    private static final long STATUS = 1;
    private static final long LOG_END = 2;

    /**
     * The two answers of a node.
     *
     * @param logEnd empty while the log is empty or not open
     */
    public record Answer(NodeStatus status, Optional<LogEnd> logEnd) {}

    private final EventThread thread = ClientThreads.next();
    private final NodeAddress node;
    private final Duration timeout;

    /** Confined to the thread. */
    private @Nullable Link link;

    /** Creates a watch without connecting. It drops a connection on which an answer takes longer than the timeout. */
    public NodeWatch(NodeAddress node, Duration timeout) {
        this.node = node;
        this.timeout = timeout;
    }

    /**
     * Asks the node, and connects first if needed. Call it only after the last future has completed.
     *
     * @return completes on the client's thread; fails with {@link UnavailableException} if the node does not answer in time
     */
    public CompletableFuture<Answer> ask() {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        thread.execute(() -> {
            Link used = link == null || link.down ? new Link() : link;
            link = used;
            EventThread.Timer timer = thread.schedule(timeout.toMillis(), () -> used.drop(node + " does not answer"));
            var unused = answer.whenComplete((answered, failure) -> timer.cancel());
            used.ask(answer);
        });
        return answer;
    }

    @Override
    public void close() {
        thread.execute(() -> {
            if (link != null) {
                link.drop("the watch was closed");
            }
        });
    }

    private final class Link implements NodeLink.Listener {
        private @Nullable NodeLink connection;
        private CompletableFuture<Answer> pending = new CompletableFuture<>();
        private @Nullable NodeStatus status;
        private boolean welcomed;
        private boolean down;

        void ask(CompletableFuture<Answer> answer) {
            pending = answer;
            status = null;
            if (connection == null) {
                connection = NodeLink.connect(ClientThreads.SOCKETS, thread, node, "ftq watch", this);
            }
            send();
        }

        private void send() {
            if (welcomed && connection != null) {
                connection.send(new ClientFrame.AskStatus(STATUS, true));
                connection.send(new ClientFrame.AskLogEnd(LOG_END));
                connection.flush();
            }
        }

        void drop(String why) {
            if (connection != null) {
                connection.drop(why);
            }
        }

        @Override
        public void frame(NodeFrame frame) {
            if (frame instanceof NodeFrame.Welcome) {
                welcomed = true;
                send();
            } else if (frame instanceof NodeFrame.Answer answer) {
                Optional<byte[]> reply = answer.outcome() instanceof Outcome.Applied applied
                        ? Optional.of(applied.reply())
                        : Optional.empty();
                if (answer.correlation() == STATUS) {
                    status = reply.map(bytes -> StatusCodec.decodeStatus(bytes, true))
                            .orElse(null);
                } else if (status == null) {
                    drop(node + " does not tell its status");
                } else {
                    pending.complete(new Answer(status, reply.map(LogEndCodec::decode)));
                }
            }
        }

        @Override
        public void burstEnded() {
            // Each question is flushed when it is sent.
        }

        @Override
        public void down(String why) {
            down = true;
            pending.completeExceptionally(new UnavailableException(why));
        }
    }
}
