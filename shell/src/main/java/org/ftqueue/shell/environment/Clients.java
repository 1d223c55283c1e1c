package org.ftqueue.shell.environment;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.ftqueue.admin.ReportedMembers;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;

/**
 * The clients of one process: all its commands that go to one cluster share one, and so one session. Safe for use by
 * several threads: a command that was left behind may still run beside the next one.
 */
public final class Clients implements AutoCloseable {
    /** A goodbye that is not answered in time is no harm: the session expires. */
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    private static final int ATTEMPTS_AT_LEAST = 3;
    private static final Duration LONGEST_ATTEMPT = Duration.ofSeconds(2);

    /** By nodes and deadline, or by the only node and deadline. A record as the key would slow the start of each command. */
    private final Map<List<Object>, FtqClient> clients = new HashMap<>();

    private final Set<FtqClient> usedSession = new HashSet<>();
    private final Logins logins = new Logins();
    private final ChosenClusters clusters = new ChosenClusters();
    private final Function<ClientOptions, FtqClient> connect;

    public Clients() {
        this(FtqClient::connect);
    }

    /** Makes each client with this function. */
    public Clients(Function<ClientOptions, FtqClient> connect) {
        this.connect = connect;
    }

    public synchronized FtqClient client(List<NodeAddress> nodes, Duration deadline) {
        return clients.computeIfAbsent(List.of(nodes, deadline), key -> connect.apply(options(nodes, deadline)));
    }

    /** One that asks no other node than this, and so has nothing to gain from leaving one that takes its time. */
    public synchronized FtqClient client(NodeAddress node, Duration deadline) {
        List<NodeAddress> alone = List.of(node);
        return clients.computeIfAbsent(
                List.of(node, deadline),
                key -> connect.apply(
                        options(alone, deadline).withAttemptTimeout(deadline).withOnlyThese()));
    }

    /** Returns the options of a client with this deadline. */
    public static ClientOptions options(List<NodeAddress> nodes, Duration deadline) {
        return ClientOptions.of(nodes).withDeadline(deadline).withAttemptTimeout(attemptTimeout(deadline));
    }

    /** A short deadline must leave time for other nodes than the first, which may be one that is paused. */
    private static Duration attemptTimeout(Duration deadline) {
        Duration part = deadline.dividedBy(ATTEMPTS_AT_LEAST);
        return part.compareTo(LONGEST_ATTEMPT) < 0 ? part : LONGEST_ATTEMPT;
    }

    /** Returns the clusters that commands have chosen so far. */
    public ChosenClusters clusters() {
        return clusters;
    }

    /** Tells each remembered context the members of which its client has heard. Blocks only if they have changed. */
    public void learnMembers(KnownContexts contexts) {
        for (ClusterChoice choice : clusters.remembered()) {
            for (FtqClient client : clientsOf(choice)) {
                LearnedMembers.of(ReportedMembers.of(client)).ifPresent(members -> members.tell(choice, contexts));
            }
        }
    }

    private synchronized List<FtqClient> clientsOf(ClusterChoice choice) {
        return clients.entrySet().stream()
                .filter(client -> client.getKey().get(0).equals(choice.nodes()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Who is logged in to chat. */
    public Logins logins() {
        return logins;
    }

    /** The client has sent a numbered request, so it has a session to close. */
    public synchronized void usesSession(FtqClient client) {
        usedSession.add(client);
    }

    /** Ends what the client still waits for; the next command gets a new one. The session stays. */
    public synchronized void abandon(FtqClient client) {
        clients.values().remove(client);
        usedSession.remove(client);
        client.abort();
    }

    @Override
    public synchronized void close() {
        logins.close();
        for (FtqClient client : clients.values()) {
            if (usedSession.contains(client)) {
                closeSession(client);
            }
            client.abort();
        }
        clients.clear();
    }

    static void closeSession(FtqClient client) {
        try {
            client.closeSession().get(FAREWELL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException unanswered) {
            // every outcome is known; the session is left to expire
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
