package org.ftqueue.it;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import io.grpc.reflection.v1.ServerReflectionRequest;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.grpc.v1.CreateAccountRequest;
import org.ftqueue.grpc.v1.CreateRequest;
import org.ftqueue.grpc.v1.TakeRequest;

/**
 * A request of one call of the gRPC server, with every field set, in the name of a session and a login that do not exist.
 * Made from the descriptions of the services, so that none is forgotten.
 *
 * @param method full name of the call
 */
record GrpcMessage(String method, byte[] bytes) {

    private static final String NOBODY = "nobody here";

    /** Marks above and below in turns take long to be put in order, unless they are counted first. */
    private static final String TOO_LONG = "\u0301\u0323".repeat(150_000);

    /** One for each call of each service. */
    static List<GrpcMessage> all() {
        return all(NOBODY);
    }

    /** The same, with texts that are longer than any may be. */
    static List<GrpcMessage> allTooLong() {
        return all(TOO_LONG);
    }

    private static List<GrpcMessage> all(String text) {
        List<GrpcMessage> all = new ArrayList<>();
        for (Descriptor request : List.of(
                CreateRequest.getDescriptor(),
                CreateAccountRequest.getDescriptor(),
                TakeRequest.getDescriptor(),
                ServerReflectionRequest.getDescriptor())) {
            for (ServiceDescriptor service : request.getFile().getServices()) {
                for (MethodDescriptor method : service.getMethods()) {
                    String name = service.getFullName() + "/" + method.getName();
                    all.add(new GrpcMessage(
                            name, whole(text, name, method.getInputType()).toByteArray()));
                }
            }
        }
        return all;
    }

    private static DynamicMessage whole(String text, String method, Descriptor type) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRepeated()) {
                message.addRepeatedField(field, value(text, method, field));
            } else {
                message.setField(field, value(text, method, field));
            }
        }
        return message.build();
    }

    private static Object value(String text, String method, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> whole(text, method, field.getMessageType());
            case STRING -> text.equals(NOBODY) ? text(method, field.getName()) : text;
            case BYTE_STRING -> ByteString.copyFromUtf8("no login");
            case INT -> 3;
            case LONG -> field.getName().equals("acknowledged_through") ? 0L : 3L;
            case BOOLEAN -> true;
            case ENUM -> field.getEnumType().findValueByNumber(1);
            case FLOAT, DOUBLE -> throw new IllegalStateException("no request has a " + field);
        };
    }

    private static String text(String method, String field) {
        return switch (field) {
            case "session" -> "987654321-0";
            case "id", "ids" -> "987654-3";
            case "cursor" -> "987654_3_3";
            // Also the name of an attribute.
            case "key" -> "nobody";
            // Also that of a checkpoint, which must be JSON.
            case "value" -> "1";
            case "lease", "ack", "reject" -> "987654-3-1";
            // A good one would be hashed for a good part of a second.
            case "password" -> "";
            // To wait at a queue is no error, and would last.
            case "label" -> method.endsWith("/AwaitItem") ? "" : "no such queue";
            default -> NOBODY;
        };
    }
}
