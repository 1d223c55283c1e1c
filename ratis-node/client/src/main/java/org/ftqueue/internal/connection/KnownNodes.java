package org.ftqueue.internal.connection;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.NodeFrame;

/**
 * The addresses that a client knows, and which of them it can use. Behind a load balancer, NAT or a tunnel, the addresses that nodes
 * report lead nowhere. So a reported address is usable only after a node of the cluster has answered there, on a separate connection
 * for which no request waits. Confined to the client's thread.
 */
final class KnownNodes {
    /** Receives the result of each check, on the client's thread. */
    interface Listener {
        /** Reports that a node of the cluster answered at this address, which is usable now. */
        void reached(NodeAddress address);

        /** Reports that no node of the cluster answered at this address. */
        void notReached(NodeAddress address);
    }

    private final ClientOptions options;
    private final EventThread thread;
    private final Listener listener;
    private final Set<NodeAddress> reached = new HashSet<>();
    private final Map<NodeAddress, NodeLink> checks = new HashMap<>();
    private List<NodeAddress> all;
    private List<NodeAddress> reported = List.of();

    KnownNodes(ClientOptions options, EventThread thread, Listener listener) {
        this.options = options;
        this.thread = thread;
        this.listener = listener;
        this.all = options.nodes();
    }

    /** Returns the addresses of the members as last reported, then the configured ones. */
    List<NodeAddress> all() {
        return all;
    }

    /** Returns the addresses to which the client may connect for its requests; never empty. */
    List<NodeAddress> usable() {
        return all.stream().filter(this::isUsable).toList();
    }

    /** Tells whether the address is configured or {@linkplain #isReached reached}. */
    boolean isUsable(NodeAddress address) {
        return isReached(address) || options.nodes().contains(address);
    }

    /** Tells whether a node of the cluster has answered at the address, and nothing has failed there since. */
    boolean isReached(NodeAddress address) {
        return reached.contains(address);
    }

    /** Tells whether the result of a check is outstanding. */
    boolean isChecking() {
        return !checks.isEmpty();
    }

    /** Returns where to look for other nodes than the one at this address, in order. A load balancer is worth several attempts. */
    List<NodeAddress> alternativesTo(NodeAddress own) {
        boolean balanced = options.onlyThese() || (reported.size() > 1 && !reported.contains(own));
        return Stream.concat(
                        Stream.concat(usable().stream(), balanced ? Stream.empty() : all.stream())
                                .distinct()
                                .filter(address -> !address.equals(own)),
                        Collections.nCopies(balanced ? Standbys.MOST_CONNECTIONS : 0, own).stream())
                .toList();
    }

    /** Returns how many other nodes include one of any majority that lacks the client's own. */
    int enoughOthers() {
        return Math.max(1, (reported.isEmpty() ? all : reported).size() / 2);
    }

    /** Replaces the reported addresses. */
    void report(List<NodeAddress> members) {
        reported = members;
        all = Stream.concat(members.stream(), options.nodes().stream())
                .distinct()
                .toList();
        reached.retainAll(all);
    }

    /** Records that a node serves the client at this address. */
    void served(NodeAddress address) {
        reached.add(address);
    }

    /** Records that a connection to this address failed. */
    void failed(NodeAddress address) {
        reached.remove(address);
    }

    /** Starts to find out whether a node of this cluster answers at the address, unless it is usable or being checked. */
    void check(NodeAddress address, UUID cluster) {
        if (!isUsable(address)) {
            checkAgain(address, cluster);
        }
    }

    /** Starts the same check also for a usable address. */
    void checkAgain(NodeAddress address, UUID cluster) {
        if (!checks.containsKey(address)) {
            Check check = new Check(address, cluster);
            checks.put(address, check.link);
            check.link.dropIfSilent(options.attemptTimeout());
        }
    }

    /** Ends all checks without a result, and keeps only the configured addresses. */
    void forget() {
        List<NodeLink> open = List.copyOf(checks.values());
        checks.clear();
        open.forEach(link -> link.drop("the address is no longer of interest"));
        reached.clear();
        reported = List.of();
        all = options.nodes();
    }

    /** One connection, which ends with the node's welcome. */
    private final class Check implements NodeLink.Listener {
        private final NodeAddress address;
        private final NodeLink link;

        Check(NodeAddress address, UUID cluster) {
            this.address = address;
            this.link = NodeLink.connect(
                    ClientThreads.SOCKETS, thread, address.inCluster(Optional.of(cluster)), options.name(), this);
        }

        @Override
        public void frame(NodeFrame frame) {
            if (frame instanceof NodeFrame.Welcome welcome
                    && link.requireCluster(welcome)
                    && checks.remove(address, link)) {
                link.drop("the node has answered");
                reached.add(address);
                listener.reached(address);
            }
        }

        @Override
        public void burstEnded() {
            // A check sends nothing but the hello.
        }

        @Override
        public void down(String why) {
            if (checks.remove(address, link)) {
                listener.notReached(address);
            }
        }
    }
}
