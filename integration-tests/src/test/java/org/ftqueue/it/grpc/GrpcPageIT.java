package org.ftqueue.it.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.WorkGrpc;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sends the calls of the page about gRPC as grpcurl would: by their names, and parsed from protobuf's text format. */
class GrpcPageIT {
    private static final Pattern CALL = Pattern.compile("(?m)^call (\\S+) '(.*)'$");
    private static final Pattern RETURNED_VALUE = Pattern.compile("(session|lease): \"[^\"]*\"");

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

    @Test
    void everyCallIsApplied() throws IOException {
        List<MatchResult> calls =
                CALL.matcher(PageBlocks.text("clients/grpc.md")).results().toList();
        ManagedChannel channel = NettyChannelBuilder.forTarget(
                        SCENARIO.cluster().grpcAddress(SCENARIO.cluster().awaitLeader()))
                .usePlaintext()
                .build();
        Map<String, String> returned = new HashMap<>();
        StringBuilder responses = new StringBuilder();
        try {
            for (MatchResult call : calls) {
                String request =
                        RETURNED_VALUE.matcher(call.group(2)).replaceAll(value -> returned.get(value.group(1)));
                String response = send(channel, method(call.group(1)), request);
                assertThat(response).as(call.group()).startsWith("applied {");
                RETURNED_VALUE
                        .matcher(response)
                        .results()
                        .forEach(value -> returned.put(value.group(1), value.group()));
                responses.append(response);
            }
        } finally {
            channel.shutdownNow();
        }
        assertThat(responses).contains("item: \"ann@example.com\"");
    }

    private static MethodDescriptor<?, ?> method(String name) {
        return Stream.of(QueuesGrpc.getServiceDescriptor(), WorkGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getFullMethodName().equals("ftqueue.v1." + name))
                .findFirst()
                .orElseThrow();
    }

    private static <Q> String send(ManagedChannel channel, MethodDescriptor<Q, ?> method, String text)
            throws IOException {
        var marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
        Message.Builder request = ((Message) Objects.requireNonNull(marshaller.getMessagePrototype())).toBuilder();
        TextFormat.merge(text, request);
        return ClientCalls.blockingUnaryCall(
                        channel,
                        method,
                        CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES),
                        marshaller.getMessageClass().cast(request.build()))
                .toString();
    }
}
