package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.FreePorts;
import org.ftqueue.internal.env.DaemonThreads;

/** A second address of a server on this machine. Its open connections can go silent without ending, while new ones work. */
final class VanishingLink implements AutoCloseable {
    private final ServerSocket listening = new ServerSocket(FreePorts.take(), 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Set<Socket> silent = ConcurrentHashMap.newKeySet();

    VanishingLink(int target) throws IOException {
        DaemonThreads.start("vanishing-link", () -> accept(target));
    }

    int port() {
        return listening.getLocalPort();
    }

    void silenceOpenConnections() {
        silent.addAll(sockets);
    }

    private void accept(int target) {
        while (!listening.isClosed()) {
            try {
                Socket caller = listening.accept();
                sockets.add(caller);
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.add(server);
                DaemonThreads.start("vanishing-link", () -> pass(caller, server));
                DaemonThreads.start("vanishing-link", () -> pass(server, caller));
            } catch (IOException closedOrDown) {
                // The loop ends, or the caller times out.
            }
        }
    }

    private void pass(Socket from, Socket to) {
        byte[] piece = new byte[1 << 14];
        try {
            int read;
            while ((read = from.getInputStream().read(piece)) >= 0 && !silent.contains(from)) {
                to.getOutputStream().write(piece, 0, read);
            }
            if (!silent.contains(from)) {
                to.close();
            }
        } catch (IOException gone) {
            // Closing the link closes both.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
