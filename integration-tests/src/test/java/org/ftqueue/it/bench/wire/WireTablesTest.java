package org.ftqueue.it.bench.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WireTablesTest {
    private static final Traffic NONE = new Traffic(0, 0);

    private static Run push(String client, int clients, double rate, double p50Millis) {
        return new Run("push", client, clients, rate, p50Millis, 4, 100, 200);
    }

    @Test
    void aRateIsTheMedianBesideThatOfTheFirstClient() {
        String text = Tables.ofSpeed(List.of(
                push("binary", 1, 1000, 1),
                push("gRPC", 1, 1000, 2),
                push("binary", 64, 8000, 8),
                push("gRPC", 64, 2000, 9),
                push("gRPC", 1, 2000, 3),
                push("binary", 1, 3000, 3),
                push("binary", 1, 2000, 2)));
        assertThat(text).isEqualTo("""
                        | operation | clients | protocol | relative throughput | p50 ms | p99 ms | client CPU µs | leader CPU µs |
                        |---|--:|---|--:|--:|--:|--:|--:|
                        | push | 1 | binary | 1.00 (0.50 to 1.50) | 2.0 | 4.0 | 100 | 200 |
                        | push | 1 | gRPC | 0.75 | 2.5 | 4.0 | 100 | 200 |
                        | push | 64 | binary | 1.00 (1.00 to 1.00) | 8.0 | 4.0 | 100 | 200 |
                        | push | 64 | gRPC | 0.25 | 9.0 | 4.0 | 100 | 200 |
                        """);
    }

    @Test
    void bytesAreThoseOfOneOperation() {
        String text = Tables.ofBytes(List.of(
                new Bytes("pop", "binary", new Traffic(84, 90), new Traffic(6000, 4000), 100),
                new Bytes("pop", "gRPC", new Traffic(300, 200), new Traffic(9060, 6000), 100),
                new Bytes("size", "binary", NONE, new Traffic(1, 2), 1),
                new Bytes("size", "gRPC", NONE, new Traffic(3, 4), 1)));
        assertThat(text).isEqualTo("""
                        | bytes to and from the node | binary | gRPC |
                        |---|--:|--:|
                        | connecting | 84, 90 | 300, 200 |
                        | pop | 60, 40 | 91, 60 |
                        | size | 1, 2 | 3, 4 |
                        """);
    }

    @Test
    void linesOfCodeAreNeitherBlankNorCommentNorImports() {
        assertThat(SourceLines.in("""
                        /** One line. */
                        package a; // counts not

                        import b.C;
                        /*
                         * int not;
                         */
                        int counts;
                            // not
                            /** Two
                             lines. */
                            int countsToo;
                            important = 3;
                        """.lines().toList())).isEqualTo(3);
    }

    @Test
    void aRowOfCodeCountsFilesAndDirectories(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("one.proto"), "package a;\nmessage M {}\n");
        Files.createDirectories(root.resolve("two/below"));
        Files.writeString(root.resolve("two/below/A.java"), "class A {\n}\n");
        Files.writeString(root.resolve("two/B.java"), "class B {}\n");
        Files.writeString(root.resolve("two/notes.md"), "no code\n");
        assertThat(CodeTable.lines("code", root, Map.of("all", List.of("one.proto", "two"))))
                .isEqualTo("""
                        | code | lines |
                        |---|--:|
                        | all | 4 |
                        """);
    }

    @Test
    void everythingThatIsCountedIsInTheRepository() {
        Pattern row = Pattern.compile("\\| .+ \\| [1-9][0-9,]* \\|");
        assertThat(CodeTable.lines(Path.of(".."))
                        .lines()
                        .filter(line -> line.startsWith("| ") && !line.contains("| lines")))
                .hasSize(3)
                .allMatch(line -> row.matcher(line).matches());
    }
}
