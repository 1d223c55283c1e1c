package org.ftqueue.it;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Pushes the longest item there is over a thin line. */
final class SlowClient implements AutoCloseable {
    private static final int PATIENCE_MILLIS = Waits.MILLIS;
    private static final long PUSH = 5;
    private static final int PART = 50;

    private final Socket socket;
    private final byte[] bytes;
    private int sent;

    SlowClient(NodeAddress address) throws IOException {
        socket = new Socket(address.host(), address.port());
        socket.setSoTimeout(PATIENCE_MILLIS);
        byte[] push = QueueOps.encode(new QueueCommand.Push(QueueRef.of(1), List.of(new byte[Item.MAX_BYTES])));
        RequestId inNoSession = new RequestId(new SessionId(new Position(987_654_321, 0)), 1);
        WireWriter out = new WireWriter();
        FrameCodec.encode(out, BinaryMessages.HELLO);
        FrameCodec.encode(out, new ClientFrame.Submit(PUSH, Envelope.command(Machine.QUEUE, inNoSession, 0, push)));
        bytes = out.toByteArray();
    }

    void sendPart() throws IOException {
        send(Math.min(PART, bytes.length - sent));
    }

    private void send(int count) throws IOException {
        socket.getOutputStream().write(bytes, sent, count);
        sent += count;
    }

    /** Sends what is left; what the node answers to the push. */
    NodeFrame.Answer finish() throws IOException {
        send(bytes.length - sent);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        while (true) {
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            if (FrameCodec.decodeNode(new WireReader(frame, 4, frame.length - 4)) instanceof NodeFrame.Answer answer) {
                return answer;
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
