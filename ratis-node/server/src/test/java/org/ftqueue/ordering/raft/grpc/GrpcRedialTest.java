package org.ftqueue.ordering.raft.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.PeerProxyMap;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
class GrpcRedialTest {
    private static final RaftPeerId PEER = RaftPeerId.valueOf("n2");

    private final AtomicLong nanos = new AtomicLong();
    private final GrpcRedial redial = new GrpcRedial(nanos::get);
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final PeerProxyMap<Closeable> connections = new PeerProxyMap<>("n1", peer -> () -> closed.complete(null));

    @BeforeEach
    void connect() throws IOException {
        connections.computeIfAbsent(RaftPeer.newBuilder().setId(PEER).build()).get();
    }

    @Test
    void aConnectionIsReplacedAfterThreeSecondsWithoutAnAnswer() throws IOException {
        redial.call(connections, PEER, () -> "answer");
        callInVainAt(10);
        callInVainAt(12);
        assertThat(closed).isNotDone();

        callInVainAt(13);
        assertThat(closed).isDone();
    }

    @Test
    void aConnectionIsReplacedAfterManyStreams() throws Exception {
        for (int i = 0; i < 1_023; i++) {
            redial.streamChanges(connections, PEER);
        }
        assertThat(closed).isNotDone();

        redial.streamChanges(connections, PEER);
        closed.get();
    }

    private void callInVainAt(int second) {
        nanos.set(TimeUnit.SECONDS.toNanos(second));
        assertThatThrownBy(() -> redial.call(connections, PEER, () -> {
                    throw Status.CANCELLED.asRuntimeException();
                }))
                .hasMessage("CANCELLED");
    }
}
