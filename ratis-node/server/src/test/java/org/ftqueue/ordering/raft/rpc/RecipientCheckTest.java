package org.ftqueue.ordering.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.ftqueue.api.NodeId;
import org.ftqueue.observe.EventLog;
import org.junit.jupiter.api.Test;

/** Every message from node to node: to an incarnation and to the one before, from this cluster and from another. */
class RecipientCheckTest {
    private static final UUID OURS = new UUID(1, 2);
    private static final UUID OTHER = new UUID(1, 3);
    private static final RaftPeerId SELF = RaftPeerId.valueOf("n1.58213");

    /** Each kind, without a signature. */
    private static List<Message> messagesTo(String id) {
        RaftRpcRequestProto header = to(id);
        return List.of(
                AppendEntriesRequestProto.newBuilder().setServerRequest(header).build(),
                RequestVoteRequestProto.newBuilder().setServerRequest(header).build(),
                InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(header)
                        .build(),
                ReadIndexRequestProto.newBuilder().setServerRequest(header).build(),
                StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(header)
                        .build(),
                header);
    }

    private static RecipientCheck of(UUID cluster) {
        return of(cluster, cluster);
    }

    private static RecipientCheck of(UUID cluster, UUID signature) {
        return new RecipientCheck(
                SELF,
                () -> Optional.ofNullable(cluster),
                () -> Optional.ofNullable(signature),
                new EventLog(new NodeId("n1")));
    }

    private static RaftRpcRequestProto to(String id) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8("n2"))
                .setReplyId(RaftPeerId.valueOf(id).toByteString())
                .build();
    }

    @Test
    void whatIsSentToTheOneBeforeIsRefused() throws IOException {
        for (Message meant : messagesTo("n1.58213")) {
            of(OURS).requireMeant(meant);
        }
        for (String before : List.of("n1", "n1.7")) {
            assertThat(messagesTo(before))
                    .allSatisfy(message -> assertThatIOException()
                            .isThrownBy(() -> of(OURS).requireMeant(message))
                            .withMessage("this is n1.58213"));
        }
        of(OURS).requireMeant(RaftClientRequestProto.getDefaultInstance());
    }

    @Test
    void whatANodeOfAnotherClusterSendsIsRefused() throws IOException {
        for (Message unsigned : messagesTo("n1.58213")) {
            of(OURS).requireMeant(of(OURS).signed(unsigned));
            assertThatThrownBy(() -> of(OURS).requireMeant(of(OTHER).signed(unsigned)))
                    .isInstanceOf(IOException.class)
                    .hasMessage("node n1.58213 belongs to cluster " + OURS + ", and n2 to another one, " + OTHER);
        }
    }

    /** A cluster that begins has no id yet. */
    @Test
    void whoDoesNotKnowItsClusterIsServedAndServes() throws IOException {
        for (Message unsigned : messagesTo("n1.58213")) {
            assertThat(of(null).signed(unsigned)).isEqualTo(unsigned);
            of(OURS).requireMeant(unsigned);
            of(null).requireMeant(of(OTHER).signed(unsigned));
        }
    }

    /** The entry that founded its cluster may still be replaced, so it may follow, but not lead those who know better. */
    @Test
    void whoHasItsClusterFromItsLogAloneFollowsAnotherButIsNotFollowed() throws IOException {
        RecipientCheck unsure = of(null, OTHER);
        for (Message unsigned : messagesTo("n1.58213")) {
            unsure.requireMeant(of(OURS).signed(unsigned));
            assertThatThrownBy(() -> of(OURS).requireMeant(unsure.signed(unsigned)))
                    .isInstanceOf(IOException.class);
        }
    }

    /** As when a node passes on what it was sent. */
    @Test
    void aSignatureReplacesTheOneBefore() throws IOException {
        RaftRpcRequestProto passedOn = of(OURS).signed(of(OTHER).signed(to("n1.58213")));
        assertThat(RequestHeader.clusterId(passedOn)).contains(OURS);
        assertThat(passedOn.getRequestorId().toStringUtf8()).isEqualTo("n2");
    }

    @Test
    void whatCannotBeAClusterIdIsRefused() {
        RaftRpcRequestProto damaged = to("n1.58213").toBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                1_001,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(ByteString.copyFromUtf8("short"))
                                        .build())
                        .build())
                .build();
        assertThatThrownBy(() -> of(OURS).requireMeant(damaged)).hasMessage("a cluster id has 16 bytes, not 5");
    }
}
