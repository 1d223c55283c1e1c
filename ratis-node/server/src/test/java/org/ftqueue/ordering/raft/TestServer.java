package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import org.awaitility.Awaitility;
import org.ftqueue.FreePorts;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.LogBudget;

/** A Raft server with the settings of a node, and a state machine of the test. */
record TestServer(RaftServer ratis) implements AutoCloseable {
    static final ClientId CLIENT = ClientId.randomId();
    static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(1, 1));

    /** No election but those that a test wants. */
    static final int NEVER_MILLIS = 600_000;

    /** Of the smallest documented heap. */
    static final LogBudget BUDGET = new LogBudget(128L << 20);

    /** Long enough for a vote on a busy machine. */
    static final int SOON_MILLIS = 200;

    /** On a port that is free. */
    static NodeConfig node(String id) {
        return new NodeConfig(new NodeId(id), "127.0.0.1", FreePorts.take(), 1);
    }

    /** Settings with which nobody stands for election a second time. */
    static RaftConfig patient(int entriesInFlight, boolean throughGrpc) {
        return new RaftConfig(NEVER_MILLIS, 2 * NEVER_MILLIS, entriesInFlight, 100_000, 256, 3_600, 64, throughGrpc);
    }

    /** @param firstElectionMillis after which it stands for the first time, or up to twice as long, whatever the timeouts are */
    static TestServer start(
            RaftConfig config,
            NodeConfig self,
            List<NodeConfig> nodes,
            Path directory,
            StateMachine machine,
            int firstElectionMillis)
            throws IOException {
        return start(config, self, nodes, directory, machine, firstElectionMillis, PeerServices.none());
    }

    static TestServer start(
            RaftConfig config,
            NodeConfig self,
            List<NodeConfig> nodes,
            Path directory,
            StateMachine machine,
            int firstElectionMillis,
            PeerServices services)
            throws IOException {
        Parameters parameters = parameters(self.id());
        services.addTo(parameters);
        return start(config, self, nodes, directory, machine, firstElectionMillis, parameters);
    }

    static TestServer start(
            RaftConfig config,
            NodeConfig self,
            List<NodeConfig> nodes,
            Path directory,
            StateMachine machine,
            int firstElectionMillis,
            Parameters parameters)
            throws IOException {
        RaftProperties properties =
                RatisSettings.properties(config, self, directory, DiskSpace.of(directory, 64), BUDGET);
        TimeDuration first = TimeDuration.valueOf(firstElectionMillis, TimeUnit.MILLISECONDS);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, first);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, first.multiply(2));
        NodeId id = self.id();
        List<Member> members = nodes.stream()
                .map(node -> new Member(node.id(), 1, node.endpoints()))
                .toList();
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeers.id(id, 1))
                .setGroup(RatisSettings.group(new RaftMember(id, 1, GROUP.getUuid(), members)))
                .setStateMachine(machine)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(properties)
                .setParameters(parameters)
                .build();
        server.start();
        return new TestServer(server);
    }

    /** Returns the parameters of a node that knows no cluster id. */
    static Parameters parameters(NodeId id) {
        return new RecipientCheck(RaftPeers.id(id, 1), Optional::empty, Optional::empty, new EventLog(id)).parameters();
    }

    /** A state machine whose log waits for what is supplied each time that it forces entries to the disk. */
    static StateMachine onDisk(Supplier<CompletableFuture<Void>> disk) {
        return new BaseStateMachine() {
            @Override
            public StateMachine.DataApi data() {
                return new DataApi() {
                    @Override
                    public CompletableFuture<Void> flush(long index) {
                        return disk.get();
                    }
                };
            }
        };
    }

    RaftServer.Division division() throws IOException {
        return ratis.getDivision(GROUP);
    }

    void awaitLeading() {
        Awaitility.await().until(() -> division().getInfo().isLeaderReady());
    }

    /** Sends a request for a pre-vote through this server's transport, in the name of {@code sender}. Returns whether it is granted. */
    boolean askForPreVote(String sender, String voter) throws IOException {
        RequestVoteRequestProto.Builder request = RequestVoteRequestProto.newBuilder()
                .setPreVote(true)
                .setCandidateLastEntry(TermIndex.valueOf(1, 0).toProto());
        request.getServerRequestBuilder()
                .setRequestorId(ByteString.copyFromUtf8(sender))
                .setReplyId(ByteString.copyFromUtf8(voter))
                .getRaftGroupIdBuilder()
                .setId(GROUP.toByteString());
        return ratis.getServerRpc()
                .requestVote(request.build())
                .getServerReply()
                .getSuccess();
    }

    /** Completes with whether it was committed. */
    CompletableFuture<Boolean> write(String text) throws IOException {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(CLIENT)
                .setCallId(System.nanoTime())
                .setServerId(ratis.getId())
                .setGroupId(GROUP)
                .setMessage(Message.valueOf(text))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        return ((RaftClientAsynchronousProtocol) division())
                .submitClientRequestAsync(request)
                .thenApply(RaftClientReply::isSuccess);
    }

    @Override
    public void close() throws IOException {
        ratis.close();
    }
}
