package org.ftqueue.ordering.raft.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.awaitility.Awaitility;
import org.ftqueue.FreePorts;
import org.ftqueue.api.NodeId;
import org.ftqueue.harness.Waits;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.rpc.Frames;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PeerServerTest {
    private static final RaftPeerId SELF = RaftPeerId.valueOf("n2");
    private static final RaftPeerId LEADER = RaftPeerId.valueOf("n1");

    private final int port = FreePorts.take();
    private final CompletableFuture<AppendEntriesReplyProto> appended = new CompletableFuture<>();
    private final CompletableFuture<Void> appending = new CompletableFuture<>();
    private volatile boolean answering;
    private volatile TermIndex last = TermIndex.valueOf(1, 7);

    /** Whoever heard of an earlier end would take itself for the first to stand for election, as this node does. */
    @Test
    void theEndOfTheLogIsToldWhenTheLastEntriesOfADeadLeaderAreInIt() throws Exception {
        PeerServer listener = listen(TimeUnit.MINUTES.toMillis(1));
        try (Socket leader = new Socket("127.0.0.1", port);
                Socket other = new Socket("127.0.0.1", port)) {
            new Frames(leader)
                    .write(
                            Frames.APPEND,
                            AppendEntriesRequestProto.newBuilder()
                                    .setServerRequest(header())
                                    .build());
            appending.get();
            Frames question = new Frames(other);
            question.write(Frames.LAST, header());
            Awaitility.await().until(() -> answering || waits());
            assertThat(answering).isFalse();
            leader.shutdownOutput();
            last = TermIndex.valueOf(1, 8);
            appended.complete(AppendEntriesReplyProto.getDefaultInstance());

            TermIndexProto told = TermIndexProto.parseFrom(question.read().content());
            assertThat(TermIndex.valueOf(told)).isEqualTo(TermIndex.valueOf(1, 8));
        } finally {
            listener.close();
        }
    }

    /** The caller may be the only node that cannot reach the leader. */
    @Test
    void theEndOfTheLogIsNotToldWhileTheLeaderIsConnected() throws Exception {
        PeerServer listener = listen(1);
        try (Socket leader = new Socket("127.0.0.1", port);
                Socket other = new Socket("127.0.0.1", port)) {
            appended.complete(AppendEntriesReplyProto.getDefaultInstance());
            Frames heartbeats = new Frames(leader);
            heartbeats.write(
                    Frames.APPEND,
                    AppendEntriesRequestProto.newBuilder()
                            .setServerRequest(header())
                            .build());
            heartbeats.read();

            Frames question = new Frames(other);
            question.write(Frames.LAST, header());

            Frames.Frame answer = question.read();
            assertThat(answer.kind()).isEqualTo(Frames.REFUSAL);
            assertThat(answer.text()).endsWith("n2 still has the leader n1");
        } finally {
            listener.close();
        }
    }

    private PeerServer listen(long patienceMillis) throws IOException {
        RaftServer server = server();
        PeerServer listener = new PeerServer(
                server,
                new InetSocketAddress("127.0.0.1", port),
                new LeaderFailureDetector(server, (peer, group, patience) -> last, () -> 0),
                new PendingAppends(patienceMillis),
                new RecipientCheck(SELF, Optional::empty, Optional::empty, new EventLog(new NodeId("n2"))),
                new PeerSecurity(Optional.empty()),
                PeerServices.none());
        listener.open();
        return listener;
    }

    private static RaftRpcRequestProto header() {
        RaftRpcRequestProto.Builder header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(LEADER.toByteString())
                .setReplyId(SELF.toByteString());
        header.getRaftGroupIdBuilder().setId(RaftGroupId.randomId().toByteString());
        return header.build();
    }

    private static boolean waits() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(PendingAppends.class.getName())
                        && frame.getMethodName().equals("awaitNone"));
    }

    /** Its log gets an entry when the test says so. */
    private RaftServer server() {
        RaftLog log = answering(RaftLog.class, Map.of("getLastEntryTermIndex", () -> last));
        DivisionInfo info =
                answering(DivisionInfo.class, Map.of("getLeaderId", () -> LEADER, "getCurrentTerm", () -> 1L));
        RaftConfiguration members = answering(RaftConfiguration.class, Map.of("getPeer", () -> null));
        RaftServer.Division division = answering(
                RaftServer.Division.class,
                Map.of(
                        "getRaftLog",
                        () -> log,
                        "getInfo",
                        () -> info,
                        "getId",
                        () -> SELF,
                        "getRaftConf",
                        () -> members));
        Supplier<Object> asked = () -> {
            answering = true;
            return division;
        };
        Supplier<Object> called = () -> {
            appending.complete(null);
            return appended;
        };
        return answering(RaftServer.class, Map.of("getDivision", asked, "appendEntriesAsync", called));
    }

    static <T> T answering(Class<T> type, Map<String, Supplier<Object>> answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, words) -> {
            assertThat(answers).containsKey(method.getName());
            return answers.get(method.getName()).get();
        }));
    }
}
