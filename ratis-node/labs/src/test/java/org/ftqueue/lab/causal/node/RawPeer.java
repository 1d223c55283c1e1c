package org.ftqueue.lab.causal.node;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.wire.AnswerCodec;
import org.ftqueue.lab.causal.wire.CausalCodec;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/** Somebody who may say anything to a data centre. */
final class RawPeer implements Closeable {
    private final Socket socket;
    private final FrameAssembler assembler = new FrameAssembler();
    private final Deque<FromDataCentre> heard = new ArrayDeque<>();

    RawPeer(NodeAddress address) throws IOException {
        socket = new Socket(address.host(), address.port());
        socket.setSoTimeout((int) DataCentres.PATIENCE.toMillis());
    }

    RawPeer say(ToDataCentre... frames) throws IOException {
        for (ToDataCentre frame : frames) {
            say(bytes(frame));
        }
        return this;
    }

    RawPeer say(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    static byte[] bytes(ToDataCentre frame) {
        WireWriter out = new WireWriter();
        CausalCodec.encode(out, frame);
        return out.toByteArray();
    }

    FromDataCentre hear() throws IOException {
        while (heard.isEmpty()) {
            byte[] room = assembler.room(1 << 16);
            int count = socket.getInputStream().read(room, assembler.writeAt(), 1 << 16);
            if (count < 0) {
                throw new IOException("the data centre closed the connection without a word");
            }
            assembler.added(count);
            assembler.drain(body -> heard.add(AnswerCodec.decode(body)));
        }
        return heard.remove();
    }

    /** Whether there is something to hear. */
    boolean hasBytes() throws IOException {
        return !heard.isEmpty() || socket.getInputStream().available() > 0;
    }

    /** Why the data centre closes the connection. */
    String goodbye() throws IOException {
        FromDataCentre frame = hear();
        while (!(frame instanceof FromDataCentre.Goodbye)) {
            frame = hear();
        }
        if (socket.getInputStream().read() >= 0) {
            throw new IOException("said goodbye and stayed");
        }
        return ((FromDataCentre.Goodbye) frame).why();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
