package org.ftqueue.lab.clock.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.lab.clock.Message;

/**
 * The connections of one machine with all others, one for each direction. {@link #send} may be called from any thread; what
 * comes in is handed over on the network's thread, as fast as it comes.
 */
final class Links implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int CONNECT_MILLIS = 10_000;

    private final int self;
    private final int machines;
    private final Consumer<Message> inbox;
    private final ServerSockets sockets;
    private final EventThread thread;
    private final ServerSockets.Listening listening;
    private final CompletableFuture<Void> complete = new CompletableFuture<>();
    private final Set<Integer> heard = new TreeSet<>();
    private final List<Connection> outgoing = new ArrayList<>();
    private int opened;

    private Links(int self, int machines, int port, Consumer<Message> inbox, ServerSockets sockets) throws IOException {
        this.self = self;
        this.machines = machines;
        this.inbox = inbox;
        this.sockets = sockets;
        this.thread = sockets.nextThread();
        for (int machine = 0; machine < machines; machine++) {
            outgoing.add(null);
        }
        this.listening = sockets.listen(LOOPBACK, port, Incoming::new);
    }

    /**
     * Listens.
     *
     * @param port 0 for any that is free
     * @throws IOException if it cannot, with a message that names the port
     */
    static Links listen(int self, int machines, int port, Consumer<Message> inbox) throws IOException {
        // One thread: what happens to connections needs no locks then.
        ServerSockets sockets = ServerSockets.portable(1, "network");
        try {
            return new Links(self, machines, port, inbox, sockets);
        } catch (IOException e) {
            sockets.close();
            throw e;
        }
    }

    int port() {
        return listening.port();
    }

    /**
     * Connects with all others.
     *
     * @param ports of all machines, its own included
     * @return completes when each of them is connected in both directions
     */
    CompletableFuture<Void> connect(List<Integer> ports) {
        for (int machine = 0; machine < machines; machine++) {
            if (machine != self) {
                sockets.connect(thread, LOOPBACK, ports.get(machine), CONNECT_MILLIS, new Outgoing(machine));
            }
        }
        return complete;
    }

    /** A message to one that has gone is lost. */
    void send(int to, Message message) {
        byte[] bytes = MessageBytes.of(message);
        thread.execute(() -> outgoing.get(to).send(bytes, 0, bytes.length));
    }

    private void completeIfAllAreThere() {
        if (opened == machines - 1 && heard.size() == machines - 1) {
            complete.complete(null);
        }
    }

    @Override
    public void close() {
        sockets.close();
    }

    private final class Outgoing implements Connection.Handler {
        private final int to;

        Outgoing(int to) {
            this.to = to;
        }

        @Override
        public void opened(Connection connection) {
            connection.send(MessageBytes.greeting(self), 0, MessageBytes.GREETING_BYTES);
            outgoing.set(to, connection);
            opened++;
            completeIfAllAreThere();
        }

        @Override
        public void received(Connection.Received bytes) {
            // The other direction has a connection of its own.
        }

        @Override
        public void congestion(boolean congested) {
            // A machine never waits for another: what the other does not read is queued here.
        }

        @Override
        public void closed() {
            complete.completeExceptionally(
                    new IOException("machine " + MachineNames.name(to) + " exited before the run began"));
        }
    }

    private final class Incoming implements Connection.Handler {
        private static final int NOBODY = -1;

        private Connection connection;
        private int from = NOBODY;
        private byte[] partial = new byte[MessageBytes.GREETING_BYTES];
        private int filled;

        @Override
        public void opened(Connection opened) {
            connection = opened;
        }

        @Override
        public void received(Connection.Received bytes) {
            byte[] all = new byte[bytes.count()];
            bytes.copyTo(all, 0);
            int at = 0;
            while (at < all.length) {
                int count = Math.min(partial.length - filled, all.length - at);
                System.arraycopy(all, at, partial, filled, count);
                at += count;
                filled += count;
                if (filled == partial.length && !taken()) {
                    connection.close();
                    return;
                }
            }
        }

        /** Returns whether it is of a machine: anybody on this computer can connect. */
        private boolean taken() {
            filled = 0;
            if (from != NOBODY) {
                try {
                    inbox.accept(MessageBytes.message(from, partial));
                    return true;
                } catch (IllegalArgumentException none) {
                    return false;
                }
            }
            int greeter = MessageBytes.greeter(partial, machines);
            if (greeter == NOBODY || greeter == self || !heard.add(greeter)) {
                return false;
            }
            from = greeter;
            partial = new byte[MessageBytes.MESSAGE_BYTES];
            completeIfAllAreThere();
            return true;
        }

        @Override
        public void congestion(boolean congested) {
            // Nothing is sent here.
        }

        @Override
        public void closed() {
            // Whoever it was sends nothing more; the others and their clocks go on.
        }
    }
}
