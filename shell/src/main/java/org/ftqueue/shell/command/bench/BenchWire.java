package org.ftqueue.shell.command.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.InUnit;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ftq bench wire}: the protocols of a node beside each other. The clients that it compares are no part of the product. */
@Command(
        name = "wire",
        description = {
            "Compare the binary, gRPC and line protocols for queues and chat: bytes, speed, lines of code.",
            "Starts its own clusters, and prints the figures for ratis-node/docs/reference/wire-comparison.md.",
            "Needs a built source checkout; same as 'integration-tests/bench wire'."
        },
        footer = {"", "Examples:", "  ftq bench wire          half an hour", "  ftq bench wire 1 1      a few minutes"})
public final class BenchWire extends ShellCommand {
    private static final String PROGRAM = "integration-tests/bench";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "REPETITIONS",
            defaultValue = "5",
            description = "Number of repetitions (default: 5).")
    private int repetitions;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "SECONDS",
            converter = InUnit.Seconds.class,
            defaultValue = "5",
            description = "Duration of each measurement in seconds (default: 5).")
    private int seconds;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        if (repetitions < 1 || seconds < 1) {
            throw Failure.usage("repetitions and seconds must be at least 1");
        }
        Path program = shell.environment()
                .home()
                .flatMap(BenchWire::clone)
                .map(clone -> clone.resolve(PROGRAM))
                .filter(Files::isExecutable)
                .orElseThrow(() -> new Failure(
                        ExitCode.CONFIGURATION,
                        "the clients that are compared are in the sources only: 'shell/ftq bench wire' in a clone"));
        List<String> command =
                List.of(program.toString(), "wire", String.valueOf(repetitions), String.valueOf(seconds));
        int code = ChildProcesses.builder(command).inheritIO().start().waitFor();
        return code == 0 ? ExitCode.APPLIED : ExitCode.CONFIGURATION;
    }

    /** Where a distribution stands in {@code shell/target} that was built there. */
    private static Optional<Path> clone(Path home) {
        return Optional.ofNullable(home.toAbsolutePath().normalize().getParent())
                .map(Path::getParent)
                .map(Path::getParent);
    }
}
