package org.ftqueue.shell.command.work.route;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.ftqueue.env.HostConnector;
import org.ftqueue.internal.env.NameResolver;

/** A blocking connection to the route, which an interrupt closes. For one thread at a time, except {@link #abort}. */
final class RouteConnection implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    private static final int WRITE_BYTES = 16 << 10;
    private static final Pattern SIMPLE_NAME = Pattern.compile("[A-Za-z][-A-Za-z0-9]{0,62}");

    private final SocketChannel channel;
    private final Socket socket;
    private final EmbeddedChannel decoder = AnswerReader.newDecoder();
    private final long openedNanos = System.nanoTime();

    private RouteConnection(SocketChannel channel, Socket socket) {
        this.channel = channel;
        this.socket = socket;
    }

    /** Blocks until it is connected. Throws an {@link SSLException} if the handshake fails. */
    static RouteConnection open(RouteAddress address, NameResolver names) throws IOException {
        SocketChannel channel = HostConnector.connect(names, address.host(), address.port(), CONNECT_TIMEOUT_MILLIS);
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            // Closing then resets the connection. Otherwise each job could leave a port in TIME_WAIT for a minute.
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            return new RouteConnection(channel, address.isHttps() ? handshake(channel, address) : channel.socket());
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static Socket handshake(SocketChannel channel, RouteAddress address) throws SSLException {
        try {
            SSLSocket tls = (SSLSocket) ((SSLSocketFactory) SSLSocketFactory.getDefault())
                    .createSocket(channel.socket(), address.host(), address.port(), true);
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            if (SIMPLE_NAME.matcher(address.host()).matches()) {
                // By itself, the JDK sends only names with a dot.
                parameters.setServerNames(List.of(new SNIHostName(address.host())));
            }
            tls.setSSLParameters(parameters);
            tls.setSoTimeout(CONNECT_TIMEOUT_MILLIS);
            tls.startHandshake();
            tls.setSoTimeout(0);
            return tls;
        } catch (IOException e) {
            throw new SSLException(e.getMessage(), e);
        }
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - openedNanos);
    }

    /** Returns the reader of the next answer. */
    AnswerReader newReader(AnswerReader.Memory memory) {
        return new AnswerReader(decoder, this::read, memory);
    }

    /** Makes each read throw a {@link SocketTimeoutException} after this time; zero means never. */
    void setReadTimeout(Duration time) throws IOException {
        socket.setSoTimeout((int) time.toMillis());
    }

    private int read(byte[] bytes, boolean midAnswer) throws IOException {
        if (midAnswer) {
            acknowledgeNow();
        }
        return socket.getInputStream().read(bytes);
    }

    /**
     * With Nagle's algorithm, a server holds the rest of its answer back until the first part is acknowledged. Linux delays that by 40 ms on
     * a reused connection. The option is found by its name, since it needs Linux and the module {@code jdk.net}.
     */
    @SuppressWarnings("unchecked")
    private void acknowledgeNow() throws IOException {
        for (SocketOption<?> option : channel.supportedOptions()) {
            if (option.name().equals("TCP_QUICKACK")) {
                channel.setOption((SocketOption<Boolean>) option, true);
            }
        }
    }

    /** Writes in pieces, since each thread keeps a direct buffer of the largest size that it has written. */
    void write(byte[] head, byte[] body) {
        try {
            OutputStream out = new BufferedOutputStream(
                    socket.getOutputStream(), Math.min(head.length + body.length, WRITE_BYTES));
            out.write(head);
            for (int at = 0; at < body.length; at += WRITE_BYTES) {
                out.write(body, at, Math.min(WRITE_BYTES, body.length - at));
            }
            out.flush();
        } catch (IOException closed) {
            // A server may answer 413 and close without reading the body. The read gets that answer, or fails too.
        }
    }

    /** Makes the current read or write fail, and all later ones. Any thread; does not block. */
    void abort() {
        try {
            channel.close();
        } catch (IOException closed) {
            // Nothing more is read or written.
        }
    }

    /** Closes a connection on which the server awaits another request. Some servers would log an error for a reset alone. */
    void retire() {
        try {
            channel.shutdownOutput();
        } catch (IOException closed) {
            // The server was first.
        }
        close();
    }

    @Override
    public void close() {
        abort();
        decoder.finishAndReleaseAll();
    }
}
