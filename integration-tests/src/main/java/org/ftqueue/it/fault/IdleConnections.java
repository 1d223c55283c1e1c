package org.ftqueue.it.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.WireWriter;

/** Connections that are there and of no use: they introduce themselves, ask so many times, and never read. */
public final class IdleConnections {
    private static final int SMALL_BUFFER = 4_096;

    private final int connections;
    private final int questions;
    private final List<SocketChannel> open = new ArrayList<>();

    /** @param questions how often each asks, or as often as the node lets it */
    public IdleConnections(int connections, int questions) {
        this.connections = connections;
        this.questions = questions;
    }

    void arrive(List<NodeAddress> addresses) {
        byte[] greeting = bytes(new ClientFrame.Hello(FrameCodec.VERSION, false, Optional.empty(), "crowd"));
        byte[] question = bytes(new ClientFrame.AskStatus(1));
        try {
            for (int i = 0; i < connections; i++) {
                NodeAddress address = addresses.get(i % addresses.size());
                SocketChannel channel = SocketChannel.open();
                open.add(channel);
                channel.setOption(StandardSocketOptions.SO_RCVBUF, SMALL_BUFFER);
                channel.connect(new InetSocketAddress(address.host(), address.port()));
                channel.configureBlocking(false);
                if (address.tls().isPresent()) {
                    // Nobody without a certificate gets further.
                    continue;
                }
                boolean room = channel.write(ByteBuffer.wrap(greeting)) == greeting.length;
                // A short write means that the node has stopped reading, as it should.
                for (int asked = 0; room && asked < questions; asked++) {
                    room = channel.write(ByteBuffer.wrap(question)) == question.length;
                }
            }
        } catch (IOException e) {
            leave();
            throw new UncheckedIOException(e);
        }
    }

    void leave() {
        try {
            for (SocketChannel channel : open) {
                channel.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            open.clear();
        }
    }

    private static byte[] bytes(ClientFrame frame) {
        WireWriter out = new WireWriter();
        FrameCodec.encode(out, frame);
        return out.toByteArray();
    }
}
