package org.ftqueue.ordering.raft.tcp;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.Frames;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PeerClientTest {
    private static final int CONNECT_MILLIS = 50;
    private static final int PATIENCE_MILLIS = 100;

    /** As when the network is gone in the middle of a large frame. */
    @Test
    void aNodeThatTakesNothingIsGivenUp() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PeerClient client = new PeerClient(
                        RaftPeer.newBuilder()
                                .setId("n2")
                                .setAddress("127.0.0.1:" + listener.getLocalPort())
                                .build(),
                        new PeerSecurity(Optional.empty()),
                        CONNECT_MILLIS)) {
            RaftRpcRequestProto large = RaftRpcRequestProto.newBuilder()
                    .setRequestorId(ByteString.copyFrom(new byte[Frames.MAX_BYTES - 100]))
                    .build();
            assertThatThrownBy(
                            () -> client.send(Frames.APPEND, large, AppendEntriesReplyProto.parser(), PATIENCE_MILLIS))
                    .isInstanceOf(IOException.class);
        }
    }
}
