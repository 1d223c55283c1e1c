package org.ftqueue.shell.command.batch;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.command.queue.RowOptions;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "open",
        customSynopsis = "ftq batch open [OPTIONS] BATCH --then LABEL JOB",
        description = {
            "Open a batch, and name its follow-up.",
            "Add members with 'ftq queue push --batch', in any queues, and then close the batch.",
            "If members fail, the batch is blocked until they are retried and done.",
            "Opening an equal batch again changes nothing."
        },
        footer = {
            "",
            "Examples:",
            "  ftq batch open import-7 --then reports 'import 7'",
            "  ftq batch open file-3 --then merges file-3 --within 7d --batch import-7"
        })
final class BatchOpen extends ShellCommand {
    @Mixin
    private BatchArgument argument = new BatchArgument();

    @Option(
            names = "--then",
            arity = "2",
            paramLabel = "LABEL JOB",
            hideParamSyntax = true,
            description = "The follow-up: its queue, which must exist, and its body of at most 16 KiB.")
    private List<String> then = List.of();

    @Option(
            names = "--within",
            paramLabel = "DURATION",
            description = "Time limit, after which an unfinished batch is blocked (default: 30d).")
    private Duration within = Duration.ofMillis(BatchDefinition.DEFAULT_WITHIN_MILLIS);

    @Option(
            names = "--batch",
            paramLabel = "PARENT",
            description = "Make the follow-up a member of this batch, from now on.")
    private @Nullable String parent;

    @Option(names = "--group", paramLabel = "KEY", description = "Group of the follow-up: its tenant in a fair queue.")
    private @Nullable String group;

    @Option(
            names = "--always",
            description =
                    "Push the follow-up even if members have failed, and at the time limit with the attribute pending.")
    private boolean always;

    @Override
    protected ExitCode run(Invocation shell) {
        Label name = argument.name();
        if (then.size() != 2) {
            throw Failure.usage("a batch has one follow-up; name it with --then LABEL JOB");
        }
        BatchDefinition batch = Invocation.checked(() -> new BatchDefinition(
                name,
                Label.of(then.get(0)),
                Item.of(then.get(1)),
                within.toMillis(),
                Optional.ofNullable(parent).map(text -> RowOptions.key("--batch", text)),
                Optional.ofNullable(group).map(text -> RowOptions.key("--group", text)),
                always));
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(new QueueCommand.OpenBatch(batch));
        boolean changed = done.number() > 0;
        if (!changed) {
            shell.output().remark("nothing changed: batch '" + name + "' exists already");
        } else if (shell.output().forPeople()) {
            shell.output().remark("opened batch '" + name + "'");
        }
        return operations.print(done, Field.onlyData("name", name), Field.onlyData("changed", changed));
    }
}
