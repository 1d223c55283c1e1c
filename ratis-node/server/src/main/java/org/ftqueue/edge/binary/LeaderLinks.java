package org.ftqueue.edge.binary;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.Forwarding;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.internal.env.Sockets;

/** One {@link LeaderLink} to each node that leads or led. */
public final class LeaderLinks implements Forwarding {
    private final Sockets sockets;
    private final Function<NodeId, Optional<HostAndPort>> addresses;
    private final NodeDirectory self;
    private final Map<NodeId, LeaderLink> links = new TreeMap<>();

    /** @param addresses where the binary address of a node is; empty for one that does not belong to the cluster */
    public LeaderLinks(Sockets sockets, Function<NodeId, Optional<HostAndPort>> addresses, NodeDirectory self) {
        this.sockets = sockets;
        this.addresses = addresses;
        this.self = self;
    }

    @Override
    public void forward(NodeId leader, Envelope envelope, Consumer<Outcome> answer) {
        link(leader)
                .ifPresentOrElse(
                        link -> link.forward(envelope, answer),
                        // It was removed from the cluster a moment ago.
                        () -> answer.accept(Outcome.rejected(Reason.NO_LEADER, "node " + leader + " is not a member")));
    }

    @Override
    public synchronized void abandon(NodeId former) {
        LeaderLink link = links.remove(former);
        if (link != null) {
            link.abandon();
        }
    }

    private synchronized Optional<LeaderLink> link(NodeId leader) {
        return Optional.ofNullable(links.get(leader))
                .or(() -> addresses.apply(leader).map(address -> {
                    LeaderLink link = new LeaderLink(sockets, leader, address, self);
                    links.put(leader, link);
                    return link;
                }));
    }
}
