package org.ftqueue.ordering.raft;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;

/**
 * Members as Ratis keeps them in its log: {@code n3}, or {@code n3.58213} for a later incarnation, so that what the first
 * one promised does not bind it. Ratis itself uses the Raft address only; the place for a client's address holds all
 * other endpoints.
 */
final class RaftPeers {
    private static final String BETWEEN_ADDRESSES = ",";

    private RaftPeers() {}

    static RaftPeer peer(Member member) {
        Endpoints endpoints = member.endpoints();
        return RaftPeer.newBuilder()
                .setId(id(member.id(), member.incarnation()))
                .setAddress(endpoints.raft())
                .setClientAddress(String.join(
                        BETWEEN_ADDRESSES,
                        endpoints.binary(),
                        endpoints.grpc().orElse(""),
                        endpoints.line().orElse(""),
                        endpoints.http().orElse("")))
                .build();
    }

    static RaftPeerId id(NodeId node, int incarnation) {
        return RaftPeerId.valueOf(Member.nameOf(node, incarnation));
    }

    /** Empty if the log was begun by a version that kept the Raft address only. */
    static Optional<Member> member(RaftPeer peer) {
        if (peer.getClientAddress() == null || peer.getClientAddress().isEmpty()) {
            return Optional.empty();
        }
        String[] endpoints = peer.getClientAddress().split(BETWEEN_ADDRESSES, -1);
        return Optional.of(new Member(
                node(peer.getId()),
                incarnation(peer.getId()),
                new Endpoints(
                        peer.getAddress(),
                        endpoints[0],
                        ifAny(endpoints[1]),
                        ifAny(endpoints[2]),
                        ifAny(endpoints[3]))));
    }

    /** A peer without endpoints of its own has those that the founders were told; where it is reached by Raft, the log knows. */
    private static Optional<Member> member(RaftPeer peer, RaftMember raftMember) {
        return member(peer)
                .or(() -> raftMember.founder(node(peer.getId())).map(founder -> {
                    Endpoints told = founder.endpoints();
                    return new Member(
                            founder.id(),
                            founder.incarnation(),
                            new Endpoints(peer.getAddress(), told.binary(), told.grpc(), told.line(), told.http()));
                }));
    }

    /** Who belongs to the group. */
    static Membership membership(RaftConfiguration configuration, RaftMember raftMember) {
        Map<NodeId, Member> members = new TreeMap<>();
        Stream.concat(configuration.getPreviousPeers().stream(), configuration.getCurrentPeers().stream())
                .flatMap(peer -> member(peer, raftMember).stream())
                .forEach(member -> members.put(member.id(), member));
        return new Membership(
                raftMember.group(),
                configuration.getLogEntryIndex(),
                !configuration.getPreviousPeers().isEmpty(),
                List.copyOf(members.values()));
    }

    /** Returns whether the node is only in the old half of a joint configuration. */
    static boolean isLeaving(RaftPeerId node, RaftConfiguration configuration) {
        RaftPeer peer = configuration.getPeer(node);
        return peer != null && !configuration.getCurrentPeers().contains(peer);
    }

    static NodeId node(RaftPeerId id) {
        return new NodeId(parts(id).get(0));
    }

    static int incarnation(RaftPeerId id) {
        return parts(id).size() == 1 ? 1 : Integer.parseInt(parts(id).get(1));
    }

    private static List<String> parts(RaftPeerId id) {
        return List.of(id.toString().split("\\."));
    }

    private static Optional<String> ifAny(String address) {
        return address.isEmpty() ? Optional.empty() : Optional.of(address);
    }
}
