package org.ftqueue.shell.command.batch;

import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "close",
        description = {
            "Close a batch: its follow-up is pushed as soon as all members are done.",
            "After this, only the workers of its members can add more ('ftq work --to LABEL --same-batch').",
            "If its follow-up is rejected, closing it again lets it push with your rights."
        },
        footer = {"", "Examples:", "  ftq batch close import-7", "  ftq batch close import-7 --always"})
final class BatchClose extends ShellCommand {
    @Mixin
    private BatchArgument argument = new BatchArgument();

    @Option(
            names = "--always",
            description =
                    "Push the follow-up even if members have failed: when none is pending, or at the time limit. Ends the wait of a blocked batch.")
    private boolean always;

    @Override
    protected ExitCode run(Invocation shell) {
        Label name = argument.name();
        Operations operations = new Operations(shell);
        Operations.Done done =
                operations.change(always ? new QueueCommand.CloseBatchAlways(name) : new QueueCommand.CloseBatch(name));
        boolean changed = done.number() > 0;
        if (!changed) {
            shell.output().remark("batch '" + name + "' was no longer open");
        } else if (shell.output().forPeople()) {
            shell.output().remark("closed batch '" + name + "'");
        }
        return operations.print(done, Field.onlyData("name", name), Field.onlyData("changed", changed));
    }
}
