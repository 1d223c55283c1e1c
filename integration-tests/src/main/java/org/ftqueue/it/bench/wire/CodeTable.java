package org.ftqueue.it.bench.wire;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.ftqueue.it.process.Distribution;

/** What each protocol takes: lines of code in this repository, and jars that gRPC alone brings; as Markdown. */
final class CodeTable {
    private static final String NODE = "ratis-node/src/main/java/org/ftqueue/";
    private static final String CLIENT = "ratis-node/client/src/main/java/org/ftqueue/";
    private static final String BENCH = "integration-tests/src/main/java/org/ftqueue/it/bench/wire/";

    /** The clients that {@link ChatLoad} measures. */
    private static final Map<String, List<String>> CHAT_CLIENTS = new LinkedHashMap<>();

    /** Queues and chat, on both sides; what the protocols share, such as the pushing of messages, is not here. */
    private static final Map<String, List<String>> PARTS = new LinkedHashMap<>();

    /** Beginnings of the names of jars that only the gRPC server and the stubs use. */
    private static final List<String> GRPC_JARS = List.of(
            "grpc-", "protobuf-java-", "guava-", "failureaccess-", "perfmark-api-", "netty-codec-", "netty-handler-");

    static {
        CHAT_CLIENTS.put("binary (`BinaryChat`)", List.of(BENCH + "chat/BinaryChat.java"));
        CHAT_CLIENTS.put("gRPC (`GrpcChat`)", List.of(BENCH + "chat/GrpcChat.java"));
        CHAT_CLIENTS.put("line (`LineChat`)", List.of(BENCH + "chat/LineChat.java"));
        PARTS.put(
                "binary: the server (`edge.binary`, without the links between nodes)",
                List.of(
                        NODE + "edge/binary/BinaryConnection.java",
                        NODE + "edge/binary/BinaryServer.java",
                        NODE + "edge/binary/InboxPushes.java",
                        NODE + "edge/binary/StateDownload.java"));
        PARTS.put(
                "binary: frames and fields (`wire`, without log entries and what commands look like)",
                List.of(
                        CLIENT + "wire/ChangeCodec.java",
                        CLIENT + "wire/ClientFrame.java",
                        CLIENT + "wire/EnvelopeCodec.java",
                        CLIENT + "wire/FrameAssembler.java",
                        CLIENT + "wire/FrameCodec.java",
                        CLIENT + "wire/NodeFrame.java",
                        CLIENT + "wire/StatusCodec.java",
                        CLIENT + "wire/WireReader.java",
                        CLIENT + "wire/WireWriter.java",
                        CLIENT + "wire/WireException.java"));
        PARTS.put(
                "binary: commands as bytes (`wire.queue` and `ChatCodec`, which the log needs in any case)",
                List.of(CLIENT + "wire/queue", CLIENT + "wire/QueueFields.java", CLIENT + "wire/ChatCodec.java"));
        PARTS.put("gRPC: the server (`edge.grpc`)", List.of(NODE + "edge/grpc"));
        PARTS.put(
                "gRPC: `ftqueue.proto` and `chat.proto`",
                List.of("ratis-node/src/main/protobuf/ftqueue.proto", "ratis-node/src/main/protobuf/chat.proto"));
        PARTS.put(
                "gRPC: generated from them (not in the repository)",
                List.of("ratis-node/target/generated-sources/protobuf"));
        PARTS.put(
                "line: the server (`edge.line`, and the session and login that `edge.chat` keeps for a connection)",
                List.of(
                        NODE + "edge/line",
                        NODE + "edge/chat/ChatConnection.java",
                        NODE + "edge/chat/ChatConnections.java",
                        NODE + "edge/chat/DeliveryCursor.java",
                        NODE + "edge/chat/LoginSession.java",
                        NODE + "edge/NodeSession.java",
                        NODE + "edge/chat/LinearizableReads.java"));
        PARTS.put(
                "a client of queues, binary (`FrameClient`), on the frames and commands above",
                List.of(BENCH + "FrameClient.java"));
        PARTS.put("a client of queues, gRPC (`GrpcClient`)", List.of(BENCH + "GrpcClient.java"));
        PARTS.put("the client that retries, binary (`client`)", List.of(CLIENT + "client"));
    }

    private CodeTable() {}

    static String text(Path repository, Distribution distribution) {
        return lines(repository) + "\n" + jars(distribution);
    }

    static String lines(Path repository) {
        return lines("a small chat client", repository, CHAT_CLIENTS) + "\n" + lines("code", repository, PARTS);
    }

    /** @param parts files and directories of each row, as {@link SourceLines#below} counts them */
    static String lines(String what, Path repository, Map<String, List<String>> parts) {
        StringBuilder text = new StringBuilder("| " + what + " | lines |\n|---|--:|\n");
        parts.forEach((title, paths) -> text.append(String.format(
                Locale.ROOT,
                "| %s | %,d |%n",
                title,
                paths.stream()
                        .mapToInt(path -> SourceLines.below(repository.resolve(path)))
                        .sum())));
        return text.toString();
    }

    private static String jars(Distribution distribution) {
        List<Path> all = distribution.jars("");
        List<Path> grpc = GRPC_JARS.stream()
                .flatMap(prefix -> distribution.jars(prefix).stream())
                .toList();
        return String.format(Locale.ROOT, """
                | jars of the distribution | count | MB |
                |---|--:|--:|
                | that only gRPC needs | %d | %.1f |
                | all | %d | %.1f |
                """, grpc.size(), megabytes(grpc), all.size(), megabytes(all));
    }

    private static double megabytes(List<Path> files) {
        return files.stream().mapToLong(CodeTable::bytes).sum() / 1e6;
    }

    private static long bytes(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
