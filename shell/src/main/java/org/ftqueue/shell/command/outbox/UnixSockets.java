package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Objects;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/** Gives a JDBC driver sockets that lead to a Unix socket, whatever host it names. Public, since drivers load it by name. Thread-safe. */
public final class UnixSockets extends SocketFactory {
    /** MariaDB's driver gives a factory no argument. A process uses one database at a time. */
    private static volatile @Nullable Path target;

    private final Path path = Objects.requireNonNull(target);

    /** Sets the path for the factories that are created from now on. */
    static void leadTo(Path path) {
        target = path;
    }

    @Override
    public Socket createSocket() throws IOException {
        return new UnixSocket(path);
    }

    @Override
    public Socket createSocket(String host, int port) throws SocketException {
        throw noHost();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws SocketException {
        throw noHost();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws SocketException {
        throw noHost();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort)
            throws SocketException {
        throw noHost();
    }

    private static SocketException noHost() {
        return new SocketException("a Unix socket has no host");
    }
}
