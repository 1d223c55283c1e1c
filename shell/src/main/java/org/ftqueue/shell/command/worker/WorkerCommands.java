package org.ftqueue.shell.command.worker;

import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq worker}: the workers of all applications. */
@Command(
        name = "worker",
        description = {"List the workers that are connected.", "To run a worker, use 'ftq work'."},
        footer = {"", "To begin:", "  ftq worker list"})
@Subcommands({ListWorkers.class})
public final class WorkerCommands extends CommandGroup {}
