package org.ftqueue.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.grpc.v1.CreateAccountRequest;
import org.ftqueue.grpc.v1.CreateRequest;
import org.ftqueue.grpc.v1.TakeRequest;
import org.junit.jupiter.api.Test;

/** Clients that were generated from the .proto files of a release keep working, and old compilers accept today's files. */
class GrpcDefinitionsTest {
    private static final Path NODE = Path.of("..", "ratis-node");
    private static final Pattern SUPERSEDED = Pattern.compile("// Superseded by (?:Work\\.)?(\\w+).*\n +rpc (\\w+)");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([\\w`, ]+)` \\| `(\\w+)` \\|");
    private static final List<FileDescriptor> FILES = Stream.of(
                    CreateRequest.getDescriptor(), TakeRequest.getDescriptor(), CreateAccountRequest.getDescriptor())
            .map(Descriptor::getFile)
            .toList();

    @Test
    void releasedCallsAndFieldsKeepTheirNumbersAndTypes() {
        Releases.check("grpc.txt", definitions(), Releases.Keeping.EXACTLY);
    }

    /** Debian 12's python3-grpc-tools has protoc 3.5, which refuses the label 'optional' and newer field options. */
    @Test
    void noFieldNeedsANewCompiler() {
        assertThat(fields().map(FieldDescriptor::toProto))
                .isNotEmpty()
                .noneMatch(field -> field.getProto3Optional() || field.hasOptions());
    }

    @Test
    void theCommentsAndTheManualNameTheSameSuccessors() throws IOException {
        String protos = Files.readString(NODE.resolve("server/src/main/protobuf/ftqueue.proto"))
                + Files.readString(NODE.resolve("server/src/main/protobuf/work.proto"));
        Map<String, String> inComments = new TreeMap<>();
        SUPERSEDED.matcher(protos).results().forEach(call -> inComments.put(call.group(2), call.group(1)));
        Map<String, String> inManual = new TreeMap<>();
        ROW.matcher(Files.readString(NODE.resolve("docs/reference/grpc.md")))
                .results()
                .forEach(
                        row -> Stream.of(row.group(1).split("`, `")).forEach(call -> inManual.put(call, row.group(2))));

        assertThat(inComments).isNotEmpty().isEqualTo(inManual);
        assertThat(inComments.values()).allSatisfy(successor -> {
            assertThat(definitions()).containsKey("ftqueue.v1.Work." + successor);
            assertThat(inComments).doesNotContainKey(successor);
        });
    }

    static SortedMap<String, String> definitions() {
        SortedMap<String, String> all = new TreeMap<>();
        FILES.stream()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .forEach(call -> all.put(call.getFullName(), signature(call)));
        fields().forEach(field -> all.put(field.getFullName(), layout(field)));
        return all;
    }

    private static String signature(MethodDescriptor call) {
        return (call.isClientStreaming() ? "stream " : "") + call.getInputType().getName() + " returns "
                + (call.isServerStreaming() ? "stream " : "")
                + call.getOutputType().getName();
    }

    private static String layout(FieldDescriptor field) {
        String type = field.toProto().hasTypeName()
                ? field.toProto().getTypeName()
                : field.getType().name();
        return field.getNumber() + " " + type + (field.isRepeated() ? " repeated" : "")
                + (field.hasPresence() ? " with presence" : "");
    }

    private static Stream<FieldDescriptor> fields() {
        return FILES.stream().flatMap(file -> file.getMessageTypes().stream()).flatMap(GrpcDefinitionsTest::fields);
    }

    private static Stream<FieldDescriptor> fields(Descriptor message) {
        return Stream.concat(
                message.getFields().stream(), message.getNestedTypes().stream().flatMap(GrpcDefinitionsTest::fields));
    }
}
