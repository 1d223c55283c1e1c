package org.ftqueue.env;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import org.ftqueue.internal.env.NameResolver;
import org.ftqueue.internal.env.Sockets;

/** Opens blocking TCP connections to hosts that can have several addresses. {@link Sockets} does that for event threads. Any thread. */
public final class HostConnector {
    private HostConnector() {}

    /**
     * Connects to the first address of the host that accepts a connection. Sends nothing.
     *
     * @param millis timeout for the lookup of a new name, and again for each address
     * @throws ConnectException if every address refuses
     */
    public static SocketChannel connect(NameResolver names, String host, int port, int millis) throws IOException {
        IOException failure = null;
        for (InetAddress address : names.await(host, millis)) {
            SocketChannel channel = SocketChannel.open();
            try {
                channel.socket().connect(new InetSocketAddress(address, port), millis);
                return channel;
            } catch (ClosedByInterruptException e) {
                throw e;
            } catch (IOException e) {
                channel.close();
                names.failed(host, address);
                failure = failure == null || failure instanceof ConnectException ? e : failure;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    /** Returns whether any address of the host accepts a connection; the timeout is as for {@link #connect}. */
    public static boolean accepts(String host, int port, int millis) {
        try {
            connect(NameResolver.system(), host, port, millis).close();
            return true;
        } catch (IOException refusedOrUnreachable) {
            return false;
        }
    }
}
