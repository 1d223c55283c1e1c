package org.ftqueue.shell.command.outbox;

import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq outbox}: for applications that push with an INSERT. */
@Command(name = "outbox", description = "Push jobs that commit with a database transaction.")
@Subcommands({
    RelayCommand.class,
    CreateTablesCommand.class,
    SchemaCommand.class,
    CheckpointQueueCommand.class,
    UnsentCommand.class,
    ListCommand.class,
    AdoptCommand.class,
    ForgetCommand.class
})
public final class OutboxCommands extends CommandGroup {}
