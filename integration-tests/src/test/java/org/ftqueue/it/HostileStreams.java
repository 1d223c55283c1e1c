package org.ftqueue.it;

import static org.ftqueue.it.Http2Octets.joined;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.Http2Octets.Frame;

/**
 * A client of the gRPC server whose HTTP/2 is wrong, or the prefix of gRPC in it. A call that is wrong ends with a status
 * and the connection serves the next one; a connection that is wrong ends with GOAWAY.
 */
final class HostileStreams implements HostilePeer {
    private static final int PATIENCE_MILLIS = Waits.MILLIS;
    private static final int MAX_MESSAGE_BYTES = 2 << 20;
    private static final int MAX_FRAME_BYTES = 16_384;
    private static final String STATUS = "ftqueue.v1.Queues/Status";

    private final NodeAddress address;
    private final List<GrpcMessage> messages = GrpcMessage.all();

    HostileStreams(NodeAddress address) {
        this.address = address;
    }

    @Override
    public List<Input> listed() {
        List<Input> inputs = new ArrayList<>();
        for (GrpcMessage message : messages) {
            addCuts(inputs, message);
            addPrefixes(inputs, message);
        }
        for (int flag = 1; flag < 256; flag++) {
            int wrong = flag;
            GrpcMessage message = messages.get(flag % messages.size());
            inputs.add(() -> expectStatus(
                    message.method(), Http2Octets.prefixed(wrong, message.bytes().length, message.bytes())));
        }
        for (byte[] wrong : wrongConnections()) {
            inputs.add(() -> expectGoaway(wrong));
        }
        return inputs;
    }

    /** The whole connection of the first call, octet by octet; of the others what differs. */
    private void addCuts(List<Input> inputs, GrpcMessage message) {
        byte[] before = joined(Http2Octets.opening(), Http2Octets.call(1, message.method()));
        byte[] whole =
                joined(before, Http2Octets.last(1, Http2Octets.prefixed(0, message.bytes().length, message.bytes())));
        int first = message == messages.get(0) ? 0 : before.length;
        for (int length = first; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            inputs.add(() -> expectEnd(cut));
        }
    }

    /** Everything that the length of a message can lie about. */
    private void addPrefixes(List<Input> inputs, GrpcMessage message) {
        byte[] bytes = message.bytes();
        int[] lengths = {
            -1,
            Integer.MAX_VALUE,
            Integer.MIN_VALUE,
            MAX_MESSAGE_BYTES + 1,
            bytes.length + 1,
            bytes.length + 1_000,
            Math.max(bytes.length - 1, 1),
            Math.max(bytes.length / 2, 1)
        };
        for (int length : lengths) {
            if (length != bytes.length) {
                inputs.add(() -> expectStatus(message.method(), Http2Octets.prefixed(0, length, bytes)));
            }
        }
        if (bytes.length > 0) {
            // An empty message, and then the first octets of the message taken for the next prefix.
            inputs.add(() -> expectStatus(message.method(), Http2Octets.prefixed(0, 0, bytes)));
        }
        for (int length = 1; length < 5; length++) {
            byte[] cut = Arrays.copyOf(Http2Octets.prefixed(0, 0, new byte[0]), length);
            inputs.add(() -> expectStatus(message.method(), cut));
        }
    }

