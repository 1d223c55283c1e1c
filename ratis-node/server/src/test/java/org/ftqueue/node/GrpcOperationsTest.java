package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import org.ftqueue.grpc.v1.AwaitItemRequest;
import org.ftqueue.grpc.v1.AwaitItemResponse;
import org.ftqueue.grpc.v1.QueuesGrpc.QueuesBlockingStub;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.grpc.v1.StatusRequest;
import org.ftqueue.grpc.v1.StatusResponse;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every operation through the gRPC ports of a real cluster, and why each can be rejected. */
@Timeout(Waits.TEST_SECONDS)
class GrpcOperationsTest extends GrpcCluster {
    @Test
    void everyOperationThroughEveryNode() {
        talk("""
                Create label: "jobs~" => id: #
                Push queue { label: "jobs~" } items: ["a", "b", "42"] => size: 3
                Size queue { label: "jobs~" } => size: 3
                Top queue { label: "jobs~" } => item: "a"
                Pop queue { label: "jobs~" } => items: "a"
                Pop queue { label: "jobs~" } count: 10 => items: "b" items: "42"
                Id label: "jobs~" => id: #
                Id label: "none" => id: -1
                Push queue { label: "jobs~" } items: ["c", "d"] => size: 2
                Purge queue { label: "jobs~" } => items: 2
                Push queue { label: "jobs~" } items: "e" => size: 1
                List glob: "j*~" => rows { id: # label: "jobs~" items: 1 bytes: 1 items_pushed: 6 items_popped: 3 } last_id: #
                SetLimits limits { max_queues: 9 max_items_per_queue: 3 max_bytes_per_queue: 100 } =>
                GetLimits stale: false => limits { max_queues: 9 max_items_per_queue: 3 max_bytes_per_queue: 100 }
                Destroy queue { label: "jobs~" } => items: 1
                SetLimits limits { max_queues: 1000 max_items_per_queue: 1000000 max_bytes_per_queue: 1000000000 } =>
                KeepSessionAlive session: {session} =>
                CloseSession session: {session} =>
                """);
        StatusResponse status = nodes.get(1).status(StatusRequest.getDefaultInstance());
        assertThat(status.getNode()).isEqualTo("n2");
        assertThat(status.getPeers(0).getEndpoints().getGrpc())
                .isEqualTo(cluster.config().nodes().get(0).grpcAddress().orElseThrow());
    }

    @Test
    void everyRejectionOfTheStateMachine() {
        talk("""
                Create label: "jobs~" => id: #
                Push queue { label: "jobs~" } items: "no int" => size: 1
                Size queue { label: "none" } => NO_SUCH_QUEUE
                Pop queue { label: "jobs~" } int_only: true => NOT_AN_INT
                Destroy queue { label: "jobs~" } only_if_empty: true => QUEUE_NOT_EMPTY
                Pop queue { label: "jobs~" } => items: "no int"
                Pop queue { label: "jobs~" } => QUEUE_EMPTY: queue 'jobs~' is empty
                SetLimits limits { max_queues: 1 max_items_per_queue: 1 max_bytes_per_queue: 1 } =>
                Push queue { label: "jobs~" } items: "too long" => LIMIT_EXCEEDED
                Push command { session: {session} number: 99 } queue { label: "jobs~" } items: "a" => OUT_OF_ORDER
                Push command { session: "1-77" number: 1 } queue { label: "jobs~" } items: "a" => SESSION_EXPIRED
                SetLimits limits { max_queues: 1000 max_items_per_queue: 1000000 max_bytes_per_queue: 1000000000 } =>
                """);
    }

    @Test
    void aWaiterAtAnyNodeIsWoken() {
        talk("Create label: \"jobs~\" => id: #");
        for (QueuesBlockingStub node : nodes) {
            Rejected empty = ask(node, QueuesBlockingStub::pop, pop()).getRejected();
            assertThat(empty.getReason()).isEqualTo(Rejected.Reason.QUEUE_EMPTY);
            assertThat(empty.hasPosition()).isTrue();
            Iterator<AwaitItemResponse> wakes = node.withDeadlineAfter(20, TimeUnit.SECONDS)
                    .awaitItem(AwaitItemRequest.newBuilder()
                            .setQueue(jobs)
                            .setAfterIndex(empty.getPosition().getIndex())
                            .build());
            ask(QueuesBlockingStub::push, push(next(), "for you"));
            assertThat(wakes.next().getTicket()).isPositive();
            assertThat(ask(node, QueuesBlockingStub::pop, pop()).getApplied().getItemsList())
                    .containsExactly(ByteString.copyFromUtf8("for you"));
        }
    }
}
