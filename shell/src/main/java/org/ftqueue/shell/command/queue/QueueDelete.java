package org.ftqueue.shell.command.queue;

import java.util.EnumSet;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "delete",
        customSynopsis = {"ftq queue delete [OPTIONS] LABEL ID…", "       ftq queue delete [OPTIONS] --id N ID…"},
        description = {
            "Delete jobs or dead letters of a queue by id. Prints how many were deleted.",
            "A worker that holds a deleted job loses its lease. Done jobs stay until '--keep-done' ends.",
            "Exit code 1 if an id is not found; the other jobs are still deleted."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue delete jobs 3-1042",
            "  ftq queue items jobs --state dead --match spam | cut -f1 | xargs ftq queue delete jobs",
            "",
            "For all jobs of one tenant, use 'ftq queue purge --group': --match also finds those of others."
        })
final class QueueDelete extends ShellCommand implements DashedWords, Trait.Removes {
    @Mixin
    private ItemArguments arguments = new ItemArguments();

    @Override
    protected ExitCode run(Invocation shell) {
        arguments.findMessageIds(shell);
        QueueRef queue = arguments.queue();
        ItemChanges changes =
                new ItemChanges("delete", arguments, ids -> new QueueCommand.DeleteItems(queue, ids), shell);
        changes.warnOfRunning(shell.output());
        return changes.print("deleted", EnumSet.complementOf(EnumSet.of(ItemState.DONE)));
    }
}
