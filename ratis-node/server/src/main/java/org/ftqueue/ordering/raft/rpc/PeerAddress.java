package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.env.HostConnector;
import org.ftqueue.internal.env.LinkFaults;
import org.ftqueue.internal.env.NameResolver;

/** The addresses of nodes as Ratis keeps them: {@code host:port}. */
public final class PeerAddress {
    private PeerAddress() {}

    /** Looks the name up in advance: when a leader has to be elected, the name service may be away as well. */
    public static void expect(String address) {
        NameResolver.system().addresses(HostAndPort.parse(address).host());
    }

    static SocketChannel connect(String address, int millis) throws IOException {
        LinkFaults.ofProcess().delayOpening(address, millis);
        HostAndPort node = HostAndPort.parse(address);
        return HostConnector.connect(NameResolver.system(), node.host(), node.port(), millis);
    }

    /**
     * Whether nobody is there any more: the connection is refused, or accepted by something in between and closed at once.
     * A node keeps it open and says nothing. Takes {@code millis} once more than {@link #connect}.
     */
    public static boolean isDeserted(String address, int millis) {
        try (Socket socket = connect(address, millis).socket()) {
            socket.setSoTimeout(millis);
            return hangsUp(socket);
        } catch (ConnectException refused) {
            return true;
        } catch (IOException silentOrOutOfReach) {
            return false;
        }
    }

    private static boolean hangsUp(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException silent) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }
}
