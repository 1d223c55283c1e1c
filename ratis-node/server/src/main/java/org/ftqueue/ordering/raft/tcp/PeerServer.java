package org.ftqueue.ordering.raft.tcp;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.env.IoTimeout;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.rpc.Frames;
import org.ftqueue.ordering.raft.rpc.Newcomers;
import org.ftqueue.ordering.raft.rpc.PeerCalls;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;

/**
 * Where the other nodes call. Each connection has a thread that reads; what was appended is acknowledged by the thread that
 * learns that it is on the disk. Without TLS, each caller whose user is served is
 * trusted, within bounds of memory and threads.
 */
final class PeerServer {
    private static final int MAX_CONNECTIONS = 256;

    /** A leader says something several times a second. */
    private static final int SILENCE_MILLIS = 60_000;

    private static final long RECOVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long RELEASE_MILLIS = 5_000;

    private final RaftServer server;
    private final InetSocketAddress address;
    private final LeaderFailureDetector failureDetector;
    private final RecipientCheck self;
    private final AtomicBoolean strangerNamed = new AtomicBoolean();
    private final PeerSecurity security;
    private final PeerServices services;
    private final PendingAppends pendingAppends;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    /** The open connections on which a leader has sent entries or heartbeats. */
    private final Map<Socket, RaftPeerId> leaders = new ConcurrentHashMap<>();

    private final Newcomers newcomers = new Newcomers();

    private volatile ServerSocket listening;
    private volatile Thread acceptor;

    PeerServer(
            RaftServer server,
            InetSocketAddress address,
            LeaderFailureDetector failureDetector,
            PendingAppends pendingAppends,
            RecipientCheck self,
            PeerSecurity security,
            PeerServices services) {
        this.server = server;
        this.address = address;
        this.failureDetector = failureDetector;
        this.pendingAppends = pendingAppends;
        this.self = self;
        this.security = security;
        this.services = services;
    }

