package org.ftqueue.shell.command.app;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.app.Launch;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code run}: a program in the foreground, to prepare or to check the application's data. */
@Command(
        name = "run",
        description = {
            "Run a program to its end, in the same environment as 'app start'.",
            "Its output is passed on unchanged, so 'expect' can check your application's data.",
            ProgramCommand.PATHS,
            "Exits with code 1 if the program fails. After 60s, or after --deadline, it kills the program and",
            "exits with code 3."
        },
        footer = {
            "",
            "Examples:",
            "  run -- python3 ./place_orders.py 20",
            "  expect 20 -- run -- sqlite3 shop.db 'select count(*) from bookings'",
            "  expect --within 10s -- run -- test -e ready"
        })
public final class RunCommand extends ProgramCommand implements Trait.Repeatable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    @Parameters(arity = "1..*", paramLabel = "-- PROGRAM", description = "The program and its arguments.")
    private List<String> words = new ArrayList<>();

    @Override
    List<String> words() {
        return words;
    }

    @Override
    String example() {
        return "run -- python3 ./check.py";
    }

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Launch launch = launch(shell);
        Duration timeout = shell.options().chosenDeadline().orElse(DEFAULT_TIMEOUT);
        Environment world = shell.environment();
        OptionalInt code = shell.state().programs().run(launch, timeout, world.out(), world.err());
        if (code.isEmpty()) {
            throw new Failure(
                    ExitCode.EMPTY,
                    words.get(0) + " was killed, because it had not exited after " + Durations.format(timeout)
                            + "; allow more time with --deadline, or start it in the background with 'app start'");
        }
        if (code.getAsInt() != 0) {
            throw new Failure(
                    ExitCode.REJECTED,
                    words.get(0) + " exited with code " + code.getAsInt()
                            + launch.advice().map("; "::concat).orElse(""));
        }
        return ExitCode.APPLIED;
    }
}
