package org.ftqueue.internal.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.NodeFrame;

/**
 * Connections to other nodes while the client's own node is silent. A node reports each new leader by itself, so these carry no
 * request. They stay open for a while, which bounds what an overloaded cluster pays for them. Confined to the client's thread.
 */
final class Standbys {
    /** Within one lifetime. A load balancer may pass some of them to the silent node. */
    static final int MOST_CONNECTIONS = 4;

    private static final long LIFETIME_MILLIS = 10_000;
    private static final long STAGGER_MILLIS = 100;

    /** A connection whose node has greeted, with the leader that it reported last. */
    record Standby(NodeLink link, NodeFrame.Welcome welcome, NodeFrame.Leader leader) {}

    private final EventThread thread;
    private final String name;
    private final List<Attempt> attempts = new ArrayList<>();
    private EventThread.Timer lifetime = () -> {};
    private boolean staggering;
    private long greetedNodes;

    /** Of all reports so far. It spares each tick of each waiting client the search. */
    private long newestTerm;

    Standbys(EventThread thread, String name) {
        this.thread = thread;
        this.name = name;
    }

    /**
     * Returns false if so many other nodes have greeted, or the last attempt has only just begun. Each tick of each waiting client asks,
     * so it must be cheap.
     */
    boolean needsMore(int wanted) {
        return !staggering && greetedNodes < wanted;
    }

    /**
     * Connects to the next of these addresses, if one is left.
     *
     * @param silent the client's own node
     */
    void extend(List<NodeAddress> addresses, UUID cluster, NodeId silent) {
        if (attempts.size() >= Math.min(addresses.size(), MOST_CONNECTIONS)) {
            return;
        }
        if (attempts.isEmpty()) {
            lifetime = thread.schedule(LIFETIME_MILLIS, this::close);
        }
        attempts.add(new Attempt(addresses.get(attempts.size()), cluster, silent));
        staggering = true;
        thread.schedule(STAGGER_MILLIS, () -> staggering = false);
    }

    /** Gives the caller a connection whose node knows a leader of a later term than this; empty if there is none. */
    Optional<Standby> takeNewerThan(long term) {
        if (newestTerm <= term) {
            return Optional.empty();
        }
        Optional<Standby> found = greeted()
                .filter(standby -> standby.leader().leader().isPresent()
                        && standby.leader().term() > term)
                .findFirst();
        found.ifPresent(standby -> attempts.removeIf(attempt -> attempt.link.equals(standby.link())));
        countGreeted();
        return found;
    }

    private void countGreeted() {
        greetedNodes =
                greeted().map(standby -> standby.welcome().node()).distinct().count();
    }

    private Stream<Standby> greeted() {
        return attempts.stream().flatMap(attempt -> attempt.standby.stream());
    }

    /** Closes all connections; {@link #extend} then begins again. */
    void close() {
        lifetime.cancel();
        attempts.forEach(attempt -> attempt.link.drop("it is no longer needed"));
        attempts.clear();
    }

    private final class Attempt implements NodeLink.Listener {
        private final UUID cluster;
        private final NodeId silent;
        private final NodeLink link;
        private Optional<NodeFrame.Welcome> welcome = Optional.empty();
        private Optional<Standby> standby = Optional.empty();

        Attempt(NodeAddress address, UUID cluster, NodeId silent) {
            this.cluster = cluster;
            this.silent = silent;
            this.link = NodeLink.connect(ClientThreads.SOCKETS, thread, address, name, this);
        }

        @Override
        public void frame(NodeFrame frame) {
            if (frame instanceof NodeFrame.Welcome other) {
                welcome = Optional.of(other);
                if (other.node().equals(silent) || !other.clusterId().equals(Optional.of(cluster))) {
                    link.drop("it leads to no other node of the cluster");
                }
            } else if (frame instanceof NodeFrame.Leader leader) {
                newestTerm = Math.max(newestTerm, leader.term());
                standby = welcome.map(other -> new Standby(link, other, leader));
                countGreeted();
            }
        }

        @Override
        public void burstEnded() {
            // A standby sends nothing but the hello.
        }

        @Override
        public void down(String why) {
            standby = Optional.empty();
            countGreeted();
        }
    }
}
