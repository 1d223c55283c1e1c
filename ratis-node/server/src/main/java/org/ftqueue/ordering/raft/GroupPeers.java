package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.ordering.raft.transfer.Peers;

/**
 * The other nodes as Ratis knows them. Thread-safe.
 *
 * @param division empty while the server starts or closes
 */
record GroupPeers(RaftPeerId self, Supplier<Optional<RaftServer.Division>> division, PeerMessages messages)
        implements Peers {

    @Override
    public List<RaftPeer> members() {
        return division.get().map(RaftServer.Division::getRaftConf).stream()
                .flatMap(members ->
                        Stream.concat(members.getCurrentPeers().stream(), members.getPreviousPeers().stream()))
                .distinct()
                .toList();
    }

    @Override
    public boolean isLeader(RaftPeerId node) {
        return division.get()
                .filter(open -> node.equals(open.getInfo().getLeaderId()))
                .isPresent();
    }

    @Override
    public ByteString call(RaftPeer peer, ByteString message, int timeoutMillis) throws IOException {
        return messages.call(peer, message, timeoutMillis);
    }
}
