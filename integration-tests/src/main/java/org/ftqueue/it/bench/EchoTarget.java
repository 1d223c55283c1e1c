package org.ftqueue.it.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.env.Connection;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.env.Sockets;

/**
 * What the connections alone cost: each sends as many bytes as a push has, and a thread of this process answers at once. One message
 * at a time on each; they are too short to arrive in parts.
 */
final class EchoTarget implements Target {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int CONNECT_MILLIS = 10_000;
    private static final byte[] REQUEST = new byte[75];
    private static final byte[] ANSWER = new byte[38];

    private final ServerSockets server = ServerSockets.forNode(1, "echo-server");
    private final Sockets client = Sockets.forClient(1, "echo-client");
    private final List<End> callers = new ArrayList<>();

    EchoTarget(int connections) throws IOException {
        int port = server.listen(LOOPBACK, 0, () -> new End(false)).port();
        for (int i = 0; i < connections; i++) {
            End caller = new End(true);
            client.connect(client.nextThread(), LOOPBACK, port, CONNECT_MILLIS, caller);
            caller.connection.join();
            callers.add(caller);
        }
    }

    @Override
    public CompletableFuture<?> push(int slot) {
        End caller = callers.get(slot);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        caller.awaited = answer;
        caller.connection.join().send(REQUEST, 0, REQUEST.length);
        return answer;
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }

    private static final class End implements Connection.Handler {
        private final boolean calls;
        private final CompletableFuture<Connection> connection = new CompletableFuture<>();
        private volatile CompletableFuture<Void> awaited;

        End(boolean calls) {
            this.calls = calls;
        }

        @Override
        public void opened(Connection opened) {
            connection.complete(opened);
        }

        @Override
        public void received(Connection.Received bytes) {
            if (calls) {
                awaited.complete(null);
            } else {
                connection.join().send(ANSWER, 0, ANSWER.length);
            }
        }

        @Override
        public void congestion(boolean congested) {}

        @Override
        public void closed() {
            connection.completeExceptionally(new IOException("no connection to " + LOOPBACK));
        }
    }
}
