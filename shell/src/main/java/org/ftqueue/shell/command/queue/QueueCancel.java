package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "cancel",
        customSynopsis = {"ftq queue cancel [OPTIONS] LABEL ID…", "       ftq queue cancel [OPTIONS] --id N ID…"},
        description = {
            "Cancel ready, delayed or leased jobs by id. Prints how many were cancelled.",
            "A running job is interrupted at its next checkpoint, progress report or lease extension.",
            "A cancelled job is no dead letter, and cannot be retried. Its batch counts it as failed.",
            "With 'ftq queue set --keep-done', 'ftq queue status' shows it as cancelled.",
            "Exit code 1 if an id is not found, as when the job is done; the other jobs are still cancelled."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue cancel imports 3-1042",
            "  ftq queue cancel imports 3-1042 3-1043 -o json"
        })
final class QueueCancel extends ShellCommand implements DashedWords, Trait.Removes, Trait.TakesJobs {
    @Mixin
    private ItemArguments arguments = new ItemArguments();

    @Override
    public List<ItemState> jobStates() {
        return List.of(ItemState.LEASED, ItemState.READY, ItemState.DELAYED);
    }

    @Override
    protected ExitCode run(Invocation shell) {
        arguments.findMessageIds(shell);
        QueueRef queue = arguments.queue();
        ItemChanges changes = new ItemChanges("cancel", arguments, ids -> new JobCommand.Cancel(queue, ids), shell);
        List<ItemId> dead = changes.had(Optional.of(ItemState.DEAD));
        if (!dead.isEmpty()) {
            shell.output()
                    .remark("not cancelled, since dead already: " + ItemArguments.some(dead)
                            + "; 'ftq queue delete' removes dead letters");
        }
        changes.warnOfRunning(shell.output());
        return changes.print("cancelled", Set.of(ItemState.READY, ItemState.DELAYED, ItemState.LEASED));
    }
}
