package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.sql.SQLException;
import org.ftqueue.outbox.Once;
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
        name = "create-tables",
        description = {
            "Create the tables ftq_outbox, ftq_outbox_identity and ftq_once, unless they exist.",
            "Tables of 0.4.0 get the columns for a plain INSERT, and keep their rows. It needs no cluster."
        },
        footer = {
            "",
            "Examples:",
            "  ftq outbox create-tables --database postgresql://shop@localhost/shop",
            "  ftq outbox create-tables --database-file shop.url"
        })
final class CreateTablesCommand extends ShellCommand {
    @Mixin
    private DatabaseOptions options = new DatabaseOptions();

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        DatabaseUrl url = options.url(shell.environment().variables());
        try (Database database = Database.of(url, shell)) {
            Once.createTable(database);
            Outbox.createTables(database);
            Outbox.addReadableColumns(database);
        } catch (SQLException e) {
            throw new Failure(exitCode(e), "cannot create the tables in " + url + ": " + RelayLog.line(e.getMessage()));
        }
        return shell.print(Result.one(Field.everywhere("database", url.toString())));
    }

    /** By the class of the SQLSTATE. */
    private static ExitCode exitCode(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        if (state.startsWith("08")) {
            return ExitCode.UNAVAILABLE;
        }
        return state.startsWith("28") ? ExitCode.AUTHENTICATION : ExitCode.CONFIGURATION;
    }
}
