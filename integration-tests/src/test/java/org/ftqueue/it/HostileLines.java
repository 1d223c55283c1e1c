package org.ftqueue.it;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;

/** A peer of the line server that types nonsense. Each line is answered by one line that begins with {@code error}. */
final class HostileLines implements HostilePeer {
    private static final int PATIENCE_MILLIS = Waits.MILLIS;
    private static final int TOO_LONG = 135_169;
    private static final int LINES_OF_A_CONNECTION = 100;

    /** One for each command; half of them can be done, and so can what is left of some. */
    private static final List<String> WHOLE = List.of(
            "0|x.*[a-z]{1,3}",
            "1|somebody|",
            "2|nobody here|secret",
            "3|",
            "4|force",
            "5|nobody here|caf\u00e9 \\u{1f600}",
            "6|",
            "quit");

    /** Cut anywhere, what is left asks for nothing that could be done. */
    private static final List<String> REFUSED =
            List.of("2|nobody here|secret", "5|nobody here|caf\u00e9 \\u{1f600}", "3||", "6|x", "4|forced");

    private final NodeAddress address;
    private Socket socket;
    private InputStream in;
    private int lines;

    HostileLines(NodeAddress address) throws IOException {
        this.address = address;
        connect();
    }

    private void connect() throws IOException {
        socket = new Socket(address.host(), address.port());
        socket.setSoTimeout(PATIENCE_MILLIS);
        in = socket.getInputStream();
    }

    @Override
    public List<Input> listed() {
        List<Input> inputs = new ArrayList<>();
        for (String line : WHOLE) {
            byte[] whole = octets(line);
            for (int length = 0; length < whole.length; length++) {
                byte[] cut = Arrays.copyOf(whole, length);
                inputs.add(() -> talk(ended(cut, cut.length)));
                inputs.add(() -> talk(cut));
            }
        }
        // Marks above and below in turns take long to be put in order, unless they are counted first.
        String marks = "\u0301\u0323".repeat(TOO_LONG / 5);
        inputs.add(() -> talk(octets("1|a" + marks + "\n")));
        inputs.add(() -> talk(octets("1|somebody|" + marks + "\n")));
        inputs.add(() -> talk(octets("GET / HTTP/1.1\n")));
        return inputs;
    }

    /** All that this side says, and the last line of what the node says before it hangs up. */
    private void talk(byte[] said) throws IOException {
        try (Socket other = new Socket(address.host(), address.port())) {
            other.setSoTimeout(PATIENCE_MILLIS);
            other.getOutputStream().write(said);
            other.shutdownOutput();
            String answer = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            boolean nothingSaid = said.length == 0 && answer.isEmpty();
            if (!nothingSaid && !answer.matches("(?s)(.*\n)?(error\\|[A-Z_]+\\|[^\n]+|ok\\|[^\n]*|end)\n")) {
                throw new AssertionError("the answer to " + hex(said) + " is " + answer);
            }
        } catch (IOException e) {
            throw new IOException("the answer to " + hex(said), e);
        }
    }

    @Override
    public void send(Random random) throws IOException {
        if (++lines % LINES_OF_A_CONNECTION == 0) {
            leave(random);
            connect();
        }
        byte[] line = line(random);
        String answer;
        try {
            socket.getOutputStream().write(line);
            answer = read();
        } catch (IOException | AssertionError e) {
            throw new AssertionError("the answer to " + hex(line), e);
        }
        if (!answer.matches("error\\|[A-Z_]+\\|.+") && !answer.matches("ok\\||ended\\|.*")) {
            throw new AssertionError("the answer to " + hex(line) + " is " + answer);
        }
    }

    private byte[] line(Random random) {
        return switch (random.nextInt(200) == 0 ? 9 : random.nextInt(4)) {
            case 9 -> ended(octets("5|nobody here|" + "x".repeat(TOO_LONG)), TOO_LONG + 20);
            case 0 -> {
                byte[] bytes = new byte[1 + random.nextInt(60)];
                random.nextBytes(bytes);
                bytes[0] = (byte) 0xFF;
                yield ended(bytes, bytes.length);
            }
            case 1 -> ended(octets("7" + random.nextLong()), 30);
            case 2 -> ended(octets(random.nextInt(7) + "|\0" + random.nextLong()), 40);
            default -> {
                byte[] whole = octets(REFUSED.get(random.nextInt(REFUSED.size())));
                // One character, with or without a bar, is a command.
                yield ended(whole, 3 + random.nextInt(whole.length - 2));
            }
        };
    }

    private static byte[] octets(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String hex(byte[] octets) {
        return HexFormat.of().formatHex(octets, 0, Math.min(octets.length, 1_000));
    }

    /** At most so many octets of it, and the end of the line. */
    private static byte[] ended(byte[] line, int length) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < Math.min(length, line.length); i++) {
            out.write(line[i] == '\n' ? '?' : line[i]);
        }
        out.write('\n');
        return out.toByteArray();
    }

    private String read() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int octet = in.read(); octet != '\n'; octet = in.read()) {
            if (octet < 0) {
                throw new AssertionError("the node hung up after " + line.toString(StandardCharsets.UTF_8));
            }
            line.write(octet);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    /** In the middle of a line, or without a word. */
    private void leave(Random random) throws IOException {
        if (random.nextBoolean()) {
            socket.getOutputStream().write(octets("5|nobody here|unfini"));
        } else {
            socket.setSoLinger(true, 0);
        }
        socket.close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
