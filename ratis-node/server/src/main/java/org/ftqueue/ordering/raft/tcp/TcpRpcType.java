package org.ftqueue.ordering.raft.tcp;

import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.ftqueue.ordering.raft.guard.ElectionPace;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.guard.RatisBorder;
import org.ftqueue.ordering.raft.rpc.PeerAddresses;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;

/** Makes Ratis use the classes of this package. It finds this one by name, hence public. */
public final class TcpRpcType implements RpcType, ServerFactory {
    static final String HOST_KEY = "ftq.raft.host";
    static final String PORT_KEY = "ftq.raft.port";

    private final RecipientCheck self;
    private final PeerSecurity security;
    private final PeerServices services;
    private final RoundTrips roundTrips;
    private final ElectionPace pace;
    private volatile RatisBorder border;

    /** For Ratis, which asks it for a factory with parameters. */
    public TcpRpcType() {
        this(null, null, null, null, null);
    }

    private TcpRpcType(
            RecipientCheck self,
            PeerSecurity security,
            PeerServices services,
            RoundTrips roundTrips,
            ElectionPace pace) {
        this.pace = pace;
        this.self = self;
        this.security = security;
        this.services = services;
        this.roundTrips = roundTrips;
    }

    /** To be used, listening there. */
    public static void configure(RaftProperties properties, String host, int port) {
        properties.set(RaftConfigKeys.Rpc.TYPE_KEY, TcpRpcType.class.getName());
        properties.set(HOST_KEY, host);
        properties.setInt(PORT_KEY, port);
    }

    @Override
    public String name() {
        return TcpRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new TcpRpcType(
                RecipientCheck.of(parameters),
                PeerSecurity.of(parameters),
                PeerServices.of(parameters),
                RoundTrips.of(parameters),
                ElectionPace.of(parameters));
    }

    @Override
    public RpcType getRpcType() {
        return this;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
        border = new RatisBorder(server, services, pace, self);
        return new TcpRaftRpc(border, this, self, security, services, new PeerAddresses());
    }

    @Override
    public LogAppender newLogAppender(RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
        border.beforeAppender(leader, follower);
        ((TcpRaftRpc) leader.getRaftServer().getServerRpc()).correctAddress(follower.getPeer());
        return new Appender(leader, state, follower, self, services, roundTrips);
    }
}
