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
    private static final String BENCH = "integration-tests/src/main/java/org/ftqueue/it/bench/wire/";

    /** The clients that {@link ChatLoad} measures. */
    private static final Map<String, List<String>> CHAT_CLIENTS = new LinkedHashMap<>();

    /** Beginnings of the names of jars that only the gRPC server and the stubs use. */
    private static final List<String> GRPC_JARS = List.of(
            "grpc-", "protobuf-java-", "guava-", "failureaccess-", "perfmark-api-", "netty-codec-", "netty-handler-");

    static {
        CHAT_CLIENTS.put("binary (`BinaryChat`)", List.of(BENCH + "chat/BinaryChat.java"));
        CHAT_CLIENTS.put("gRPC (`GrpcChat`)", List.of(BENCH + "chat/GrpcChat.java"));
        CHAT_CLIENTS.put("line (`LineChat`)", List.of(BENCH + "chat/LineChat.java"));
    }

    private CodeTable() {}

    static String text(Path repository, Distribution distribution) {
        return lines(repository) + "\n" + jars(distribution);
    }

    static String lines(Path repository) {
        return lines("a small chat client", repository, CHAT_CLIENTS);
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
