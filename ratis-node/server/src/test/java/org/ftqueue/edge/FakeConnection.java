package org.ftqueue.edge;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireWriter;

/** A connection without a network: it keeps what is sent. */
public class FakeConnection implements Connection {
    public boolean closed;
    public int unfinishedBytes;
    public long unsentBytes;
    public Caller caller = Caller.PLAIN;
    private final EventThread thread;
    private final FrameAssembler sent = new FrameAssembler();
    public String peer = "/127.0.0.1:40000";

    public FakeConnection(EventThread thread) {
        this.thread = thread;
    }

    /** Bytes that a client has sent. */
    public record Bytes(byte[] content) implements Received {
        public static Bytes of(ClientFrame frame) {
            WireWriter out = new WireWriter();
            FrameCodec.encode(out, frame);
            return new Bytes(out.toByteArray());
        }

        @Override
        public int count() {
            return content.length;
        }

        @Override
        public void copyTo(byte[] target, int at) {
            System.arraycopy(content, 0, target, at, content.length);
        }
    }

    /** What was sent since the last call. */
    public List<NodeFrame> takeSent() {
        List<NodeFrame> frames = new ArrayList<>();
        sent.drain(body -> frames.add(FrameCodec.decodeNode(body)));
        return frames;
    }

    @Override
    public EventThread thread() {
        return thread;
    }

    @Override
    public void send(byte[] bytes, int offset, int count) {
        System.arraycopy(bytes, offset, sent.room(count), sent.writeAt(), count);
        sent.added(count);
    }

    @Override
    public boolean congested() {
        return false;
    }

    @Override
    public long unsentBytes() {
        return unsentBytes;
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    @Override
    public void read(boolean wanted) {}

    @Override
    public void unfinished(int bytes) {
        unfinishedBytes = bytes;
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public String peer() {
        return peer;
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public void identified() {}
}
