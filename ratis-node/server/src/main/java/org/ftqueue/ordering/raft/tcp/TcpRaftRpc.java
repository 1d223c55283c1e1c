package org.ftqueue.ordering.raft.tcp;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.PeerProxyMap;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.guard.RatisBorder;
import org.ftqueue.ordering.raft.guard.SnapshotParts;
import org.ftqueue.ordering.raft.rpc.Frames;
import org.ftqueue.ordering.raft.rpc.PeerAddress;
import org.ftqueue.ordering.raft.rpc.PeerAddresses;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;

/** What Ratis sees of it: calls to the other nodes, and a server for theirs. */
final class TcpRaftRpc extends RaftServerRpcWithProxy<PeerClient, PeerProxyMap<PeerClient>> {

    private static final int NARROW_BYTES_PER_SECOND = 1 << 15;

    private final RatisBorder border;
    private final PeerAddresses addresses;
    private final RpcType type;
    private final RecipientCheck self;
    private final InetSocketAddress address;
    private final int voteMillis;
    private final int appendMillis;
    private final PeerServer peerServer;

    TcpRaftRpc(
            RatisBorder border,
            RpcType type,
            RecipientCheck self,
            PeerSecurity security,
            PeerServices services,
            PeerAddresses addresses) {
        super(
                border.incoming()::getId,
                id -> new PeerProxyMap<>(
                        id.toString(),
                        peer -> new PeerClient(
                                addresses.get(peer.getId()),
                                security,
                                electionMillis(border.incoming().getProperties()))));
        RaftServer server = border.incoming();
        RaftProperties properties = server.getProperties();
        this.border = border;
        this.addresses = addresses;
        this.type = type;
        this.self = self;
        this.address =
                new InetSocketAddress(properties.get(TcpRpcType.HOST_KEY), properties.getInt(TcpRpcType.PORT_KEY, 0));
        this.voteMillis = electionMillis(properties);
        this.appendMillis = RaftServerConfigKeys.Rpc.requestTimeout(properties).toIntExact(TimeUnit.MILLISECONDS);
        this.peerServer = new PeerServer(
                server,
                address,
                new LeaderFailureDetector(server, this::lastEntry, border::extraElectionMillis),
                new PendingAppends(LeaderFailureDetector.KNOCK_MILLIS / 2),
                self,
                security,
                services);
    }

    private static int electionMillis(RaftProperties properties) {
        return RaftServerConfigKeys.Rpc.timeoutMax(properties).toIntExact(TimeUnit.MILLISECONDS);
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return address;
    }

    @Override
    protected void startImpl() throws IOException {
        peerServer.open();
    }

    @Override
    public void closeImpl() throws IOException {
        peerServer.close();
        super.closeImpl();
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        peers.forEach(addresses::addIfAbsent);
        super.addRaftPeers(peers);
        peers.forEach(peer -> PeerAddress.expect(peer.getAddress()));
    }

    /** Calls the node at this address from now on. Does not block. */
    void correctAddress(RaftPeer peer) {
        if (addresses.correct(peer)) {
            getProxies().resetProxy(peer.getId());
        }
    }

    /** Returns the timeout of a call during which the other node stores a vote. */
    private int storingMillis() {
        return voteMillis + border.extraElectionMillis();
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto call) throws IOException {
        border.member(call.getServerRequest()).ifPresent(this::correctAddress);
        // The end of the round ends the call; this timeout comes later.
        return border.askForVote(
                call,
                () -> peer(call.getServerRequest())
                        .ask(Frames.VOTE, self.signed(call), RequestVoteReplyProto.parser(), 2 * storingMillis()));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto call) throws IOException {
        return peer(call.getServerRequest())
                .ask(Frames.ELECT, self.signed(call), StartLeaderElectionReplyProto.parser(), storingMillis());
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto call) throws IOException {
        return peer(call.getServerRequest())
                .send(Frames.APPEND, outgoing(call), AppendEntriesReplyProto.parser(), appendMillis(call));
    }

    /** As {@link #appendEntries}, without waiting for the reply; only to a follower that has sent a {@link HandlingTime}. */
    CompletableFuture<AppendEntriesReplyProto> startAppend(AppendEntriesRequestProto call) throws IOException {
        return peer(call.getServerRequest())
                .start(Frames.APPEND, outgoing(call), AppendEntriesReplyProto.parser(), appendMillis(call));
    }

    private AppendEntriesRequestProto outgoing(AppendEntriesRequestProto call) {
        return self.signed(border.beforeSending(call));
    }

    /** Long enough for a narrow link. A connection that a firewall has forgotten is not waited for much longer than that. */
    private int appendMillis(AppendEntriesRequestProto call) {
        return appendMillis + 1_000 * (call.getSerializedSize() / NARROW_BYTES_PER_SECOND);
    }

    /** Past the entries that are on their way. */
    AppendEntriesReplyProto heartbeat(AppendEntriesRequestProto call) throws IOException {
        return peer(call.getServerRequest())
                .sendBeside(Frames.APPEND, outgoing(call), AppendEntriesReplyProto.parser(), voteMillis);
    }

    /** Ends the call over which entries or a snapshot are on their way, with a failure. */
    void giveUp(RaftPeerId peer) {
        try {
            getProxies().getProxy(peer).giveUp();
        } catch (IOException closing) {
            // Then nothing is on its way any more.
        }
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto call) throws IOException {
        return peer(call.getServerRequest())
                .send(
                        Frames.INSTALL,
                        self.signed(call),
                        InstallSnapshotReplyProto.parser(),
                        SnapshotParts.INSTALL_MILLIS);
    }

    /** @param group a call in it to this node */
    private TermIndex lastEntry(RaftPeerId peer, RaftRpcRequestProto group, int patienceMillis) throws IOException {
        RaftRpcRequestProto call = group.toBuilder()
                .setRequestorId(getId().toByteString())
                .setReplyId(peer.toByteString())
                .build();
        return TermIndex.valueOf(
                peer(call).ask(Frames.LAST, self.signed(call), TermIndexProto.parser(), patienceMillis));
    }

    private PeerClient peer(RaftRpcRequestProto call) throws IOException {
        return getProxies().getProxy(RaftPeerId.valueOf(call.getReplyId()));
    }

    /** A client opens a new connection by itself. */
    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}
}
