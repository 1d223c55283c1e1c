package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The signal comes as soon as the first node exists, while the demo may still be starting the others. */
@Tag("release")
class InterruptedDemoIT {
    @ParameterizedTest
    @CsvSource({"demo, INT, 130", "causal demo, TERM, 143"})
    void aSignalIsNoBugAndLeavesNoNode(String words, String signal, int code, @TempDir Path home) throws Exception {
        UserEnvironment user = UserEnvironment.at(home);
        Path directory = home.toRealPath().resolve("demo");
        Path errors = home.resolve("errors");
        ProcessBuilder command = new ProcessBuilder(
                        "env",
                        "--default-signal=INT",
                        FtqCommand.in(user).program().toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(errors.toFile());
        command.command().addAll(List.of(words.split(" ")));
        command.command().addAll(List.of("--dir", directory.toString()));
        command.environment().putAll(user.variables());
        Process demo = command.start();
        try {
            await().failFast(() -> !demo.isAlive())
                    .until(() -> nodesIn(directory).findAny().isPresent());
            assertThat(new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + demo.pid())
                            .start()
                            .waitFor())
                    .isZero();
            await().until(() -> !demo.isAlive());

            assertThat(Files.readString(errors)).doesNotContain("bug in ftq").endsWith("ftq: interrupted\n");
            assertThat(demo.exitValue()).isEqualTo(code);
            assertThat(nodesIn(directory)).isEmpty();
        } finally {
            demo.destroyForcibly().waitFor();
            nodesIn(directory).forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Finds them by the directory in their arguments, since a node that is left has another parent. */
    static Stream<ProcessHandle> nodesIn(Path directory) {
        return ProcessHandle.allProcesses()
                .filter(process -> commandLine(process).contains(directory + "/"));
    }

    /** {@link ProcessHandle#info} cuts it off within the class path. */
    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
        } catch (IOException gone) {
            return "";
        }
    }
}
