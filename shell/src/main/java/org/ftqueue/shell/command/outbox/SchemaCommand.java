package org.ftqueue.shell.command.outbox;

import org.ftqueue.outbox.Outbox;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "schema",
        description = {
            "Print the SQL of 'create-tables', for a migration tool.",
            "It can run more than once. The output is SQL in every format."
        },
        footer = {"", "Examples:", "  ftq outbox schema postgresql", "  ftq outbox schema mysql"})
final class SchemaCommand extends ShellCommand {
    @Parameters(paramLabel = "DATABASE", description = "Kind of database: postgresql, mysql, mariadb, sqlite or h2.")
    private String database = "";

    @Override
    protected ExitCode run(Invocation shell) {
        shell.environment().out().print(Invocation.checked(() -> Outbox.schema(database)));
        return ExitCode.APPLIED;
    }
}
