package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.ftqueue.edge.grpc.GrpcTestServer.JOBS;
import static org.ftqueue.edge.grpc.GrpcTestServer.command;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import org.awaitility.Awaitility;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.grpc.v1.PushRequest;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.StatusRequest;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Bytes that are no message end their call with a reason, and nothing else. */
@Timeout(Waits.TEST_SECONDS)
class MessageGuardTest {
    private static final byte[] NO_MESSAGE = {(byte) 0xFF, (byte) 0xFF, 1};

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private GrpcTestServer server;

    @BeforeEach
    void open() throws Exception {
        root().addAppender(log);
        log.start();
        server = new GrpcTestServer();
    }

    @AfterEach
    void close() {
        server.close();
        root().detachAppender(log);
    }

    private static Logger root() {
        return (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }

    private static void assertStillServed(ManagedChannel channel) {
        assertThat(QueuesGrpc.newBlockingStub(channel)
                        .status(StatusRequest.getDefaultInstance())
                        .getNode())
                .isEqualTo("n1");
    }

    /** What was routed before is answered by the engine, and nobody listens any more. */
    @Test
    void aStreamEndsAtTheFirstMessageThatIsNone() throws Exception {
        ManagedChannel channel = server.channel();
        Collected<byte[], byte[]> answers = Collected.eagerly();
        StreamObserver<byte[]> pushes = stream(channel, "ftqueue.v1.Queues/PushStream", answers);
        pushes.onNext(PushRequest.newBuilder()
                .setCommand(command(1))
                .setQueue(JOBS)
                .addItems(ByteString.copyFromUtf8("x"))
                .build()
                .toByteArray());
        Awaitility.await().until(() -> server.node.submitted.size() == 1);
        pushes.onNext(NO_MESSAGE);
        assertThat(answers.end().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(answers.end().getDescription())
                .isEqualTo("the bytes are not a valid message of ftqueue.v1.Queues/PushStream");

        Outcome pushed = new Outcome.Applied(new Position(7, 0), QueueReplies.number(1));
        server.node.submitted.get(0).outcome().complete(pushed);
        // Each is served by the next of the event threads, so the answer has gone its way.
        for (int i = 0; i < 10; i++) {
            assertStillServed(server.channel());
        }
        assertStillServed(channel);
        assertThat(log.list).noneMatch(event -> event.getThrowableProxy() != null);
    }

    /** The service hears that the call was cancelled, and what it says to that must not be told first. */
    @ParameterizedTest
    @ValueSource(strings = {"ftqueue.v1.Queues/PushStream", "grpc.reflection.v1.ServerReflection/ServerReflectionInfo"})
    void aStreamEndsWithTheReasonForWhichItWasCancelled(String method) throws Exception {
        ManagedChannel channel = server.channel();
        Collected<byte[], byte[]> answers = Collected.eagerly();
        StreamObserver<byte[]> messages = stream(channel, method, answers);
        messages.onNext(new byte[GrpcServer.MAX_MESSAGE_BYTES + 1]);
        assertThat(answers.end().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(answers.end().getDescription()).contains("" + GrpcServer.MAX_MESSAGE_BYTES);
        assertStillServed(channel);
    }

    private static StreamObserver<byte[]> stream(
            ManagedChannel channel, String method, Collected<byte[], byte[]> answers) {
        return ClientCalls.asyncBidiStreamingCall(
                channel.newCall(Octets.method(MethodType.BIDI_STREAMING, method), CallOptions.DEFAULT), answers);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftqueue.v1.Queues/Push", "grpc.reflection.v1.ServerReflection/ServerReflectionInfo"})
    void bytesThatAreNoMessageAreRefusedAndTheConnectionLives(String method) {
        ManagedChannel channel = server.channel();
        StatusRuntimeException refusal = catchThrowableOfType(
                StatusRuntimeException.class,
                () -> ClientCalls.blockingUnaryCall(
                        channel, Octets.method(MethodType.UNARY, method), CallOptions.DEFAULT, NO_MESSAGE));
        assertThat(refusal.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(refusal.getStatus().getDescription()).isEqualTo("the bytes are not a valid message of " + method);
        assertThat(server.node.submitted).isEmpty();
        assertStillServed(channel);
    }
}
