package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.ftqueue.edge.grpc.GrpcTestServer.JOBS;
import static org.ftqueue.edge.grpc.GrpcTestServer.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.grpc.v1.PopRequest;
import org.ftqueue.grpc.v1.PopResponse;
import org.ftqueue.grpc.v1.PushRequest;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.QueuesGrpc.QueuesBlockingStub;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.grpc.v1.SizeResponse;
import org.ftqueue.grpc.v1.StatusRequest;
import org.ftqueue.grpc.v1.StatusResponse;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.internal.wire.ItemReplies;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a client hears of outcomes, and of messages that are no requests. */
@Timeout(Waits.TEST_SECONDS)
class GrpcServerTest {
    @AutoClose
    private final GrpcTestServer server = new GrpcTestServer();

    private static PopRequest pop() {
        return PopRequest.newBuilder().setCommand(command(1)).setQueue(JOBS).build();
    }

    @Test
    void aRejectionIsAResponseWithItsReason() {
        QueuesBlockingStub client = server.client();
        for (Reason reason : EnumSet.complementOf(EnumSet.of(Reason.UNKNOWN))) {
            server.node.answersAll(Outcome.rejected(new Position(7, 3), reason, "so it is"));
            Rejected rejected = client.pop(pop()).getRejected();
            assertThat(rejected.getReason().name()).isEqualTo(reason.name());
            assertThat(rejected.getReasonValue()).isEqualTo(reason.code());
            String advice = "; set command.acknowledged_through to the last number whose answer you have";
            assertThat(rejected.getHint()).isEqualTo("so it is" + (reason == Reason.WINDOW_FULL ? advice : ""));
            assertThat(rejected.getPosition().getIndex()).isEqualTo(7);
            assertThat(rejected.getPosition().getOrdinal()).isEqualTo(3);
            assertThat(rejected.getPassing()).as("%s", reason).isEqualTo(reason.passing());
        }
    }

    @Test
    void aRejectionThatNeverEnteredTheOrderHasNoPosition() {
        server.node.answersAll(Outcome.rejected(Reason.BUSY, "later"));
        Rejected rejected = server.client().pop(pop()).getRejected();
        assertThat(rejected.getReason()).isEqualTo(Rejected.Reason.BUSY);
        assertThat(rejected.hasPosition()).isFalse();
    }

    @Test
    void anUnknownOutcomeIsAResponseToo() {
        server.node.answersAll(new Outcome.Unknown("the link broke"));
        PopResponse response = server.client().pop(pop());
        assertThat(response.getOutcomeCase()).isEqualTo(PopResponse.OutcomeCase.UNKNOWN);
        assertThat(response.getUnknown().getCause()).isEqualTo("the link broke");
    }

    @Test
    void aStaleReadIsAnsweredByThisNodeAlone() {
        server.node.stale = query -> new Outcome.Applied(new Position(9, 0), QueueReplies.number(4));
        SizeResponse.Applied size =
                ((SizeResponse) server.call("Size queue { label: 'jobs' } stale: true")).getApplied();
        assertThat(size.getSize()).isEqualTo(4);
        assertThat(size.getPosition().getIndex()).isEqualTo(9);
        assertThat(server.node.submitted).isEmpty();
    }

    @Test
    void aStatusIsThatOfTheNode() throws Exception {
        assertThat(server.call("Status")).isEqualTo(TextFormat.parse("""
            cluster: 'test' cluster_id: '00000000-0000-0001-0000-000000000002' node: 'n1' pid: 4711 version: '0.1.0'
            state: 'running' role: 'leader' term: 1 leader: 'n1' applied_index: 10 committed_index: 11 snapshot_index: -1
            sessions: 12 queues: 13 items: 14 pending: 15 uptime_millis: 16
            peers { node: 'n1' endpoints { raft: 'h:1' binary: 'h:2' grpc: 'h:3' } }
            """, StatusResponse.class));
    }

    // ---- messages that are no requests

