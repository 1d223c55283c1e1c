package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.grpc.v1.ChatGrpc;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.WorkGrpc;
import org.ftqueue.internal.wire.ClientFrame;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the hostile peers cut and damage is every message of their servers. */
class HostileMessagesTest {

    static Stream<Arguments> vocabularies() {
        return Stream.of(
                Arguments.of(ClientFrame.class, BinaryMessages.frames()),
                Arguments.of(QueueCommand.class, BinaryMessages.queueCommands()),
                Arguments.of(QueueCommand.Query.class, BinaryMessages.queueQueries()),
                Arguments.of(ChatCommand.class, BinaryMessages.chatCommands()),
                Arguments.of(ChatCommand.Query.class, BinaryMessages.chatQueries()),
                Arguments.of(AccessCommand.class, BinaryMessages.accessCommands()),
                Arguments.of(AccessCommand.Query.class, BinaryMessages.accessQueries()));
    }

    @ParameterizedTest
    @MethodSource("vocabularies")
    void everyWordOfTheBinaryServerIsThere(Class<?> vocabulary, List<?> words) {
        assertThat(words.stream().map(Object::getClass).collect(Collectors.<Class<?>>toSet()))
                .containsExactlyInAnyOrderElementsOf(
                        records(vocabulary).distinct().toList());
    }

    /** Below a sealed interface. */
    private static Stream<Class<?>> records(Class<?> vocabulary) {
        return vocabulary.isSealed()
                ? Arrays.stream(vocabulary.getPermittedSubclasses()).flatMap(HostileMessagesTest::records)
                : Stream.of(vocabulary);
    }

    @Test
    void everyCallOfTheGrpcServerIsThere() {
        List<String> calls = Stream.of(
                        QueuesGrpc.getServiceDescriptor(),
                        ChatGrpc.getServiceDescriptor(),
                        WorkGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .map(method -> method.getFullMethodName())
                .toList();
        assertThat(GrpcMessage.all().stream().map(GrpcMessage::method))
                .containsAll(calls)
                .hasSize(calls.size() + 1);
    }
}
