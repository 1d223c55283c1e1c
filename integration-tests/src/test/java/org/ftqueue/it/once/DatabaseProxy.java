package org.ftqueue.it.once;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.Callable;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.it.process.FreePorts;

/** Passes connections to a database server on loopback, and can hold back its replies. Thread-safe. */
final class DatabaseProxy implements AutoCloseable {
    private final ServerSocket listener =
            new ServerSocket(FreePorts.take(1).remove(), 64, InetAddress.getLoopbackAddress());
    private volatile int serverPort;
    private volatile Callable<Boolean> holds = () -> false;

    DatabaseProxy(DatabaseServer server) throws IOException {
        leadTo(server);
        DaemonThreads.start("database-proxy", this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Applies to new connections. */
    void leadTo(DatabaseServer server) {
        serverPort = URI.create(server.url().substring("jdbc:".length())).getPort();
    }

    /** Asks the condition before each reply, which waits while it is true. */
    void holdRepliesWhile(Callable<Boolean> condition) {
        holds = condition;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                DaemonThreads.start("database-proxy", () -> serve(client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            DaemonThreads.start("database-proxy", () -> copy(client, server, () -> false));
            copy(server, client, () -> holds.call());
        } catch (IOException down) {
            // The client sees a closed connection.
        }
    }

    private static void copy(Socket from, Socket to, Callable<Boolean> held) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[16 << 10];
            for (int count = from.getInputStream().read(buffer);
                    count > 0;
                    count = from.getInputStream().read(buffer)) {
                while (held.call()) {
                    Thread.sleep(100);
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (Exception ended) {
            // Both sides see a closed connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
