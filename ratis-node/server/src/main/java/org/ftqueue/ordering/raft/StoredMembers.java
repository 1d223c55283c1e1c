package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.ordering.raft.disk.MemberRewrite;
import org.ftqueue.ordering.raft.disk.RaftDirectory;

/** The members as a stopped node has them on disk. When nodes have moved, this is where they have to be told. */
public final class StoredMembers {
    private final MemberRewrite stored;
    private final RaftMember raftMember;

    /** @param directory holds the log and the snapshots; nobody else may use it */
    public StoredMembers(Path directory, RaftMember raftMember) throws IOException {
        this.stored = new MemberRewrite(RaftDirectory.of(directory, raftMember.group()));
        this.raftMember = raftMember;
    }

    /** Whom this node would start with; empty if it has not taken part yet. */
    public Optional<Membership> membership() {
        return stored.newest()
                .map(LogProtoUtils::toRaftConfiguration)
                .map(members -> RaftPeers.membership(members, raftMember));
    }

    /**
     * Writes down where these members are now, in one file after the other; what was interrupted can be done again.
     *
     * @param copies an empty directory beside the log, for the files as they were
     */
    public void move(Map<NodeId, Endpoints> now, Path copies) throws IOException {
        stored.apply(peer -> moved(peer, now), copies);
    }

    private static RaftPeerProto moved(RaftPeerProto peer, Map<NodeId, Endpoints> now) {
        RaftPeerId id = RaftPeerId.valueOf(peer.getId());
        Endpoints endpoints = now.get(RaftPeers.node(id));
        if (endpoints == null) {
            return peer;
        }
        RaftPeer moved = RaftPeers.peer(new Member(RaftPeers.node(id), RaftPeers.incarnation(id), endpoints));
        return peer.toBuilder()
                .setAddress(moved.getAddress())
                .setClientAddress(moved.getClientAddress())
                .build();
    }
}