    void open() throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true);
        try {
            security.opening();
            socket.bind(address);
        } catch (IOException e) {
            socket.close();
            throw new IOException("cannot listen on " + address.getHostString() + ":" + address.getPort(), e);
        }
        acceptor = DaemonThreads.unstarted("raft-server", this::accept);
        listening = socket;
        acceptor.start();
    }

    void close() throws IOException {
        if (listening != null) {
            listening.close();
            awaitAcceptor();
        }
        for (Socket connection : connections) {
            connection.close();
        }
    }

    /** The system keeps the port until the thread that waits on it has woken up. */
    private void awaitAcceptor() {
        try {
            LockSupport.unpark(acceptor);
            acceptor.join(RELEASE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket connection = listening.accept();
                if (security.isStrict()) {
                    newcomers.add(connection);
                }
                if (connections.size() >= MAX_CONNECTIONS || !served(connection)) {
                    connection.close();
                }
            } catch (IOException closedOrNoFileLeft) {
                LockSupport.parkNanos(RECOVERY_NANOS);
            }
        }
    }

    private PeerSecurity.Admitted admit(Socket connection, IoTimeout timeout) throws IOException {
        try {
            timeout.begin(Newcomers.PROOF_MILLIS);
            return security.admit(connection);
        } finally {
            newcomers.remove(connection);
        }
    }

    private boolean served(Socket connection) {
        connections.add(connection);
        try {
            DaemonThreads.start("raft-peer", () -> serve(connection));
            return true;
        } catch (OutOfMemoryError noThreadLeft) {
            // Of threads the system may have some again soon; without its listener a node would live on and be deaf.
            connections.remove(connection);
            return false;
        }
    }

    private void serve(Socket connection) {
        RaftRpcRequestProto leader = null;
        IoTimeout timeout = new IoTimeout(connection);
        try (connection) {
            connection.setTcpNoDelay(true);
            PeerSecurity.Admitted caller = admit(connection, timeout);
            AppendReplies replies = new AppendReplies(caller.frames());
            while (true) {
                timeout.begin(SILENCE_MILLIS);
                Frames.Frame frame = caller.frames().read();
                // What was asked may take longer than any silence: a snapshot has to be read.
                timeout.end();
                if (frame.kind() == Frames.APPEND) {
                    AppendEntriesRequestProto call = AppendEntriesRequestProto.parseFrom(frame.content());
                    if (leader == null) {
                        leaders.put(
                                connection,
                                RaftPeerId.valueOf(call.getServerRequest().getRequestorId()));
                        pendingAppends.begin();
                    }
                    leader = call.getServerRequest();
                    append(call, caller, replies);
                } else {
                    answer(frame, caller, timeout);
                }
            }
        } catch (Frames.StrangerException e) {
            // One that was set up in another way calls again and again.
            if (!strangerNamed.getAndSet(true)) {
                self.events().stranger(connection.getInetAddress().getHostAddress());
            }
        } catch (IOException | RuntimeException gone) {
            // The other side closed it. Whoever still needs it opens another.
        } finally {
            timeout.end();
            connections.remove(connection);
            if (leader != null) {
                leaders.remove(connection);
                pendingAppends.end();
            }
        }
        if (leader != null && !listening.isClosed()) {
            pendingAppends.awaitNone();
            failureDetector.hungUp(leader);
        }
    }

    private void append(AppendEntriesRequestProto call, PeerSecurity.Admitted caller, AppendReplies replies) {
        Timestamp read = Timestamp.currentTime();
        CompletableFuture<AppendEntriesReplyProto> appended;
        try {
            self.requireMeant(caller.requireOwn(call));
            appended = server.appendEntriesAsync(call);
        } catch (IOException | RuntimeException e) {
            appended = CompletableFuture.failedFuture(e);
        }
        pendingAppends.begin();
        replies.add(appended.whenComplete((reply, failure) -> pendingAppends.end()), read, call.getEntriesCount() == 0);
    }

    private void answer(Frames.Frame frame, PeerSecurity.Admitted caller, IoTimeout timeout) throws IOException {
        MessageLite reply;
        try {
            reply = reply(frame, caller);
        } catch (IOException | RuntimeException e) {
            caller.frames().refuse(e.toString());
            return;
        }
        // Chunks fill the socket's buffer, and a caller that does not read would keep them in memory.
        timeout.begin(SILENCE_MILLIS);
        caller.frames().write(frame.kind(), reply);
    }

    private MessageLite reply(Frames.Frame frame, PeerSecurity.Admitted caller) throws IOException {
        ByteBuffer content = frame.content();
        return switch (frame.kind()) {
            case Frames.VOTE ->
                server.requestVote(self.requireMeant(caller.requireOwn(RequestVoteRequestProto.parseFrom(content))));
            case Frames.INSTALL ->
                server.installSnapshot(
                        self.requireMeant(caller.requireOwn(InstallSnapshotRequestProto.parseFrom(content))));
            case Frames.ELECT ->
                server.startLeaderElection(
                        self.requireMeant(caller.requireOwn(StartLeaderElectionRequestProto.parseFrom(content))));
            case Frames.LAST -> lastEntry(self.requireMeant(caller.requireOwn(RaftRpcRequestProto.parseFrom(content))));
            case Frames.MESSAGE ->
                services.answer(self.requireMeant(caller.requireOwn(RaftRpcRequestProto.parseFrom(content))));
            default -> throw new IOException("a call of kind " + frame.kind() + " is not known here");
        };
    }

    /** The caller counts an answer as support for an early election, so a node that still has its leader refuses. */
    private MessageLite lastEntry(RaftRpcRequestProto call) throws IOException {
        pendingAppends.awaitNone();
        RaftServer.Division division = PeerCalls.division(server, call);
        RaftPeerId leader = division.getInfo().getLeaderId();
        if (leader != null && (leader.equals(division.getId()) || leaders.containsValue(leader))) {
            throw new IOException(division.getId() + " still has the leader " + leader);
        }
        return division.getRaftLog().getLastEntryTermIndex().toProto();
    }
}
