package org.ftqueue.ordering.raft.rpc;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The address at which each node is called. Ratis keeps the first address of an id for good, also that of an addition which failed. Here
 * a transport corrects it whenever it is about to call a node as its leader or as a candidate. Thread-safe.
 */
public final class PeerAddresses {
    private final Map<RaftPeerId, RaftPeer> peers = new ConcurrentHashMap<>();

    /** Records the address unless the node has one. Ratis also announces the members of old configurations. */
    public void addIfAbsent(RaftPeer peer) {
        peers.putIfAbsent(peer.getId(), peer);
    }

    /** Records the address that is in force. Returns whether it replaces another, whose connections the caller must close. */
    public boolean correct(RaftPeer peer) {
        RaftPeer before = peers.put(peer.getId(), peer);
        return before != null && !Objects.equals(before.getAddress(), peer.getAddress());
    }

    /** Returns a node that was recorded. */
    public RaftPeer get(RaftPeerId id) {
        return Objects.requireNonNull(peers.get(id), () -> id + " has no address");
    }
}
