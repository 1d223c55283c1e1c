package org.ftqueue.shell.command.queue;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "status",
        customSynopsis = {"ftq queue status [OPTIONS] LABEL ID", "       ftq queue status [OPTIONS] --id N ID"},
        description = {
            "Show the state of one item, and its result if it is done.",
            "A queue knows its done items only with 'ftq queue set --keep-done'.",
            "--wait returns when the item is done or dead; at the timeout it shows the item, with exit code 3.",
            "Exit code 1 if the id was never given (NO_SUCH_ITEM), or the item is no longer kept (ITEM_GONE).",
            "Plain output has three columns, separated by tabs: id, state, result."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue status reports 3-1042",
            "  ftq queue status reports 3-1042 --wait 30s -o json | jq -r .result"
        })
final class QueueStatus extends ShellCommand implements DashedWords {
    @Mixin
    private ItemArguments arguments = new ItemArguments();

    @Mixin
    private EndWaitOption wait = new EndWaitOption();

    @Override
    protected ExitCode run(Invocation shell) {
        QueueRef queue = arguments.queue();
        List<ItemId> ids = arguments.ids();
        if (ids.size() != 1) {
            throw Failure.usage("give one id: 'ftq queue status LABEL ID'; 'ftq queue items' prints ids");
        }
        ItemId id = ids.get(0);
        Operations operations = new Operations(shell);
        QueuedItem item = operations
                .neededLevel()
                .of(
                        new QueueCommand.Query.Status(queue, id),
                        () -> operations.readWaiting(client -> wait.duration()
                                .map(time -> client.status(queue, id, time))
                                .orElseGet(() -> client.status(queue, id))));
        print(item, shell.output());
        return wait.exitCode(
                item.state() == ItemState.DONE || item.state() == ItemState.DEAD,
                "item " + id,
                item.state().word());
    }

    private static void print(QueuedItem item, Output output) {
        switch (output.format()) {
            case TABLE -> output.tell(String.join("\n", ItemSheet.of(item, Instant.now(), ZoneId.systemDefault())));
            case JSON, CSV -> output.print(ItemColumns.of(output.format()).one(item));
            case PLAIN ->
                output.print(Result.one(
                        Field.everywhere("id", item.id()),
                        Field.everywhere("state", item.state().word()),
                        Field.everywhere("result", item.result())));
        }
    }
}
