package org.ftqueue.admin;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.StateCopy;
import org.ftqueue.internal.connection.ClientThreads;
import org.ftqueue.internal.connection.NodeLink;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.StatusCodec;

/**
 * Reads a copy of the whole state of one node, on a connection of its own; the node forgets the copy with it. Safe for
 * use by any thread. Futures complete exceptionally with {@link RejectedException} or, for good, with
 * {@link UnavailableException}.
 */
public final class StateReader implements AutoCloseable {
    private final NodeAddress node;
    private final Duration timeout;
    private final EventThread thread = ClientThreads.next();
    private final Map<Long, Question> asked = new TreeMap<>();
    private NodeLink link;
    private boolean welcomed;
    private String ended;
    private long lastCorrelation;

    private record Question(ClientFrame frame, CompletableFuture<byte[]> answer) {}

    private StateReader(NodeAddress node, Duration timeout) {
        this.node = node;
        this.timeout = timeout;
    }

    /** @param timeout how long the node may take for each answer */
    public static StateReader connect(NodeAddress node, Duration timeout) {
        StateReader reader = new StateReader(node, timeout);
        reader.thread.execute(() -> reader.link =
                NodeLink.connect(ClientThreads.SOCKETS, reader.thread, node, "ftq backup", reader.new Events()));
        return reader;
    }

    /** Makes the node copy its state as it is at this index or later; asked again, tells how far that is. */
    public CompletableFuture<StateCopy> copy(long index) {
        return ask(correlation -> new ClientFrame.AskCopy(correlation, index)).thenApply(StatusCodec::decodeCopy);
    }

    /** The bytes from this one on, as many as come at once; none behind the last. */
    public CompletableFuture<byte[]> read(long offset) {
        return ask(correlation -> new ClientFrame.ReadCopy(correlation, offset));
    }

    private CompletableFuture<byte[]> ask(LongFunction<ClientFrame> frame) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        thread.execute(() -> {
            if (ended != null) {
                answer.completeExceptionally(new UnavailableException(ended));
                return;
            }
            long correlation = ++lastCorrelation;
            Question question = new Question(frame.apply(correlation), answer);
            asked.put(correlation, question);
            if (welcomed) {
                link.send(question.frame());
                link.flush();
            }
            thread.schedule(timeout.toMillis(), () -> {
                if (asked.containsKey(correlation)) {
                    link.drop(node + " did not answer in " + timeout.toMillis() + " ms");
                }
            });
        });
        return answer;
    }

    @Override
    public void close() {
        thread.execute(() -> link.drop("the connection to " + node + " was closed"));
    }

    private final class Events implements NodeLink.Listener {
        @Override
        public void frame(NodeFrame frame) {
            if (frame instanceof NodeFrame.Welcome welcome && link.requireCluster(welcome)) {
                welcomed = true;
                asked.values().forEach(question -> link.send(question.frame()));
            } else if (frame instanceof NodeFrame.Answer answer) {
                Question question = asked.remove(answer.correlation());
                if (question == null) {
                    return;
                }
                if (answer.outcome() instanceof Outcome.Applied applied) {
                    question.answer().complete(applied.reply());
                } else if (answer.outcome() instanceof Outcome.Rejected rejected) {
                    question.answer().completeExceptionally(new RejectedException(rejected));
                }
            }
        }

        @Override
        public void burstEnded() {
            link.flush();
        }

        @Override
        public void down(String why) {
            ended = why;
            asked.values().forEach(question -> question.answer().completeExceptionally(new UnavailableException(why)));
            asked.clear();
        }
    }
}