    /** Each breaks a rule for which the whole connection ends. */
    private static List<byte[]> wrongConnections() {
        byte[] open = Http2Octets.opening();
        byte[] call = Http2Octets.call(1, STATUS);
        List<byte[]> wrong = new ArrayList<>();
        wrong.add("PRI * HTTP/3.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        wrong.add("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        // How TLS 1.2 begins.
        wrong.add(HexFormat.of().parseHex("160303010001000000fc0303".repeat(4)));
        // Not settings first.
        wrong.add(joined(Http2Octets.PREFACE, call));
        // Settings that end in the middle of one, window and ping of a wrong length.
        wrong.add(joined(Http2Octets.PREFACE, Http2Octets.frame(Http2Octets.SETTINGS, 0, 0, new byte[5])));
        wrong.add(joined(open, Http2Octets.frame(8, 0, 0, new byte[3])));
        wrong.add(joined(open, Http2Octets.frame(6, 0, 0, new byte[7])));
        // An increment of 0.
        wrong.add(joined(open, Http2Octets.frame(8, 0, 0, new byte[4])));
        // Data and headers of no stream, of a stream of the server, of one that was never opened.
        wrong.add(joined(open, Http2Octets.last(0, new byte[5])));
        wrong.add(joined(open, Http2Octets.call(0, STATUS)));
        wrong.add(joined(open, Http2Octets.call(2, STATUS)));
        wrong.add(joined(open, Http2Octets.last(7, new byte[5])));
        // The end of headers that did not begin, and another frame in the middle of them.
        wrong.add(joined(open, Http2Octets.frame(9, 0, 1, new byte[3])));
        wrong.add(joined(open, Http2Octets.frame(Http2Octets.HEADERS, 0, 1), Http2Octets.frame(6, 0, 0, new byte[8])));
        // Headers that refer to what is in no table, that are longer than their frame, that end in a number.
        for (String block : List.of("ff8001", "007f", "bf", "00ff", "ff")) {
            byte[] fields = HexFormat.of().parseHex(block);
            wrong.add(joined(open, Http2Octets.frame(Http2Octets.HEADERS, Http2Octets.END_HEADERS, 1, fields)));
        }
        // More headers than a node reads.
        byte[] many = Http2Octets.fields(Map.of("x", "y".repeat(MAX_FRAME_BYTES - 100)));
        wrong.add(joined(open, Http2Octets.frame(Http2Octets.HEADERS, Http2Octets.END_HEADERS, 1, many)));
        // Frames that are longer than allowed: any, and the longest there is.
        for (int type : new int[] {Http2Octets.DATA, Http2Octets.HEADERS, Http2Octets.SETTINGS, 0xFA}) {
            byte[] longest = joined(open, call, Http2Octets.frame(type, 0, 1, new byte[9]));
            int at = open.length + call.length;
            longest[at] = (byte) 0xFF;
            longest[at + 1] = (byte) 0xFF;
            longest[at + 2] = (byte) 0xFF;
            wrong.add(longest);
        }
        wrong.add(joined(open, call, Http2Octets.last(1, new byte[MAX_FRAME_BYTES + 1])));
        return wrong;
    }

    @Override
    public void send(Random random) throws IOException {
        GrpcMessage message = messages.get(random.nextInt(messages.size()));
        byte[] body = Http2Octets.prefixed(0, message.bytes().length, message.bytes());
        switch (random.nextInt(4)) {
            case 0 -> {
                int[] lengths = {0, -1, Integer.MAX_VALUE, random.nextInt(), message.bytes().length + 1};
                expectStatus(
                        STATUS,
                        Http2Octets.prefixed(
                                random.nextInt(2, 256), lengths[random.nextInt(lengths.length)], message.bytes()));
            }
            case 1 -> expectEnd(noise(random));
            case 2 -> expectEnd(joined(Http2Octets.opening(), noise(random)));
            default -> {
                byte[] whole =
                        joined(Http2Octets.opening(), Http2Octets.call(1, message.method()), Http2Octets.last(1, body));
                for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                    whole[random.nextInt(whole.length)] = (byte) (random.nextBoolean() ? 0xFF : random.nextInt());
                }
                expectEnd(whole);
            }
        }
    }

    private static byte[] noise(Random random) {
        byte[] noise = new byte[1 + random.nextInt(200)];
        random.nextBytes(noise);
        return noise;
    }

    // ---- what must come back

    /** The call fails and says why; the next one on the same connection is served. */
    private void expectStatus(String method, byte[] body) throws IOException {
        try (Socket socket = open()) {
            DataInputStream in = in(socket);
            DefaultHttp2HeadersDecoder fields = new DefaultHttp2HeadersDecoder();
            socket.getOutputStream()
                    .write(joined(Http2Octets.opening(), Http2Octets.call(1, method), Http2Octets.last(1, body)));
            Optional<Http2Headers> failed = end(in, fields, 1);
            if (failed.isPresent() && !saysWhy(failed.get())) {
                throw new AssertionError("it ends with " + failed.get());
            }
            byte[] empty = Http2Octets.prefixed(0, 0, new byte[0]);
            socket.getOutputStream().write(joined(Http2Octets.call(3, STATUS), Http2Octets.last(3, empty)));
            Optional<Http2Headers> served = end(in, fields, 3);
            if (served.isEmpty() || !text(served.get(), "grpc-status").equals("0")) {
                throw new AssertionError("the next call ends with " + served);
            }
        } catch (IOException | AssertionError e) {
            throw new AssertionError(method + " with " + hex(body), e);
        }
    }

