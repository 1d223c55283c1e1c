package org.ftqueue.ordering.raft.grpc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.ftqueue.ordering.raft.guard.RatisBorder;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;

/**
 * Ratis' gRPC services as Ratis sees them. It sends only the calls of elections through this interface; they are signed, and go through
 * {@link GrpcClients}. Appenders have their own way. The default methods are overridden too, which would otherwise hide those of the
 * services. Thread-safe.
 */
final class GrpcRaftRpc implements GrpcServices {
    private final GrpcServices services;
    private final GrpcClients clients;
    private final RatisBorder border;
    private final GrpcRedial redial;
    private final RecipientCheck self;
    private final PeerSecurity security;

    GrpcRaftRpc(
            GrpcServices services,
            GrpcClients clients,
            RatisBorder border,
            GrpcRedial redial,
            RecipientCheck self,
            PeerSecurity security) {
        this.services = services;
        this.clients = clients;
        this.border = border;
        this.redial = redial;
        this.self = self;
        this.security = security;
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        border.member(request.getServerRequest()).ifPresent(clients::correct);
        return border.askForVote(request, () -> askUntilInterrupted(request));
    }

    /** Ratis' deadline for a call is fixed. A voter that has stored its vote meanwhile needs only one fsync for the repetition. */
    private RequestVoteReplyProto askUntilInterrupted(RequestVoteRequestProto request) throws IOException {
        while (true) {
            try {
                return ask(request);
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    private RequestVoteReplyProto ask(RequestVoteRequestProto request) throws IOException {
        RaftPeerId voter = recipient(request.getServerRequest());
        GrpcServicesImpl rpc = clients.to(voter);
        try {
            return redial.call(
                    rpc.getProxies(), voter, () -> rpc.requestVote(signed(request, request.getServerRequest())));
        } catch (StatusRuntimeException e) {
            GrpcClientTls.report(security, clients.peer(voter), e);
            throw e;
        }
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return clients.to(recipient(request.getServerRequest()))
                .startLeaderElection(signed(request, request.getServerRequest()));
    }

    private <M extends Message> M signed(M request, RaftRpcRequestProto header) {
        return security.proved(self.signed(request), clients.peer(recipient(header)));
    }

    private static RaftPeerId recipient(RaftRpcRequestProto header) {
        return RaftPeerId.valueOf(header.getReplyId());
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        peers.forEach(clients::add);
    }

    @Override
    public void addRaftPeers(RaftPeer... peers) {
        addRaftPeers(List.of(peers));
    }

    @Override
    public void start() throws IOException {
        security.opening();
        services.start();
    }

    @Override
    public void close() throws IOException {
        try {
            services.close();
        } finally {
            clients.close();
        }
    }

    // ---- forwarded unchanged

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return services.appendEntries(request);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return services.installSnapshot(request);
    }

    @Override
    public RaftServerAsynchronousProtocol async() {
        return services.async();
    }

    @Override
    public RpcType getRpcType() {
        return services.getRpcType();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return services.getInetSocketAddress();
    }

    @Override
    public InetSocketAddress getClientServerAddress() {
        return services.getClientServerAddress();
    }

    @Override
    public InetSocketAddress getAdminServerAddress() {
        return services.getAdminServerAddress();
    }

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {
        services.handleException(peer, failure, reconnect);
    }

    @Override
    public void notifyNotLeader(RaftGroupId group) {
        services.notifyNotLeader(group);
    }

    @Override
    public String toString() {
        return services.toString();
    }
}
