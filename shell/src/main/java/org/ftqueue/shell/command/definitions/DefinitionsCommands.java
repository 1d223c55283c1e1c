package org.ftqueue.shell.command.definitions;

import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq definitions}: queues, schedules and rights in a file. */
@Command(
        name = "definitions",
        description = {
            "Keep queues, schedules and rights in a file.",
            "The file's scope says which queues it owns. Applying it removes no queue and no job."
        },
        footer = {
            "",
            "To begin:",
            "  ftq definitions export 'shop.*' > queues.yaml",
            "  ftq definitions diff queues.yaml",
            "  ftq definitions apply queues.yaml"
        })
@Subcommands({DefinitionsExport.class, DefinitionsCheck.class, DefinitionsDiff.class, DefinitionsApply.class})
public final class DefinitionsCommands extends CommandGroup {}
