package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;

/**
 * How Raft stands on this node. It looks at the division, not only at the server: a closed division hides behind a
 * running server.
 *
 * @param appliedIndex    entries that Raft writes for itself count too, as they do in the committed index
 * @param lastHeardMillis since each other node was last heard; a follower hears its leader only
 */
public record RaftStatus(
        String state,
        String role,
        long term,
        Optional<NodeId> leader,
        long appliedIndex,
        long committedIndex,
        long snapshotIndex,
        Map<NodeId, Long> lastHeardMillis) {

    /** Before Ratis has opened its log: it has no division yet, as if it had closed it. */
    public static final RaftStatus STARTING =
            new RaftStatus("starting", "none", 0, Optional.empty(), 0, 0, -1, Map.of());

    static RaftStatus of(RaftServer server, RaftGroupId group, NodeId self, long snapshotIndex) {
        RaftServer.Division division;
        try {
            division = server.getDivision(group);
        } catch (IOException | RuntimeException e) {
            return new RaftStatus("closed", "none", 0, Optional.empty(), 0, 0, snapshotIndex, Map.of());
        }
        DivisionInfo info = division.getInfo();
        Optional<NodeId> leader = Optional.ofNullable(info.getLeaderId()).map(RaftPeers::node);
        RaftProtos.RoleInfoProto role = info.getRoleInfoProto();
        Map<NodeId, Long> heard = new TreeMap<>();
        heard.put(self, 0L);
        for (RaftProtos.ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
            heard.put(nodeOf(follower), follower.getLastRpcElapsedTimeMs());
        }
        if (role.hasFollowerInfo() && role.getFollowerInfo().getLeaderInfo().hasId() && leader.isPresent()) {
            RaftProtos.ServerRpcProto led = role.getFollowerInfo().getLeaderInfo();
            heard.put(nodeOf(led), led.getLastRpcElapsedTimeMs());
        }
        return new RaftStatus(
                info.isAlive() && RaftPeers.isLeaving(division.getId(), division.getRaftConf())
                        ? NodeStatus.LEAVING
                        : state(info, leader),
                role(info),
                info.getCurrentTerm(),
                leader,
                // Ratis says -1 before it knows; indices of entries start at 0.
                Math.max(0, info.getLastAppliedIndex()),
                Math.max(0, division.getRaftLog().getLastCommittedIndex()),
                snapshotIndex,
                heard);
    }

    private static String state(DivisionInfo info, Optional<NodeId> leader) {
        return switch (info.getLifeCycleState()) {
            case NEW, STARTING -> "starting";
            case RUNNING -> leader.isPresent() ? "running" : "electing";
            case PAUSING, PAUSED -> "installing-snapshot";
            case CLOSING, CLOSED, EXCEPTION -> "closed";
        };
    }

    private static String role(DivisionInfo info) {
        return switch (info.getCurrentRole()) {
            case LEADER -> "leader";
            case CANDIDATE -> "candidate";
            case FOLLOWER -> "follower";
            case LISTENER -> "listener";
            default -> "none"; // the enum is generated and may grow
        };
    }

    /** Whether the leader has heard the node within this time. */
    boolean hears(NodeId node, long millis) {
        long heard = lastHeardMillis.getOrDefault(node, -1L);
        return heard >= 0 && heard <= millis;
    }

    /** Returns the nodes that the leader has heard within this time. */
    Set<NodeId> heard(long millis) {
        return lastHeardMillis.keySet().stream()
                .filter(node -> hears(node, millis))
                .collect(Collectors.toSet());
    }

    static NodeId nodeOf(RaftProtos.ServerRpcProto peer) {
        return RaftPeers.node(RaftPeerId.valueOf(peer.getId().getId()));
    }
}
