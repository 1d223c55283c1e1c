package org.ftqueue.ordering.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FramesTest {
    private static final TermIndexProto MESSAGE =
            TermIndexProto.newBuilder().setTerm(3).setIndex(1_000_000).build();

    private Socket sender;
    private Socket receiver;
    private Frames frames;

    @BeforeEach
    void connect() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            sender = new Socket(listener.getInetAddress(), listener.getLocalPort());
            receiver = listener.accept();
        }
        frames = new Frames(receiver);
    }

    @AfterEach
    void close() throws IOException {
        sender.close();
        receiver.close();
    }

    /** Each write is a packet, and wakes the reader. */
    @Test
    void aShortCallIsOneWriteAlsoWhenItEndsWithText() throws IOException {
        List<Integer> writes = new ArrayList<>();
        OutputStream counted = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int count) {
                writes.add(count);
            }
        };
        RaftPeerProto peer =
                RaftPeerProto.newBuilder().setAddress("127.0.0.1:7101").build();

        new Frames(sender, sender.getInputStream(), counted).write(Frames.APPEND, peer);

        assertThat(writes).containsExactly(5 + peer.getSerializedSize());
    }

    @Test
    void aCallArrivesAsItWasSent() throws IOException {
        new Frames(sender).write(Frames.VOTE, MESSAGE);
        new Frames(sender).refuse("nein, danke");

        Frames.Frame call = frames.read();
        assertThat(call.kind()).isEqualTo(Frames.VOTE);
        assertThat(TermIndexProto.parseFrom(call.content())).isEqualTo(MESSAGE);

        Frames.Frame refusal = frames.read();
        assertThat(refusal.kind()).isEqualTo(Frames.REFUSAL);
        assertThat(refusal.text()).isEqualTo("nein, danke");
    }

    @Test
    void aLongFrameArrivesInParts() throws Exception {
        String reason = "0123456789".repeat(30_001);
        CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> {
            try {
                Frames out = new Frames(sender);
                out.refuse(reason);
                out.write(Frames.VOTE, MESSAGE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(frames.read().text()).isEqualTo(reason);
        assertThat(frames.read().kind()).isEqualTo(Frames.VOTE);
        sent.get();
    }

    /** Anybody can send one long frame, be refused, and stay. */
    @Test
    void connectionsThatStayHoldNoMemoryThatOthersNeed() throws IOException {
        byte[] longFrame = new byte[Integer.BYTES + 1 + (4 << 20)];
        ByteBuffer.wrap(longFrame).putInt(longFrame.length - Integer.BYTES);
        List<Frames> staying = new ArrayList<>();
        for (long bytes = 0; bytes <= Runtime.getRuntime().maxMemory(); bytes += longFrame.length) {
            Frames stays = new Frames(receiver, new ByteArrayInputStream(longFrame), OutputStream.nullOutputStream());
            assertThat(stays.read().content().remaining()).isEqualTo(4 << 20);
            staying.add(stays);
        }
        assertThat(staying).hasSizeGreaterThan(10);
    }

    /** The last one is what a node says that talks through gRPC. */
    @Test
    void lengthsThatNobodySendsAreRefused() throws IOException {
        for (int length : new int[] {0, -1, Frames.MAX_BYTES + 1, 0x50524920}) {
            new DataOutputStream(sender.getOutputStream()).writeInt(length);

            assertThatThrownBy(frames::read).hasMessageContaining("does not come from a node");
        }
    }

    @Test
    void aConnectionThatEndsInTheMiddleEndsTheFrame() throws IOException {
        byte[] frame = new byte[100];
        frame[3] = (byte) 200;
        sender.getOutputStream().write(frame);
        sender.close();

        assertThatThrownBy(frames::read).isInstanceOf(EOFException.class);
    }

    @Test
    void nobodyIsAtAnAddressThatRefusesOrHangsUp() throws IOException {
        String address;
        try (ServerSocket listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + listener.getLocalPort();
            assertThat(PeerAddress.isDeserted(address, 50)).as("silent").isFalse();

            new Thread(() -> hangUpOn(2, listener)).start();
            assertThat(PeerAddress.isDeserted(address, 5_000)).as("hangs up").isTrue();
        }
        assertThat(PeerAddress.isDeserted(address, 5_000)).as("refuses").isTrue();
    }

    private static void hangUpOn(int callers, ServerSocket listener) {
        try {
            for (int i = 0; i < callers; i++) {
                listener.accept().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
