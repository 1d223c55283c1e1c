package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.Optional;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --wait}, on commands that show an item or a batch. */
public final class EndWaitOption {
    @Option(
            names = "--wait",
            arity = "0..1",
            fallbackValue = WaitOption.TEN_YEARS,
            paramLabel = "DURATION",
            preprocessor = WaitOption.Unlimited.class,
            description = "How long to wait for it to finish, such as 30s or 1h. Without a value, wait indefinitely.")
    private @Nullable Duration wait;

    /** Returns how long to wait; empty without the option. */
    public Optional<Duration> duration() {
        return Optional.ofNullable(wait);
    }

    /** Returns the exit code of a command that has shown its subject; throws if it has waited in vain. */
    public ExitCode exitCode(boolean finished, String subject, String state) {
        if (wait != null && !finished) {
            throw new Failure(
                    ExitCode.EMPTY,
                    subject + " has not finished within " + Durations.format(wait) + "; it is " + state);
        }
        return ExitCode.APPLIED;
    }
}
