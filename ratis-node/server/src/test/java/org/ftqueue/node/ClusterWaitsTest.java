package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.edge.grpc.GrpcCall;
import org.ftqueue.grpc.v1.GetBatchRequest;
import org.ftqueue.grpc.v1.GetBatchResponse;
import org.ftqueue.grpc.v1.WorkGrpc;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.queue.JobOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Waits for the end of a batch at real nodes that come and go. */
@Timeout(Waits.TEST_SECONDS)
class ClusterWaitsTest extends GrpcCluster {
    private static final List<NodeId> ALL = List.of(ThreeNodes.N1, ThreeNodes.N2, ThreeNodes.N3);

    /** Returns when the wait has read the batch. */
    private CompletableFuture<Answer> waitAt(NodeId node, Label batch) {
        List<NodeAddress> addresses = new ArrayList<>(cluster.addresses());
        Collections.swap(addresses, 0, ALL.indexOf(node));
        CompletableFuture<BatchInfo> seen = new CompletableFuture<>();
        CompletableFuture<Answer> wait = cluster.client(
                        ClientOptions.of(addresses).withFollowLeader(false).withDeadline(Duration.ofMinutes(1)))
                .batches()
                .showWaiting(batch, Duration.ofDays(1), seen::complete);
        assertThat(seen).succeedsWithin(Waits.TIMEOUT);
        return wait;
    }

    @Test
    void waitsOutlastTheLossOfTheMajorityAndGrpcCallersAreSentOn() throws Exception {
        talk("""
        Create label: "jobs" => id: #
        OpenBatch name: "b" queue: "jobs" => changed: true""");
        Label batch = Label.of("b");
        List<CompletableFuture<Answer>> waits =
                ALL.stream().map(node -> waitAt(node, batch)).toList();
        Future<GetBatchResponse> grpc = WorkGrpc.newFutureStub(nodes.get(0).getChannel())
                .getBatch(GetBatchRequest.newBuilder()
                        .setName("b")
                        .setWaitMillis(3_600_000)
                        .build());

        cluster.stop(ThreeNodes.N2);
        cluster.stop(ThreeNodes.N3);
        assertThat(GrpcCall.answer(grpc.get())).startsWith("NO_LEADER");
        cluster.startAll();
        assertThat(waits).noneMatch(CompletableFuture::isDone);

        cluster.patientClient().batches().close(batch).get();
        for (CompletableFuture<Answer> wait : waits) {
            assertThat(JobOps.SHOW_BATCH
                            .decodeReply(((Outcome.Applied) wait.get().outcome()).reply())
                            .state())
                    .isEqualTo(BatchInfo.State.FINISHED);
        }
    }
}
