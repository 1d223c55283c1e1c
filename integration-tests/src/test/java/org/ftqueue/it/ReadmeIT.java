package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.Tier;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.ClassArchive;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every command of the README and then, with large counts, of the guide works, in the order in which a reader types them, in one fresh clone with an empty
 * home directory. The program in the clone is a link to that which is under test, so that nothing is built again.
 */
@Tag("release")
class ReadmeIT {
    private static final int SECONDS_A_BLOCK = 180;
    private static final List<String> PAGES =
            Tier.sized(List.of("README.md"), List.of("README.md", "ratis-node/docs/labs/tour.md"));

    private final Path repository =
            Path.of(System.getProperty("ftq.repository")).toAbsolutePath().normalize();

    @Test
    void theReadmeSaysHowToTest() throws IOException {
        assertThat(ReadmeCommands.in(Files.readString(repository.resolve("README.md")))
                        .blocks())
                .anyMatch(ReadmeCommands.Block::runsTheTests);
    }

    @Test
    void everyCommandWorks(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        Path clone = freshClone(directory);
        Path home = Files.createDirectory(directory.resolve("home"));

        List<String> failures = new ArrayList<>();
        try {
            for (String page : PAGES) {
                ReadmeCommands commands = ReadmeCommands.in(Files.readString(repository.resolve(page)));
                assertThat(commands.blocks()).as(page).isNotEmpty();
                for (ReadmeCommands.Block block : commands.blocks()) {
                    if (!block.isExcluded() && !block.isEmpty()) {
                        run(page, block, clone, home).ifPresent(failures::add);
                    }
                }
            }
        } finally {
            killWhatStillRuns(directory);
        }
        assertThat(failures).isEmpty();
    }

    private static Optional<String> run(String page, ReadmeCommands.Block block, Path clone, Path home)
            throws Exception {
        Path output = Files.createTempFile(home.getParent(), "output-" + block.line() + "-", ".txt");
        ProcessBuilder builder = new ProcessBuilder("bash", "-e", "-c", block.script())
                .directory(clone.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("FTQ_") || name.startsWith("XDG_"));
        Map<String, String> options = ClassArchive.variables(Distribution.ofSystemProperty());
        for (String name : List.of("FTQ_CLI_OPTS", "FTQ_NODE_OPTS")) {
            environment.put(name, options.getOrDefault(name, "") + " -Dclone=" + clone);
        }
        environment.put("HOME", home.toString());
        environment.put("XDG_STATE_HOME", home.resolve("state").toString());
        long begun = System.nanoTime();
        Process bash = builder.redirectInput(
                        ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .start();
        boolean ended = bash.waitFor(SECONDS_A_BLOCK, TimeUnit.SECONDS);
        System.out.printf(
                "%4d s, line %d of %s%n",
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun), block.line(), page);
        if (ended && bash.exitValue() == 0) {
            String printed = Files.readString(output);
            return block.missingFrom(printed.lines().toList())
                    .map(shown -> "the block in line " + block.line() + " of " + page + " shows '" + shown
                            + "', but has printed:\n" + printed);
        }
        bash.destroyForcibly();
        return Optional.of("the commands from line " + block.line() + " of " + page
                + " "
                + (ended ? "ended with code " + bash.exitValue() : "took more than " + SECONDS_A_BLOCK + " s") + ":\n"
                + Files.readString(output));
    }

    private static Path built(Path clone) {
        return clone.resolve("shell/target")
                .resolve(Distribution.ofSystemProperty().home().getFileName());
    }

    private Path freshClone(Path directory) throws Exception {
        Path clone = directory.resolve("ftqueue");
        Process git = new ProcessBuilder("git", "clone", "-q", repository.toString(), clone.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(git.waitFor()).as(output).isZero();
        Distribution distribution = Distribution.ofSystemProperty();
        Path copy = built(clone);
        Files.createDirectories(copy);
        FileTree.copy(distribution.home().resolve("conf"), copy.resolve("conf"));
        Files.createDirectory(copy.resolve("bin"));
        Files.createSymbolicLink(
                copy.resolve("bin/ftq"), distribution.home().resolve("bin").resolve("ftq"));
        // Whose date says when it was built.
        Files.createFile(copy.resolveSibling(copy.getFileName() + ".built"));
        return clone;
    }

    /** Nodes and shells that the README leaves running are known by the directory in their command line. */
    private static void killWhatStillRuns(Path directory) {
        // Java reports no arguments of a process whose command line is longer than a page.
        List<ProcessHandle> left = ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()))
                .toList();
        left.forEach(ProcessHandle::destroyForcibly);
        left.forEach(process ->
                process.onExit().orTimeout(Waits.SECONDS, TimeUnit.SECONDS).join());
    }
}
