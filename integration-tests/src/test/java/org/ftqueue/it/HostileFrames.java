package org.ftqueue.it;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.CRC32C;
import org.ftqueue.api.Outcome;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** A client of the binary server that damages frames. Each is answered by a rejection, or by GOODBYE and the end. */
final class HostileFrames implements HostilePeer {
    private static final int PATIENCE_MILLIS = Waits.MILLIS;
    private static final int HEADER_BYTES = 8;
    private static final long STATUS = 77;
    private static final int[] VERSIONS = {0, FrameCodec.VERSION + 1, 0x7FFF, 0xFFFF};
    private static final int[] LENGTHS = {
        0, 1, 4, -1, Integer.MAX_VALUE, Integer.MIN_VALUE, FrameCodec.MAX_FRAME_BYTES + 1
    };
    private static final List<ClientFrame> WHOLE = BinaryMessages.frames();

    /** With one octet changed, a relay can name another machine, and the node would connect to it. */
    private static final List<ClientFrame> CHANGEABLE = WHOLE.stream()
            .filter(frame -> !(frame instanceof ClientFrame.Relay))
            .toList();

    private final NodeAddress address;

    HostileFrames(NodeAddress address) {
        this.address = address;
    }

    @Override
    public List<Input> listed() {
        List<Input> inputs = new ArrayList<>();
        for (ClientFrame frame : WHOLE) {
            byte[] whole = bytes(frame);
            byte[] body = body(frame);
            for (int length = 0; length < body.length; length++) {
                byte[] cut = framed(Arrays.copyOf(body, length));
                inputs.add(() -> expectError(cut));
            }
            for (int length = 0; length < whole.length; length++) {
                byte[] cut = Arrays.copyOf(whole, length);
                inputs.add(() -> expectEnd(cut));
            }
        }
        for (int length : LENGTHS) {
            byte[] frame = ByteBuffer.allocate(20).putInt(length).array();
            inputs.add(() -> expectGoodbye(frame, false));
            inputs.add(() -> expectGoodbye(frame, true));
        }
        for (int version : VERSIONS) {
            byte[] hello = bytes(new ClientFrame.Hello(version, false, Optional.empty(), "hostile"));
            inputs.add(() -> expectGoodbye(hello, false));
        }
        return inputs;
    }

    @Override
    public void send(Random random) throws IOException {
        switch (random.nextInt(5)) {
            case 0 -> expectError(framed(random(random, 1 + random.nextInt(60))));
            case 1 -> expectError(framed(changed(random)));
            case 2 -> expectGoodbye(withLength(random), random.nextBoolean());
            case 3 -> expectGoodbye(damaged(random), random.nextBoolean());
            default -> {
                byte[] bytes = random(random, 4 + random.nextInt(100));
                bytes[0] |= (byte) 0x80;
                expectGoodbye(bytes, random.nextBoolean());
            }
        }
    }

    /** One octet is another one: text that is no UTF-8, lengths that are too long. */
    private static byte[] changed(Random random) {
        byte[] body = body(CHANGEABLE.get(random.nextInt(CHANGEABLE.size())));
        body[random.nextInt(body.length)] = (byte) (random.nextBoolean() ? 0xFF : random.nextInt());
        return body;
    }

    private static byte[] withLength(Random random) {
        byte[] bytes = random(random, 4 + random.nextInt(40));
        ByteBuffer.wrap(bytes).putInt(LENGTHS[random.nextInt(LENGTHS.length)]);
        return bytes;
    }

    private static byte[] damaged(Random random) {
        byte[] frame = framed(body(WHOLE.get(random.nextInt(WHOLE.size()))));
        frame[4 + random.nextInt(frame.length - 4)] ^= (byte) (1 << random.nextInt(8));
        return frame;
    }

    private static byte[] random(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] body(ClientFrame frame) {
        byte[] bytes = bytes(frame);
        return Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
    }

    private static byte[] bytes(ClientFrame frame) {
        WireWriter out = new WireWriter();
        FrameCodec.encode(out, frame);
        return out.toByteArray();
    }

    private static byte[] framed(byte[] body) {
        CRC32C crc = new CRC32C();
        crc.update(body, 0, body.length);
        return ByteBuffer.allocate(HEADER_BYTES + body.length)
                .putInt(4 + body.length)
                .putInt((int) crc.getValue())
                .put(body)
                .array();
    }

    /** Something may be a frame by chance, which asks for nothing; then the connection still works. */
    private void expectError(byte[] frame) throws IOException {
        try (Socket socket = open()) {
            write(socket, bytes(BinaryMessages.HELLO), frame, bytes(new ClientFrame.AskStatus(STATUS)));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            NodeFrame next;
            do {
                next = read(in, frame);
            } while (!(next instanceof NodeFrame.Goodbye)
                    && !(next instanceof NodeFrame.Answer answer
                            && (answer.correlation() == STATUS || answer.outcome() instanceof Outcome.Rejected)));
        }
    }

    private void expectGoodbye(byte[] bytes, boolean welcomed) throws IOException {
        try (Socket socket = open()) {
            write(socket, welcomed ? bytes(BinaryMessages.HELLO) : new byte[0], bytes);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            NodeFrame next;
            do {
                next = read(in, bytes);
            } while (!(next instanceof NodeFrame.Goodbye));
            if (in.read() >= 0) {
                throw new AssertionError("more after GOODBYE");
            }
        }
    }

    /** This side sends no more, and the node closes the connection. */
    private void expectEnd(byte[] cut) throws IOException {
        try (Socket socket = open()) {
            write(socket, bytes(BinaryMessages.HELLO), cut);
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            // What this side had sent was not all read.
            if (!reset.getMessage().contains("reset")) {
                throw reset;
            }
        } catch (IOException e) {
            throw new IOException("the end of " + HexFormat.of().formatHex(cut), e);
        }
    }

    private Socket open() throws IOException {
        Socket socket = new Socket(address.host(), address.port());
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    private static void write(Socket socket, byte[]... parts) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.write(part);
        }
        socket.getOutputStream().write(all.toByteArray());
    }

    private static NodeFrame read(DataInputStream in, byte[] sent) throws IOException {
        try {
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            NodeFrame read = FrameCodec.decodeNode(new WireReader(frame, 4, frame.length - 4));
            if (read instanceof NodeFrame.Goodbye goodbye && goodbye.hint().isBlank()) {
                throw new AssertionError("no hint: " + goodbye);
            }
            return read;
        } catch (IOException e) {
            throw new IOException("the answer to " + HexFormat.of().formatHex(sent), e);
        }
    }

    @Override
    public void close() {
        // Each input has a connection of its own.
    }
}
