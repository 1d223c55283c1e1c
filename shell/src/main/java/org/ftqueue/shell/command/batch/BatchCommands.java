package org.ftqueue.shell.command.batch;

import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq batch}: an item that the cluster pushes when many others have finished. */
@Command(
        name = "batch",
        description = {
            "Push a follow-up job when all jobs of a batch are done.",
            "The cluster pushes it once, with the attributes batch, done and failed, even when nodes fail."
        },
        footer = {
            "",
            "To begin:",
            "  ftq batch open import-7 --then reports 'import 7'",
            "  ftq queue push rows --file rows.txt --batch import-7",
            "  ftq batch close import-7",
            "  ftq batch show import-7 --wait 1h"
        })
@Subcommands({BatchOpen.class, BatchClose.class, BatchShow.class, BatchList.class, BatchRemove.class})
public final class BatchCommands extends CommandGroup {}
