package org.ftqueue.shell.command.batch;

import java.time.Duration;
import java.util.Optional;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.shell.command.queue.EndWaitOption;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "show",
        description = {
            "Show the progress of a batch.",
            "It is open, closed, blocked (by failed members, its time limit or a rejected follow-up) or finished.",
            "In the bar, # is done, x has failed and . is pending.",
            "--wait returns when the batch is finished. If failed members or its time limit block it, or the wait",
            "ends first, it shows the batch and exits with code 3.",
            "Plain output has five columns, separated by tabs: name, state, pending, done, failed."
        },
        footer = {
            "",
            "Examples:",
            "  ftq batch show import-7",
            "  ftq batch show import-7 --wait 1h -o json | jq .failed"
        })
final class BatchShow extends ReadingCommand {
    @Mixin
    private BatchArgument argument = new BatchArgument();

    @Mixin
    private EndWaitOption wait = new EndWaitOption();

    @Override
    protected ExitCode run(Invocation shell) {
        Label name = argument.name();
        Operations operations = new Operations(shell);
        BatchInfo batch = read(name, operations, shell);
        Output output = shell.output();
        output.print(BatchColumns.of(output.format()).one(batch));
        if (wait.duration().isPresent() && batch.isBlockedByMembers()) {
            throw new Failure(ExitCode.EMPTY, BatchColumns.followUp(batch));
        } else if (output.forPeople()) {
            output.remark(BatchColumns.followUp(batch));
        }
        return wait.exitCode(
                batch.state() == BatchInfo.State.FINISHED,
                "batch '" + name + "'",
                batch.state().word());
    }

    private BatchInfo read(Label name, Operations operations, Invocation shell) {
        Optional<Duration> time = wait.duration();
        if (time.isEmpty()) {
            return operations.readWaiting(client -> client.batches().show(name));
        }
        try (BatchWatch watch = new BatchWatch(name, shell)) {
            return operations.readWaiting(client -> client.batches().show(name, time.get()), watch::refresh);
        }
    }
}
