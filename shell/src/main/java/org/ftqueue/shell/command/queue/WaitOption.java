package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.Map;
import java.util.Stack;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code --wait}, on commands that take items. */
final class WaitOption {
    static final String TEN_YEARS = "87600h";

    @Option(
            names = "--wait",
            arity = "0..1",
            fallbackValue = TEN_YEARS,
            paramLabel = "DURATION",
            preprocessor = Unlimited.class,
            description = "How long to wait for a job, such as 10s or 2m. Without a value, wait indefinitely.")
    private Duration wait;

    /** Without a duration the option means to wait for ever. The next word is none, but a label, if no digit begins it. */
    static final class Unlimited implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            boolean attached = !" ".equals(info.get("separator"));
            if (!attached && !words.isEmpty() && !words.peek().matches("-?[0-9].*")) {
                words.push(TEN_YEARS);
            }
            return false;
        }
    }

    /**
     * Takes items, and waits for them if that is wanted.
     *
     * @param asksAgain whether it is about an earlier request
     */
    Operations.Done take(QueueCommand command, Operations operations, boolean asksAgain) {
        if (wait == null) {
            return operations.change(command);
        }
        if (!asksAgain) {
            return operations.takeWaiting(command, wait);
        }
        try {
            return operations.change(command);
        } catch (Failure failure) {
            // The attempt that was asked about found nothing, so the waiting goes on under new numbers.
            if (failure.code() != ExitCode.EMPTY) {
                throw failure;
            }
            return operations.takeWaiting(command, wait);
        }
    }
}
