package org.ftqueue.it;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;

/** A client of the HTTP server whose requests are wrong. Each is answered by a status of HTTP/1.1, or by the end. */
final class HostileRequests implements HostilePeer {
    private static final int PATIENCE_MILLIS = Waits.MILLIS;
    private static final String WHOLE =
            "GET /livez?%C3%A9 HTTP/1.1\r\nHost: localhost\r\nAccept: */*\r\nContent-Length: 5\r\n\r\nhello";

    private final NodeAddress address;

    HostileRequests(NodeAddress address) {
        this.address = address;
    }

    @Override
    public List<Input> listed() {
        List<Input> inputs = new ArrayList<>();
        for (int length = 0; length < WHOLE.length(); length++) {
            byte[] cut = octets(WHOLE.substring(0, length));
            inputs.add(() -> expectEnd(cut));
        }
        for (String version : List.of("", " HTTP/0.9", " HTTP/1.9", " HTTP/2.0", " HTTP/-1.-1", " FTP/1.1", " HTTP")) {
            inputs.add(() -> expectEnd(octets("GET /livez" + version + "\r\n\r\n")));
        }
        for (String length : List.of("0", "-1", "2147483647", "9223372036854775808", "x", "5\r\nContent-Length: 6")) {
            inputs.add(() -> expectEnd(
                    octets("POST /livez HTTP/1.1\r\nHost: x\r\nContent-Length: " + length + "\r\n\r\nhello")));
        }
        for (String chunk : List.of("-1", "7fffffff", "ffffffffffffffff", "x", "", "5;" + "y".repeat(10_000))) {
            inputs.add(() -> expectEnd(octets("POST /livez HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n"
                    + chunk + "\r\nhello\r\n")));
        }
        inputs.add(() -> expectEnd(octets("GET /" + "x".repeat(100_000) + " HTTP/1.1\r\n\r\n")));
        inputs.add(() -> expectEnd(octets("GET /livez HTTP/1.1\r\n" + "A: b\r\n".repeat(10_000) + "\r\n")));
        inputs.add(() -> expectEnd(octets("GET /livez HTTP/1.1\r\nA: " + "b".repeat(100_000) + "\r\n\r\n")));
        return inputs;
    }

    @Override
    public void send(Random random) throws IOException {
        byte[] octets = octets(WHOLE);
        if (random.nextInt(3) == 0) {
            octets = new byte[1 + random.nextInt(200)];
            random.nextBytes(octets);
        } else {
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                octets[random.nextInt(octets.length)] = (byte) (random.nextBoolean() ? 0xFF : random.nextInt());
            }
        }
        expectEnd(octets);
    }

    /** This side sends no more, and the node hangs up after its answer, if it understood enough for one. */
    private void expectEnd(byte[] request) throws IOException {
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write(request);
            socket.shutdownOutput();
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            if (!answer.isEmpty() && !answer.matches("(?s)HTTP/1\\.1 [245]\\d\\d .*")) {
                throw new AssertionError("the answer to " + hex(request) + " is " + answer);
            }
        } catch (SocketException reset) {
            // What this side had sent was not all read.
            if (!reset.getMessage().matches(".*([Rr]eset|Broken pipe).*")) {
                throw reset;
            }
        } catch (IOException e) {
            throw new IOException("the answer to " + hex(request), e);
        }
    }

    private static String hex(byte[] octets) {
        return HexFormat.of().formatHex(octets, 0, Math.min(octets.length, 1_000));
    }

    private static byte[] octets(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() {
        // Each input has a connection of its own.
    }
}
