package org.ftqueue.shell.environment;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.client.ChatClient;
import org.ftqueue.client.ChatLogin;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;

/**
 * Who is logged in to chat in this process: at most one user of each cluster. They have a connection of their own, so
 * that a command that is cancelled does not log anybody out. When the process ends, by Ctrl-C too, they are logged out at
 * once. Safe for use by several threads.
 */
public final class Logins implements AutoCloseable {
    private record Connection(FtqClient client, ChatClient chat) {}

    private final Map<List<NodeAddress>, Connection> connections = new HashMap<>();
    private final Map<List<NodeAddress>, ChatLogin> current = new HashMap<>();
    private Optional<Thread> onExit = Optional.empty();

    /** @param deadline how long an operation is tried, if nobody has logged in to this cluster before */
    public synchronized ChatClient client(List<NodeAddress> nodes, Duration deadline) {
        if (onExit.isEmpty()) {
            Thread hook = new Thread(this::logOut, "log-out");
            ShutdownHook.add(hook);
            onExit = Optional.of(hook);
        }
        return connections
                .computeIfAbsent(nodes, each -> {
                    FtqClient client = FtqClient.connect(ClientOptions.of(nodes).withDeadline(deadline));
                    return new Connection(client, new ChatClient(client));
                })
                .chat();
    }

    /** Who commands act as, also if the login is over meanwhile: they are told why then. Empty if nobody logged in. */
    public synchronized Optional<ChatLogin> current(List<NodeAddress> nodes) {
        return Optional.ofNullable(current.get(nodes));
    }

    /** Returns who was it before. */
    public synchronized Optional<ChatLogin> makeCurrent(List<NodeAddress> nodes, ChatLogin login) {
        return Optional.ofNullable(current.put(nodes, login));
    }

    /** Nobody is current if this one was. */
    public synchronized void forget(ChatLogin login) {
        current.values().remove(login);
    }

    private synchronized void logOut() {
        connections.values().forEach(connection -> connection.chat().close());
    }

    @Override
    public synchronized void close() {
        logOut();
        connections.values().forEach(connection -> {
            Clients.closeSession(connection.client());
            connection.client().abort();
        });
        connections.clear();
        current.clear();
        onExit.ifPresent(ShutdownHook::remove);
        onExit = Optional.empty();
    }
}
