package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code ftq test conf/scripts/faults}, as the distribution has them. */
class FaultScriptsIT {
    private static final int SECONDS = 1_200;
    private static final int LINES_OF_A_SCREEN = 32;

    private final Path scripts = Distribution.ofSystemProperty().home().resolve("conf/scripts/faults");

    @Test
    @Tag("release")
    void allPass(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home,
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path reports)
            throws IOException {
        FtqCommand.Ended ended = FtqCommand.in(UserEnvironment.at(home))
                .with("TMPDIR", home.toString())
                .runWithin(SECONDS, "test", scripts.toString(), "--report", reports.toString());

        assertThat(ended.out()).endsWith("\n" + files().size() + " passed, 0 failed\n");
        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(home).isEmptyDirectory();
        assertThat(reports.toFile().list()).hasSameSizeAs(files());
        assertThat(reports.resolve("leader-cut-off.html"))
                .content()
                .contains("s: leader, term ", "s: isolate n", " is healed", ": not committed, then overwritten");
        assertThat(reports.resolve("leader-paused.html")).content().contains("s: pause n", " is resumed");
        assertThat(reports.resolve("leader-killed.html")).content().contains("s: kill n", " runs again");
        assertThat(reports.resolve("sequencer-bad-network.html")).content().containsPattern("s: \\d+ finished");
    }

    @Test
    void theNaiveWorkerBooksTwiceAndTheRightOnePasses(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) {
        FtqCommand.Ended ended = FtqCommand.in(UserEnvironment.at(home))
                .with("TMPDIR", home.toString())
                .runWithin(
                        SECONDS, "test", scripts.resolveSibling("apps/python").toString());

        assertThat(ended.out())
                .containsPattern("FAIL  .*naive.ftq")
                .containsPattern("wrong output: run -- python3 ../count.py\n +expected: \"1\"\n +actual: +\"2\"")
                .containsPattern("PASS  .*right.ftq");
    }

    @Test
    void theOtherApplicationsAndTheirPageHaveNoMistake(@TempDir Path home) throws IOException {
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home));
        for (String script : List.of("java/naive", "java/right", "route/naive", "route/right")) {
            ftq.done(
                    "--check",
                    "-f",
                    scripts.resolveSibling("apps/" + script + ".ftq").toString());
        }
        for (String block : PageBlocks.of("jobs/test-your-application.md", "text")) {
            if (block.startsWith("#")) {
                ftq.done(
                        "--check",
                        "-f",
                        Files.writeString(home.resolve("page.ftq"), block).toString());
            }
        }
    }

    /** The shipped scripts cause all faults of the page. So its first script runs without its fault, and the second is only checked. */
    @Test
    void thePageShowsWhatAFailureLooksLike(@TempDir Path home) throws IOException {
        List<String> blocks = PageBlocks.of("operating/fault-tests.md", "text");
        Files.writeString(
                home.resolve("failover.ftq"),
                blocks.get(0)
                        .replace("expect 3", "expect 4")
                        .replace("--temporary", "--temporary --nodes 1")
                        .replace("local kill leader", "local status"));
        Files.writeString(home.resolve("partition.ftq"), blocks.get(2));

        FtqCommand.Ended ended = FtqCommand.in(UserEnvironment.at(home))
                .with("TMPDIR", home.toString())
                .shell("cd; ftq --check -f partition.ftq && ftq test failover.ftq");

        assertThat(ended.out().replaceAll("kept in .*", ""))
                .endsWith(blocks.get(1).replaceAll("kept in .*", ""));
    }

    @Test
    void eachFitsOnAScreen() throws IOException {
        assertThat(files())
                .isNotEmpty()
                .allSatisfy(file -> assertThat(Files.readAllLines(file))
                        .hasSizeLessThanOrEqualTo(LINES_OF_A_SCREEN)
                        .allMatch(line -> line.length() <= 100));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(scripts)) {
            return files.toList();
        }
    }
}
