package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.ftqueue.internal.env.DaemonThreads;

/** One connection of a leader to a follower. What the leader says on it, and when, is the test's affair. */
public abstract class PlayedLeader implements AutoCloseable {
    private final AtomicLong calls = new AtomicLong();
    private final Map<Long, CompletableFuture<AppendEntriesReplyProto>> waiting = new ConcurrentHashMap<>();
    private final RaftRpcRequestProto.Builder header;

    private PlayedLeader(RaftGroupId group, RaftPeerId self, RaftPeerId follower) {
        header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(self.toByteString())
                .setReplyId(follower.toByteString());
        header.getRaftGroupIdBuilder().setId(group.toByteString());
    }

    /** Over the transport that the follower listens with. */
    public static PlayedLeader connect(
            boolean throughGrpc, int port, RaftGroupId group, RaftPeerId self, RaftPeerId follower) throws IOException {
        return throughGrpc ? new Grpc(port, group, self, follower) : new Direct(port, group, self, follower);
    }

    /** Sends entries, or a heartbeat if there are none; fails if the follower refuses. */
    public CompletableFuture<AppendEntriesReplyProto> append(long term, TermIndex previous, List<LogEntryProto> entries)
            throws IOException {
        long call = calls.incrementAndGet();
        CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
        waiting.put(call, reply);
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header.setCallId(call))
                .setLeaderTerm(term)
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .addAllEntries(entries);
        if (previous != null) {
            request.setPreviousLog(previous.toProto());
        }
        send(request.build());
        return reply;
    }

    abstract void send(AppendEntriesRequestProto request) throws IOException;

    @Override
    public abstract void close() throws IOException;

    void replied(AppendEntriesReplyProto reply) {
        waiting.remove(reply.getServerReply().getCallId()).complete(reply);
    }

    void refused(Throwable why) {
        waiting.values().forEach(reply -> reply.completeExceptionally(why));
        waiting.clear();
    }

    private static final class Direct extends PlayedLeader {
        private final Socket socket;
        private final Frames frames;

        Direct(int port, RaftGroupId group, RaftPeerId self, RaftPeerId follower) throws IOException {
            super(group, self, follower);
            socket = new Socket("127.0.0.1", port);
            frames = new Frames(socket);
            DaemonThreads.start("played-leader", this::read);
        }

        @Override
        void send(AppendEntriesRequestProto request) throws IOException {
            frames.write(Frames.APPEND, request);
        }

        private void read() {
            try {
                while (true) {
                    Frames.Frame frame = frames.read();
                    if (frame.kind() == Frames.REFUSAL) {
                        refused(new IOException(frame.text()));
                    } else {
                        replied(AppendEntriesReplyProto.parseFrom(frame.content()));
                    }
                }
            } catch (IOException closed) {
                refused(closed);
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private static final class Grpc extends PlayedLeader {
        private final ManagedChannel channel;
        private final StreamObserver<AppendEntriesRequestProto> requests;

        Grpc(int port, RaftGroupId group, RaftPeerId self, RaftPeerId follower) {
            super(group, self, follower);
            channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                    .usePlaintext()
                    .build();
            requests = RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(new StreamObserver<>() {
                @Override
                public void onNext(AppendEntriesReplyProto reply) {
                    replied(reply);
                }

                @Override
                public void onError(Throwable why) {
                    refused(why);
                }

                @Override
                public void onCompleted() {}
            });
        }

        @Override
        void send(AppendEntriesRequestProto request) {
            requests.onNext(request);
        }

        @Override
        public void close() {
            channel.shutdownNow();
        }
    }
}
