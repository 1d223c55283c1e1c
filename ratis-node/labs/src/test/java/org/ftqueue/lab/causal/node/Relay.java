package org.ftqueue.lab.causal.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.client.NodeAddress;

/** Stands between a client and its home, and can lose an answer together with the connection. */
final class Relay implements AutoCloseable {
    private static final int CHUNK_BYTES = 1 << 16;

    private final ServerSocket listener;
    private final NodeAddress home;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile boolean losesNext;

    Relay(NodeAddress home) throws IOException {
        this.home = home;
        this.listener = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
        run(this::accept);
    }

    NodeAddress address() {
        return new NodeAddress("127.0.0.1", listener.getLocalPort());
    }

    /** What the home says next does not arrive, and the connection ends there. */
    void loseNext() {
        losesNext = true;
    }

    private void accept() throws IOException {
        while (!listener.isClosed()) {
            Socket client = listener.accept();
            Socket server = new Socket(home.host(), home.port());
            sockets.add(client);
            sockets.add(server);
            run(() -> pump(client, server, false));
            run(() -> pump(server, client, true));
        }
    }

    private void pump(Socket from, Socket to, boolean fromHome) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        try (from;
                to) {
            for (int count = from.getInputStream().read(chunk);
                    count >= 0;
                    count = from.getInputStream().read(chunk)) {
                if (fromHome && losesNext) {
                    losesNext = false;
                    return;
                }
                to.getOutputStream().write(chunk, 0, count);
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void run(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException over) {
                // a connection that ended, as they do here
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    /** Connections that are there go on. */
    void refuseNewConnections() throws IOException {
        listener.close();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
