package org.ftqueue.it.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.env.Connection;
import org.ftqueue.env.Sockets;
import org.ftqueue.wire.ClientFrame;
import org.ftqueue.wire.FrameAssembler;
import org.ftqueue.wire.FrameCodec;
import org.ftqueue.wire.NodeFrame;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;
import org.ftqueue.wire.queue.QueueOps;

/**
 * Frames of the binary protocol to the node that leads, each connection with a session: exactly once on the side of the nodes,
 * and nothing that a client library does besides.
 */
final class FrameTarget implements Target {
    private static final int CONNECT_MILLIS = 10_000;

    private final Sockets sockets = Sockets.forClient(1, "frames");
    private final List<Link> links = new ArrayList<>();

    /** One push for each queue, as bytes: what is measured is the nodes. */
    private final List<byte[]> pushes;

    /** @param queues exist already */
    FrameTarget(NodeAddress leader, int connections, List<QueueRef> queues) throws Exception {
        this.pushes = queues.stream()
                .map(queue -> QueueOps.encode(new QueueCommand.Push(queue, List.of(Item.of(0)))))
                .toList();
        for (int i = 0; i < connections; i++) {
            Link link = new Link();
            sockets.connect(sockets.nextThread(), leader.host(), leader.port(), CONNECT_MILLIS, link);
            links.add(link);
        }
        for (Link link : links) {
            link.session = new SessionId(
                    link.opened.get(CONNECT_MILLIS, TimeUnit.MILLISECONDS).position());
        }
    }

    @Override
    public CompletableFuture<?> push(int slot) {
        Link link = links.get(slot % links.size());
        byte[] push = pushes.get(slot % pushes.size());
        CompletableFuture<Outcome.Applied> answer = new CompletableFuture<>();
        if (link.connection.thread().isCurrent()) {
            link.command(push, answer);
        } else {
            link.connection.thread().execute(() -> link.command(push, answer));
        }
        return answer;
    }

    @Override
    public void close() {
        links.forEach(link -> link.connection.thread().execute(link.connection::close));
        sockets.close();
    }

    /** On its event thread, but for what is waited for before. */
    private static final class Link implements Connection.Handler {
        private static final int BUFFER_BYTES = 1 << 16;

        private final FrameAssembler assembler = new FrameAssembler();
        private final CompletableFuture<Outcome.Applied> opened = new CompletableFuture<>();
        private final Map<Long, CompletableFuture<Outcome.Applied>> pending = new HashMap<>();
        private final WireWriter out = new WireWriter();
        private volatile Connection connection;
        private volatile SessionId session;
        private long sent;
        private long answered;
        private boolean receiving;

        void command(byte[] command, CompletableFuture<Outcome.Applied> answer) {
            sent++;
            pending.put(sent, answer);
            // The node computes the fingerprint.
            send(new ClientFrame.Submit(
                    sent, new Envelope(Envelope.Kind.COMMAND, Machine.QUEUE, session, sent, answered, 0, command)));
        }

        private void send(ClientFrame frame) {
            FrameCodec.encode(out, frame);
            if (!receiving) {
                flush();
            }
        }

        private void flush() {
            if (out.length() > 0) {
                connection.send(out.array(), 0, out.length());
                out.reset(BUFFER_BYTES);
            }
        }

        @Override
        public void opened(Connection now) {
            connection = now;
            send(new ClientFrame.Hello(FrameCodec.VERSION, false, Optional.empty(), "bench"));
        }

        @Override
        public void received(Connection.Received bytes) {
            byte[] room = assembler.room(bytes.count());
            bytes.copyTo(room, assembler.writeAt());
            assembler.added(bytes.count());
            receiving = true;
            assembler.drain(this::frame);
            receiving = false;
            flush();
        }

        private void frame(WireReader in) {
            NodeFrame frame = FrameCodec.decodeNode(in);
            if (frame instanceof NodeFrame.Leader && !opened.isDone() && pending.isEmpty()) {
                pending.put(0L, opened);
                send(new ClientFrame.Submit(0, Envelope.open()));
            } else if (frame instanceof NodeFrame.Answer answer) {
                answered = Math.max(answered, answer.correlation());
                CompletableFuture<Outcome.Applied> waiting = pending.remove(answer.correlation());
                if (answer.outcome() instanceof Outcome.Applied applied) {
                    waiting.complete(applied);
                } else {
                    waiting.completeExceptionally(new IOException("not applied: " + answer.outcome()));
                }
            }
        }

        @Override
        public void congestion(boolean congested) {}

        @Override
        public void closed() {
            IOException gone = new IOException("the connection is closed");
            opened.completeExceptionally(gone);
            pending.values().forEach(answer -> answer.completeExceptionally(gone));
        }
    }
}