    private static boolean saysWhy(Http2Headers end) {
        return !text(end, "grpc-status").equals("0")
                && !text(end, "grpc-message").isBlank();
    }

    /** The fields with which the stream ends; empty if a response that had begun is broken off with an error. */
    private static Optional<Http2Headers> end(DataInputStream in, DefaultHttp2HeadersDecoder fields, int stream)
            throws IOException {
        boolean begun = false;
        while (true) {
            Frame frame = Frame.read(in);
            if (frame.type() == Http2Octets.GOAWAY) {
                throw new AssertionError("the connection ends: " + reason(frame));
            }
            if (frame.type() == Http2Octets.HEADERS) {
                Http2Headers decoded = decode(fields, frame);
                if (frame.stream() == stream && frame.endsStream()) {
                    return Optional.of(decoded);
                }
                begun |= frame.stream() == stream;
            } else if (frame.stream() == stream && frame.endsStream()) {
                if (begun && frame.type() == Http2Octets.RST_STREAM && frame.code(0) != 0) {
                    return Optional.empty();
                }
                throw new AssertionError("the stream ends without a status, by a frame of type " + frame.type());
            }
        }
    }

    private static Http2Headers decode(DefaultHttp2HeadersDecoder fields, Frame frame) {
        try {
            return fields.decodeHeaders(frame.stream(), Unpooled.wrappedBuffer(frame.payload()));
        } catch (Http2Exception e) {
            throw new AssertionError("headers that cannot be read: " + hex(frame.payload()), e);
        }
    }

    private static String text(Http2Headers fields, String name) {
        CharSequence value = fields.get(name);
        return value == null ? "" : value.toString();
    }

    /** GOAWAY that names an error, and the end. */
    private void expectGoaway(byte[] octets) throws IOException {
        try (Socket socket = open()) {
            socket.getOutputStream().write(octets);
            DataInputStream in = in(socket);
            Frame frame = Frame.read(in);
            while (frame.type() != Http2Octets.GOAWAY) {
                frame = Frame.read(in);
            }
            if (frame.code(4) == 0 || frame.payload().length <= 8) {
                throw new AssertionError(hex(octets) + " is answered by GOAWAY without a reason");
            }
            in.readAllBytes();
        } catch (SocketException reset) {
            // What this side had sent was not all read, and what the node said is lost with it.
            tolerateReset(reset);
        } catch (EOFException e) {
            throw new AssertionError("no GOAWAY after " + hex(octets), e);
        }
    }

    private static String reason(Frame goaway) {
        return new String(goaway.payload(), 8, goaway.payload().length - 8, StandardCharsets.UTF_8);
    }

    /** This side sends no more, and the node closes the connection, whatever it still has to say. */
    private void expectEnd(byte[] octets) throws IOException {
        try (Socket socket = open()) {
            socket.getOutputStream().write(octets);
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            tolerateReset(reset);
        } catch (IOException e) {
            throw new IOException("the end of " + hex(octets), e);
        }
    }

    private static void tolerateReset(SocketException reset) throws SocketException {
        if (!reset.getMessage().matches(".*([Rr]eset|Broken pipe).*")) {
            throw reset;
        }
    }

    private Socket open() throws IOException {
        Socket socket = new Socket(address.host(), address.port());
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    private static DataInputStream in(Socket socket) throws IOException {
        return new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    private static String hex(byte[] octets) {
        return HexFormat.of().formatHex(octets, 0, Math.min(octets.length, 1_000));
    }

    @Override
    public void close() {
        // Each input has a connection of its own.
    }
}
