package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "forget-key",
        customSynopsis = {"ftq queue forget-key [OPTIONS] LABEL KEY", "       ftq queue forget-key [OPTIONS] --id N KEY"
        },
        description = {
            "Forget a deduplication key, so that the next push with this key is stored.",
            "The jobs of the earlier push stay; 'ftq queue delete' removes them."
        },
        footer = {"", "Examples:", "  ftq queue forget-key jobs invoice-7"})
final class QueueForgetKey extends ShellCommand implements DashedWords {
    @Parameters(
            arity = "0..*",
            paramLabel = "LABEL KEY",
            description = "The queue, and the key that was passed to 'push --key'.")
    private List<String> words = List.of();

    @Option(names = "--id", paramLabel = "N", description = "Id of the queue, instead of its label.")
    private @Nullable Integer id;

    @Override
    protected ExitCode run(Invocation shell) {
        if (words.size() != (id == null ? 2 : 1)) {
            throw Failure.usage("name a queue and one key: 'ftq queue forget-key LABEL KEY'");
        }
        String key = words.get(words.size() - 1);
        var forget = Invocation.checked(() -> new QueueCommand.ForgetKey(
                id == null ? QueueRef.of(Label.of(words.get(0))) : QueueRef.of(id), Label.of(key)));
        Operations operations = new Operations(shell);
        var done = operations.change(forget);
        boolean forgotten = done.number() > 0;
        if (!forgotten) {
            shell.output().remark("nothing changed: the queue does not remember the key '" + key + "'");
        } else if (shell.output().forPeople()) {
            shell.output().remark("the next push with the key '" + key + "' will be stored");
        }
        return operations.print(done, Field.onlyData("forgotten", forgotten));
    }
}
