package org.ftqueue.edge.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.stub.ClientCalls;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.grpc.v1.ChatGrpc;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.grpc.v1.WorkGrpc;

/** A call of any service by its name, with request and answer as people read them. */
public record GrpcCall(MethodDescriptor<Message, Message> method) {

    @SuppressWarnings("unchecked")
    public static GrpcCall of(String name) {
        return Stream.of(
                        QueuesGrpc.getServiceDescriptor(),
                        WorkGrpc.getServiceDescriptor(),
                        ChatGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> name.equals(method.getBareMethodName()))
                .map(method -> new GrpcCall((MethodDescriptor<Message, Message>) method))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no call " + name));
    }

    /** @param command asked for if the request has one and the fields do not name it */
    public Message request(String fields, Supplier<Command> command) {
        Message.Builder request = ((PrototypeMarshaller<Message>) method.getRequestMarshaller())
                .getMessagePrototype()
                .newBuilderForType();
        try {
            TextFormat.merge(fields, request);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(fields, e);
        }
        FieldDescriptor number = request.getDescriptorForType().findFieldByName("command");
        if (number != null && !request.hasField(number)) {
            request.setField(number, command.get());
        }
        return request.build();
    }

    /** The first response, and the only one but for lists. */
    public Message first(Channel channel, Message request) {
        return ClientCalls.blockingServerStreamingCall(
                        channel, method, CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS), request)
                .next();
    }

    /** What was applied, why it was rejected, or that nobody knows. */
    public static Message outcome(Message response) {
        return (Message) response.getField(response.getOneofFieldDescriptor(
                response.getDescriptorForType().getOneofs().get(0)));
    }

    /** What was applied, without positions, secrets and ages; or the reason of a refusal, and what is told of it. */
    public static String answer(Message response) {
        Message outcome = outcome(response);
        if (outcome instanceof Rejected rejected) {
            return rejected.getReason() + ": " + rejected.getHint();
        }
        Message.Builder applied = outcome.toBuilder();
        applied.getDescriptorForType().getFields().stream()
                .filter(field -> field.getName().matches("position|login"))
                .forEach(applied::clearField);
        return TextFormat.printer()
                .printToString(applied.build())
                .replaceAll("\\s+", " ")
                .replaceAll(" age_seconds: [0-9]+", "")
                .strip();
    }
}
