package org.ftqueue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.harness.Waits;

/** A peer of the port for chat in lines that knows nothing but lines, as {@code nc} does. */
public final class LineTalk implements AutoCloseable {
    private static final int PATIENCE_MILLIS = Waits.MILLIS;

    private final Socket socket;
    private final BufferedReader in;

    /** @param address {@code host:port} */
    public LineTalk(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        socket.setSoTimeout(PATIENCE_MILLIS);
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    public void send(String... lines) throws IOException {
        raw((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    public void raw(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** The next line, without its end; null at the end of the stream. */
    public String line() throws IOException {
        return in.readLine();
    }

    /** Sends a line; the next line that comes. */
    public String ask(String line) throws IOException {
        send(line);
        return line();
    }

    /** Sends a line that is answered with several; all up to and with {@code end} or an error. */
    public List<String> askMany(String line) throws IOException {
        send(line);
        List<String> lines = new ArrayList<>();
        do {
            lines.add(line());
        } while (!lines.get(lines.size() - 1).matches("end|error.*"));
        return lines;
    }

    /** Sends nothing more, and goes on reading. */
    public void endInput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
