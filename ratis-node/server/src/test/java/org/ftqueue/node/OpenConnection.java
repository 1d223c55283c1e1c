package org.ftqueue.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import javax.net.ssl.SSLSocket;
import org.ftqueue.harness.Waits;
import org.ftqueue.tls.Tls;

/** A TLS connection to a port on loopback, which never reconnects. Confined to one thread at a time. */
final class OpenConnection implements AutoCloseable {
    private static final int ANSWER_MILLIS = Waits.MILLIS;
    private static final int POLL_MILLIS = 50;

    private final SSLSocket socket;

    OpenConnection(int port, Tls as) throws IOException {
        socket = as.clientSocket(new Socket(InetAddress.getLoopbackAddress(), port));
        socket.setSoTimeout(ANSWER_MILLIS);
        socket.startHandshake();
    }

    /** Returns the certificate that the node has shown. */
    Certificate peer() throws IOException {
        return socket.getSession().getPeerCertificates()[0];
    }

    /** Sends a line, and returns the first bytes that arrive, as ISO 8859-1; empty if the node has closed. */
    String ask(String line) throws IOException {
        send(line + "\r\n");
        return read();
    }

    /** Returns the next bytes that arrive, as ISO 8859-1; empty if the node has closed. */
    String read() throws IOException {
        byte[] bytes = new byte[4_096];
        return new String(bytes, 0, Math.max(0, socket.getInputStream().read(bytes)), StandardCharsets.ISO_8859_1);
    }

    /** Sends a request, and returns everything until the node closes. */
    String exchange(String request) throws IOException {
        send(request);
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Sends the text as ISO 8859-1. */
    void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Discards what has arrived, and returns whether the connection ended after it. */
    boolean isClosedByPeer() throws IOException {
        socket.setSoTimeout(POLL_MILLIS);
        try {
            socket.getInputStream().readAllBytes();
            return true;
        } catch (SocketTimeoutException open) {
            socket.setSoTimeout(ANSWER_MILLIS);
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
