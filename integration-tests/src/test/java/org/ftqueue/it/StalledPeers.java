package org.ftqueue.it;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.WireWriter;

/** Connections to one listener that stop in the middle of a long message. For one thread. */
final class StalledPeers implements AutoCloseable {
    /** Below what HTTP/2 lets a client send ahead. */
    private static final int LENGTH = 1_000_000;

    /**
     * A little more than a node with 1 GiB of heap keeps of incomplete messages. Frames wait in their sockets for a turn, so without a bound
     * they would use up the TCP memory of the machine.
     */
    private static final int ENOUGH_BYTES = 72 << 20;

    private static final int LINE_LENGTH = 130_000;
    private static final int HTTP2_FRAME = 16_384;

    private final NodeAddress address;
    private final byte[] beginning;
    private final List<Socket> sockets = new ArrayList<>();

    private StalledPeers(NodeAddress address, byte[] beginning) {
        this.address = address;
        this.beginning = beginning;
    }

    static StalledPeers inFrames(NodeAddress address) {
        WireWriter out = new WireWriter();
        FrameCodec.encode(out, BinaryMessages.HELLO);
        out.u32(LENGTH + 1).raw(new byte[LENGTH]);
        return new StalledPeers(address, out.toByteArray());
    }

    static StalledPeers inLines(NodeAddress address) {
        byte[] line = new byte[LINE_LENGTH];
        Arrays.fill(line, (byte) 'x');
        return new StalledPeers(address, line);
    }

    static StalledPeers inCalls(NodeAddress address) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(Http2Octets.opening());
        out.writeBytes(Http2Octets.call(1, "ftqueue.v1.Queues/Push"));
        byte[] message = Http2Octets.prefixed(0, LENGTH + 1, new byte[LENGTH]);
        for (int at = 0; at < message.length; at += HTTP2_FRAME) {
            out.writeBytes(Http2Octets.frame(
                    Http2Octets.DATA,
                    0,
                    1,
                    Arrays.copyOfRange(message, at, Math.min(message.length, at + HTTP2_FRAME))));
        }
        return new StalledPeers(address, out.toByteArray());
    }

    void addUnlessEnough() throws IOException {
        if (sockets.size() > ENOUGH_BYTES / beginning.length) {
            return;
        }
        Socket socket = new Socket(address.host(), address.port());
        sockets.add(socket);
        socket.getOutputStream().write(beginning);
    }

    /** What the node has said to the first of them. */
    String toldToFirst() throws IOException {
        InputStream in = sockets.get(0).getInputStream();
        return new String(in.readNBytes(in.available()), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
