package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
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
            "Tables of earlier releases get the columns that they lack, and keep their rows. It needs no cluster."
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
            createMissingSchema(database);
            Once.createTable(database);
            Outbox.createTables(database);
            Outbox.addReadableColumns(database);
        } catch (SQLException e) {
            throw new Failure(exitCode(e), "cannot create the tables in " + url + ": " + RelayLog.line(e.getMessage()));
        }
        return shell.print(Result.one(Field.everywhere("database", url.toString())));
    }

    /** On PostgreSQL, creates the schema if the search path is one quoted name, as from {@code ?schema=NAME}. */
    private static void createMissingSchema(Database database) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
                return;
            }
            String path;
            try (ResultSet missing =
                    statement.executeQuery("SELECT current_setting('search_path') WHERE current_schema() IS NULL")) {
                path = missing.next() ? missing.getString(1) : "";
            }
            if (path.matches("\"[^\"$]++\"")) {
                statement.execute("CREATE SCHEMA IF NOT EXISTS " + path);
            }
        }
    }

    /** By the class of the SQLSTATE. */
    static ExitCode exitCode(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        if (state.startsWith("08")) {
            return ExitCode.UNAVAILABLE;
        }
        return state.startsWith("28") ? ExitCode.AUTHENTICATION : ExitCode.CONFIGURATION;
    }
}
