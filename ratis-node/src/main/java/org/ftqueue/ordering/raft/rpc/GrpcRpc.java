package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.ftqueue.env.Clock;

/**
 * Ratis' own gRPC, with the rules of this package for what is sent and what is answered. Ratis finds this class by name, hence
 * public.
 */
public final class GrpcRpc implements RpcType {
    /** To be used. */
    public static void configure(RaftProperties properties) {
        properties.set(RaftConfigKeys.Rpc.TYPE_KEY, GrpcRpc.class.getName());
    }

    @Override
    public String name() {
        return GrpcRpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(parameters);
    }

    private static final class Factory extends GrpcFactory {
        private final RecipientCheck self;
        private final PeerServices added;
        private final PeerSecurity security;
        private final ElectionPace pace;
        private final Clock clock = Clock.system();
        private final GrpcRedial redial = new GrpcRedial(clock);
        private volatile GrpcClients clients;
        private volatile RatisBorder border;

        Factory(Parameters parameters) {
            super(parameters);
            self = RecipientCheck.of(parameters);
            added = PeerServices.of(parameters);
            security = PeerSecurity.of(parameters);
            pace = ElectionPace.of(parameters);
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            border = new RatisBorder(server, added, pace, self.events());
            GrpcServicesImpl services = GrpcServicesImpl.newBuilder()
                    .setServer(border.incoming())
                    .setCustomizer((port, types) -> customize(port))
                    .build();
            clients = new GrpcClients(server, security, services);
            return (GrpcServices) Proxy.newProxyInstance(
                    Factory.class.getClassLoader(),
                    new Class<?>[] {GrpcServices.class},
                    (proxy, method, arguments) -> invoke(services, method, arguments));
        }

        private NettyServerBuilder customize(NettyServerBuilder port) {
            if (security.isStrict()) {
                port.protocolNegotiator(new GrpcServerTls(security));
            }
            return port.addService(GrpcLine.service(added)).intercept(new GrpcCallCheck(self));
        }

        /** Ratis sends only the calls of elections through this interface; appenders have their own way. */
        private Object invoke(GrpcServices services, Method method, Object[] arguments) throws Throwable {
            Object argument = arguments == null ? null : arguments[0];
            if (argument instanceof RequestVoteRequestProto request) {
                border.member(request.getServerRequest()).ifPresent(clients::correct);
                return border.askForVote(request, () -> requestVoteUntilInterrupted(request));
            }
            if (argument instanceof StartLeaderElectionRequestProto request) {
                return clients.to(recipient(request.getServerRequest())).startLeaderElection(self.signed(request));
            }
            if (method.getName().equals("addRaftPeers")) {
                Collection<?> peers = argument instanceof RaftPeer[] array ? List.of(array) : (Collection<?>) argument;
                peers.forEach(peer -> clients.add((RaftPeer) peer));
                return null;
            }
            try {
                return method.invoke(services, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            } finally {
                if (method.getName().equals("close")) {
                    clients.close();
                }
            }
        }

        /** Ratis' deadline for a call is fixed. A voter that has stored its vote meanwhile needs only one fsync for the repetition. */
        private RequestVoteReplyProto requestVoteUntilInterrupted(RequestVoteRequestProto request) throws IOException {
            while (true) {
                try {
                    return requestVote(request);
                } catch (StatusRuntimeException e) {
                    if (e.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED
                            || Thread.currentThread().isInterrupted()) {
                        throw e;
                    }
                }
            }
        }

        private RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
            RaftPeerId voter = recipient(request.getServerRequest());
            GrpcServicesImpl rpc = clients.to(voter);
            try {
                return redial.call(rpc.getProxies(), voter, () -> rpc.requestVote(self.signed(request)));
            } catch (StatusRuntimeException e) {
                GrpcClientTls.report(security, clients.peer(voter), e);
                throw e;
            }
        }

        private static RaftPeerId recipient(RaftRpcRequestProto header) {
            return RaftPeerId.valueOf(header.getReplyId());
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
            border.beforeAppender(leader, follower);
            clients.correct(follower.getPeer());
            redial.inUse(follower.getId());
            return new SigningAppender(leader, state, follower, new FollowerMemory(follower, self.events()));
        }

        private final class SigningAppender extends GrpcLogAppender {
            private static final long POLL_MILLIS = 25;

            private final CatchUp catchUp;
            private final FollowerMemory memory;
            private final IgnoredTerm ignoredTerm = new IgnoredTerm(this, self.events());
            private final AppendThrottle throttle = new AppendThrottle();
            private final CacheEviction eviction = new CacheEviction(getServer());

            /** Whether the follower needs a snapshot that cannot be sent yet. Appender's thread only. */
            private boolean preparing;

            /** What Ratis is sending; null if nothing. */
            private volatile CatchUp.Ready ready;

            SigningAppender(
                    RaftServer.Division leader, LeaderState state, FollowerInfo follower, FollowerMemory memory) {
                super(leader, memory.watching(state), follower);
                this.memory = memory;
                catchUp = new CatchUp(this, leader.getInfo().getCurrentTerm(), added, self.events());
            }

            @Override
            public void run() throws IOException {
                SilentFollower.watch(
                        this, () -> ready != null, () -> clients.reconnect(getFollowerId()), self.events());
                super.run();
            }

            /** Ratis needs its own class here. It asks when it opens a stream, and when one has failed. */
            @Override
            public GrpcServicesImpl getServerRpc() {
                GrpcServicesImpl rpc = clients.to(getFollowerId());
                redial.streamChanges(rpc.getProxies(), getFollowerId());
                return rpc;
            }

            /** Ratis sends the snapshot that this returns, and asks again when that has ended. */
            @Override
            public SnapshotInfo shouldInstallSnapshot() {
                boolean needed = super.shouldInstallSnapshot() != null;
                if (ready != null || !needed) {
                    catchUp.end();
                }
                boolean reached = getFollower().getLastRpcResponseTime().elapsedTimeMs()
                        < getServer().properties().maxRpcTimeoutMs();
                ready = needed ? catchUp.poll(reached) : null;
                preparing = needed && ready == null;
                return ready == null ? null : ready.snapshot();
            }

            @Override
            public boolean onFollowerTerm(long followerTerm) {
                ignoredTerm.heard(followerTerm);
                return super.onFollowerTerm(followerTerm);
            }

            private boolean sendsOnlyHeartbeats() {
                return preparing || !throttle.allows(getFollower().getMatchIndex(), clock.monotonicNanos());
            }

            @Override
            public long getWaitTimeMs() {
                return sendsOnlyHeartbeats() ? POLL_MILLIS : super.getWaitTimeMs();
            }

            @Override
            public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
                    throws RaftLogIOException {
                boolean onlyHeartbeats = sendsOnlyHeartbeats();
                if (onlyHeartbeats && getHeartbeatWaitTimeMs() > 0) {
                    return null;
                }
                eviction.evict();
                AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat || onlyHeartbeats);
                if (request == null) {
                    return null;
                }
                memory.sends(callId);
                if (request.getEntriesCount() > 0) {
                    eviction.read(request.getSerializedSize());
                    throttle.sent(request.getSerializedSize(), clock.monotonicNanos());
                }
                return self.signed(border.beforeSending(request));
            }

            @Override
            public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String id, SnapshotInfo snapshot) {
                SnapshotParts parts = ready.parts();
                return () -> new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return parts.hasNext();
                    }

                    @Override
                    public InstallSnapshotRequestProto next() {
                        try {
                            return self.signed(parts.next());
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }
                };
            }
        }
    }
}
