package org.ftqueue.ordering.raft.grpc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.raft.guard.CacheEviction;
import org.ftqueue.ordering.raft.guard.CatchUp;
import org.ftqueue.ordering.raft.guard.ElectionPace;
import org.ftqueue.ordering.raft.guard.FollowerMemory;
import org.ftqueue.ordering.raft.guard.IgnoredTerm;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.guard.RatisBorder;
import org.ftqueue.ordering.raft.guard.SnapshotParts;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;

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
            border = new RatisBorder(server, added, pace, self);
            GrpcServicesImpl services = GrpcServicesImpl.newBuilder()
                    .setServer(border.incoming())
                    .setCustomizer((port, types) -> customize(port))
                    .build();
            clients = new GrpcClients(server, security, services);
            return new GrpcRaftRpc(services, clients, border, redial, self, security);
        }

        private NettyServerBuilder customize(NettyServerBuilder port) {
            if (security.isStrict()) {
                port.protocolNegotiator(new GrpcCallers(security));
            }
            return port.addService(GrpcLine.service(added)).intercept(new GrpcCallCheck(self));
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
                super(leader, new WatchedLeaderState(state, memory::replied), follower);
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
                return security.proved(
                        self.signed(border.beforeSending(request)),
                        getFollower().getPeer());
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
                            return security.proved(
                                    self.signed(parts.next()), getFollower().getPeer());
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }
                };
            }
        }
    }
}