    @Test
    void aMessageLongerThanTheServerReadsIsRefusedAndTheConnectionLives() {
        QueuesBlockingStub client = server.client();
        PushRequest huge = PushRequest.newBuilder()
                .setCommand(command(1))
                .setQueue(JOBS)
                .addItems(ByteString.copyFrom(new byte[GrpcServer.MAX_MESSAGE_BYTES]))
                .build();
        StatusRuntimeException refusal = catchThrowableOfType(StatusRuntimeException.class, () -> client.push(huge));
        assertThat(refusal.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(server.node.submitted).isEmpty();
        assertThat(client.status(StatusRequest.getDefaultInstance()).getNode()).isEqualTo("n1");
    }

    @Test
    void aConnectionThatSpeaksSomethingElseIsClosed() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.grpc.port())) {
            socket.setSoTimeout(Waits.MILLIS);
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            byte[] all = socket.getInputStream().readAllBytes();
            assertThat(all.length).isLessThan(1024);
        }
        assertThat(server.client().status(StatusRequest.getDefaultInstance()).getNode())
                .isEqualTo("n1");
    }

    // ---- reflection

    @Test
    void reflectionListsTheServicesAndDescribesThem() throws Exception {
        Collected<ServerReflectionRequest, ServerReflectionResponse> answers = Collected.eagerly();
        StreamObserver<ServerReflectionRequest> questions =
                ServerReflectionGrpc.newStub(server.channel()).serverReflectionInfo(answers);
        questions.onNext(
                ServerReflectionRequest.newBuilder().setListServices("").build());
        questions.onNext(ServerReflectionRequest.newBuilder()
                .setFileContainingSymbol("ftqueue.v1.Queues")
                .build());
        questions.onCompleted();
        assertThat(answers.end().isOk()).isTrue();
        assertThat(answers.responses.get(0).getListServicesResponse().getServiceList())
                .extracting(ServiceResponse::getName)
                .contains("ftqueue.v1.Queues");
        assertThat(answers.responses.get(1).getFileDescriptorResponse().getFileDescriptorProtoCount())
                .isEqualTo(1);
    }

    // ---- the end

    @Test
    void whatIsNotAnsweredWhenTheNodeStopsMayHaveHappened() throws Exception {
        Collected<PopRequest, PopResponse> popped = Collected.eagerly();
        QueuesGrpc.newStub(server.channel()).pop(pop(), popped);
        Awaitility.await().until(() -> server.node.submitted.size() == 1);
        server.grpc.close();
        assertThat(popped.end().isOk()).isTrue();
        assertThat(popped.responses)
                .extracting(response -> response.getUnknown().getCause())
                .containsExactly("node n1 is stopping");
        server.node.submitted.get(0).outcome().complete(Outcome.rejected(Reason.QUEUE_EMPTY, "too late to be told"));
    }

    @Test
    void aCancelledCallIsNoLongerAwaited() {
        var call = QueuesGrpc.newFutureStub(server.channel()).pop(pop());
        GrpcTestServer.await().until(() -> !server.node.submitted.isEmpty());
        assertThat(server.node.last().isAwaited()).isTrue();

        call.cancel(true);

        GrpcTestServer.await().until(() -> !server.node.last().isAwaited());
    }

    @Test
    void aLargeAnswerCountsUntilItHasLeft() {
        var call = QueuesGrpc.newFutureStub(server.channel()).pop(pop());
        GrpcTestServer.await().until(() -> !server.node.submitted.isEmpty());
        long room = OutputBudget.ofProcess().room();
        CompletableFuture<Void> resumed = server.pauseThreads();

        server.node
                .last()
                .outcome()
                .complete(new Outcome.Applied(new Position(9, 0), ItemReplies.items(List.of(new byte[500_000]))));
        long roomMeanwhile = OutputBudget.ofProcess().room();
        resumed.complete(null);

        assertThat(roomMeanwhile).isLessThan(room - 500_000);
        GrpcTestServer.await()
                .until(() -> call.isDone() && OutputBudget.ofProcess().room() >= room);
    }
}
