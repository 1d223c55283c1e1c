package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.sql.SQLException;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "checkpoint-queue",
        description = {
            "Print the label of the queue in which the relays of a database keep their checkpoint.",
            "With access control, grant the relays their rights on this label alone. It needs no cluster."
        },
        footer = {
            "",
            "Examples:",
            "  ftq outbox checkpoint-queue --database-file shop.url",
            "  ftq access grant shop read,push,take,declare \"$(ftq outbox checkpoint-queue)\""
        })
final class CheckpointQueueCommand extends ShellCommand {
    @Mixin
    private DatabaseOptions options = new DatabaseOptions();

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        DatabaseUrl url = options.url(shell.environment().variables());
        try (Database database = Database.of(url, shell)) {
            return shell.print(Result.one(Field.everywhere("label", Outbox.checkpointQueue(database))));
        } catch (SQLException e) {
            throw new Failure(
                    CreateTablesCommand.exitCode(e),
                    "cannot find the checkpoint of " + url + ": " + RelayLog.line(e.getMessage()));
        }
    }
}
