package org.ftqueue.shell.command.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.shell.command.FtqRoot;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.NewCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is said and remembered of links; no node runs. */
class LocalLinkCommandsTest {
    private static final String ALL_WELL = "n1\tn2\tup\t0ms\nn1\tn3\tup\t0ms\nn2\tn3\tup\t0ms\n";

    @TempDir
    private Path temporary;

    private Path directory;

    @BeforeEach
    void makeCluster() throws IOException {
        directory = temporary.resolve("cluster");
        new NewCluster("local", 3).writeTo(LocalDirectory.create(directory));
    }

    private record Ended(int code, String out, String err) {}

    private Ended run(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.addAll(List.of("--dir", directory.toString()));
        return run(words);
    }

    private Ended run(List<String> words) {
        TestEnvironment world = new TestEnvironment(temporary.resolve("state"));
        int code = FtqRoot.run(world.build(), words);
        return new Ended(code, world.out(), world.err());
    }

    private void says(String line, String out) {
        assertThat(run(line)).as(line).isEqualTo(new Ended(0, out, ""));
    }

    @Test
    void aLinkIsCutSlowedAndHealed() {
        says("local link", ALL_WELL);
        says("local link n2 1 cut", "n1\tn2\tcut\t0ms\n");
        says("local link n3 n2 slow 200ms", "n2\tn3\tslow\t200ms\n");
        says("local link 1 2", "n1\tn2\tcut\t0ms\n");
        says("local link", "n1\tn2\tcut\t0ms\nn1\tn3\tup\t0ms\nn2\tn3\tslow\t200ms\n");
        says("local link n1 n2 heal", "n1\tn2\tup\t0ms\n");
        says("local link n2 n3 slow 1s", "n2\tn3\tslow\t1s\n");
        says("local heal", ALL_WELL);
    }

    @Test
    void aNodeIsIsolatedAndComesBack() {
        says("local isolate n2", "n1\tn2\tcut\t0ms\nn2\tn3\tcut\t0ms\n");
        says("local isolate 3", "n1\tn3\tcut\t0ms\nn2\tn3\tcut\t0ms\n");
        says("local heal n3", "n1\tn3\tup\t0ms\nn2\tn3\tup\t0ms\n");
        says("local link", "n1\tn2\tcut\t0ms\nn1\tn3\tup\t0ms\nn2\tn3\tup\t0ms\n");
        says("local heal", ALL_WELL);
        says("local isolate n1 n2", "n1\tn3\tcut\t0ms\nn2\tn3\tcut\t0ms\n");
    }

    @Test
    void brokenLinksAreShownWithTheNodesUntilAllAreStopped() {
        assertThat(run("local status -o table").out()).doesNotContain("links");
        run("local isolate n2");
        run("local link n1 n3 slow 200ms");

        assertThat(run("local status -o table").out().replaceAll(" +", " "))
                .contains("| links\n", "n2 (cut) n3 (200ms)", "n1 (cut) n3 (cut)", "n1 (200ms) n2 (cut)");
        assertThat(run("local status -o json").out()).contains("\"links\":[\"n2 (cut)\",\"n3 (200ms)\"]");
        assertThat(run("doctor").out()).contains("links\tn1 - n2\twarning\tit is cut, by 'ftq local'");

        run("local stop");
        says("local link", ALL_WELL);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    local link n1                    | a link has two ends; for example: ftq local link --dir DIR n1 n2 cut
                    local link n1 n1 cut             | a link joins two nodes, and both ends of this one are n1
                    local link n1 n4 cut             | there is no node n4 in this cluster; there are n1, n2, n3
                    local link n1 n2 break           | 'break' cannot be done to a link; there are cut, slow, heal and show
                    local link n1 n2 slow            | how slow? For example: ftq local link --dir DIR n1 n2 slow 200ms
                    local link n1 n2 slow 200        | '200' has no unit; a delay looks like 200ms or 1s
                    local link n1 n2 slow soon       | 'soon' is not a duration; one looks like 500ms, 10s or 2m
                    local link n1 n2 slow 2h         | a link is slow by 0 to 3600000 ms, not by 7200000
                    local link n1 n2 cut 200ms       | unexpected argument '200ms'; only 'slow' takes one
                    local isolate n7                 | there is no node n7 in this cluster; there are n1, n2, n3
                    local isolate n1 n2 n3           | there is no other node to cut off from n1 n2 n3
                    """)
    void whatCannotBeDoneIsToldInOneLine(String line, String answer) {
        assertThat(run(line)).isEqualTo(new Ended(2, "", "ftq: " + answer.replace("DIR", directory.toString()) + "\n"));
        says("local link", ALL_WELL);
    }

    @Test
    void linksOfAnotherTransportAreNotCut() throws IOException {
        Path file = directory.resolve("cluster.yaml");
        Files.writeString(file, Files.readString(file).replace("throughGrpc: false", "throughGrpc: true"));

        Ended ended = run("local isolate n1");

        assertThat(ended.code()).isEqualTo(7);
        assertThat(ended.err()).startsWith("ftq: the nodes of this cluster talk through gRPC");
        says("local heal", ALL_WELL);
    }

    @Test
    void aClusterThatIsNotLocalIsNotConfusedWithOneThatIs() {
        new TestEnvironment(temporary.resolve("state")).choose(directory, "local");

        Ended elsewhere = run(List.of("local", "isolate", "n1", "--connect", "127.0.0.1:1"));

        assertThat(elsewhere.code()).isEqualTo(2);
        assertThat(elsewhere.err()).startsWith("ftq: commands go to 127.0.0.1:1, whose links are not those of");
        assertThat(run(List.of("local", "link")).out()).isEqualTo(ALL_WELL);
    }

    @Test
    void whereThereIsNoLocalClusterThereAreNoLinks() throws IOException {
        directory = Files.createDirectory(temporary.resolve("empty"));

        assertThat(run("local isolate n1").err())
                .isEqualTo("ftq: there is no cluster in " + directory + "; 'ftq local start --dir " + directory
                        + "' makes one\n");
    }
}
