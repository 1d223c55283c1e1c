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

@Command(
        name = "remove",
        description = {
            "Remove a batch, and drop its follow-up unless that was pushed.",
            "The members stay in their queues. A dropped follow-up is a failed member of its parent batch."
        },
        footer = {"", "Examples:", "  ftq batch remove import-7", "  ftq batch remove import-7 -o json"})
final class BatchRemove extends ShellCommand {
    @Mixin
    private BatchArgument argument = new BatchArgument();

    @Override
    protected ExitCode run(Invocation shell) {
        Label name = argument.name();
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(new QueueCommand.RemoveBatch(name));
        if (shell.output().forPeople()) {
            shell.output().remark("removed batch '" + name + "'");
        }
        return operations.print(done, Field.onlyData("name", name));
    }
}
