package org.ftqueue.shell.command.outbox;

import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "forget",
        description = {
            "Destroy the checkpoint of a database that is gone, so that no missing relay is reported.",
            "If the database is still in use, up to 500 of its rows can be pushed twice."
        },
        footer = {"", "Examples:", "  ftq outbox list", "  ftq outbox forget ftq.outbox.5f0c2a9e41b7d386"})
final class ForgetCommand extends ShellCommand implements Trait.Removes {
    @Parameters(paramLabel = "CHECKPOINT", description = "Label from the first column of 'ftq outbox list'.")
    private String label = "";

    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        OutboxReport.Entry checkpoint = Checkpoints.all(operations).checkpoints().stream()
                .filter(entry -> entry.label().toString().equals(label))
                .findFirst()
                .orElseThrow(() -> new Failure(
                        ExitCode.REJECTED,
                        "there is no checkpoint '" + Cell.visible(label) + "'; 'ftq outbox list' has their labels"));
        String database = checkpoint
                .database()
                .map(name -> "database '" + Cell.visible(name.toString()) + "'")
                .orElse(label);
        shell.confirm("destroy the checkpoint of " + database
                + (checkpoint.isRelayed() && !checkpoint.inMemory()
                        ? ", which a relay has used in the last 3 minutes; it may then push rows twice"
                        : ""));
        Operations.Done done = operations.change(new QueueCommand.Destroy(QueueRef.of(checkpoint.queueId()), false));
        return operations.print(done, Field.everywhere("forgotten", checkpoint.label()));
    }
}
