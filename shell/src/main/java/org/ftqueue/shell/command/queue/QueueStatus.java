package org.ftqueue.shell.command.queue;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.StaleReads;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.StatusLine;
import org.ftqueue.view.QueueView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "status",
        customSynopsis = {"ftq queue status [OPTIONS] LABEL ID", "       ftq queue status [OPTIONS] --id N ID"},
        description = {
            "Show the state of one job, with its progress and checkpoints, or its result if it is done.",
            "For a job that has not ended, 'queue' ('diagnosis' in JSON) says what holds its queue back,",
            "and 'waits' how its group does.",
            "Done and cancelled jobs need 'ftq queue set --keep-done'; one with a result is kept for a day.",
            "--wait shows a progress bar on a terminal. It returns with exit code 0 when the job is done, dead",
            "or cancelled; if the wait ends first, it shows the job, with exit code 3.",
            "Exit code 1 if the id was never given (NO_SUCH_ITEM), or the job is no longer kept (ITEM_GONE).",
            "Plain output has three columns, separated by tabs: id, state, result."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue status reports 3-1042",
            "  ftq queue status reports 3-1042 --wait 30s -o json | jq -r .result"
        })
final class QueueStatus extends ReadingCommand implements DashedWords, Trait.TakesJobs {
    @Mixin
    private ItemArguments arguments = new ItemArguments();

    @Mixin
    private EndWaitOption wait = new EndWaitOption();

    @Override
    public List<ItemState> jobStates() {
        return List.of(ItemState.READY, ItemState.LEASED, ItemState.DELAYED, ItemState.DEAD, ItemState.DONE);
    }

    @Override
    protected ExitCode run(Invocation shell) {
        arguments.findMessageIds(shell);
        QueueRef queue = arguments.queue();
        List<ItemId> ids = arguments.ids();
        if (ids.size() != 1) {
            throw Failure.usage("give one id: 'ftq queue status LABEL ID'; 'ftq queue items' prints ids");
        }
        ItemId id = ids.get(0);
        Operations operations = new Operations(shell);
        QueuedItem item = read(queue, id, operations, shell);
        print(item, operations, shell.output());
        return wait.exitCode(
                item.state() == ItemState.DONE || item.state() == ItemState.DEAD, "item " + id, item.stateWord());
    }

    private QueuedItem read(QueueRef queue, ItemId id, Operations operations, Invocation shell) {
        Function<FtqClient, CompletableFuture<QueuedItem>> status = client ->
                wait.duration().map(time -> client.status(queue, id, time)).orElseGet(() -> client.status(queue, id));
        Optional<StatusLine> watched = wait.duration().flatMap(time -> shell.statusLine());
        if (watched.isEmpty()) {
            return operations.readWaiting(status);
        }
        try (StatusLine line = watched.get()) {
            StaleReads reads = new StaleReads(shell.client(), new QueueCommand.Query.Status(queue, id));
            return operations.readWaiting(
                    status,
                    () -> reads.poll()
                            .map(JobOps.STATUS::decodeReply)
                            .map(QueueStatus::summary)
                            .ifPresent(line::show));
        }
    }

    private static String summary(QueuedItem item) {
        return item.stateWord()
                + item.progress()
                        .map(progress -> " " + ProgressWords.line(progress))
                        .orElse("");
    }

    private static void print(QueuedItem item, Operations operations, Output output) {
        switch (output.format()) {
            case TABLE -> {
                Optional<String> waits = GroupWait.of(item, operations).map(output.suggestions()::completed);
                Optional<String> why = DiagnosisOutput.of(item, operations)
                        .filter(found -> DiagnosisOutput.explains(found, item, waits.isPresent()))
                        .map(found -> DiagnosisOutput.line(found, output));
                output.tell(String.join("\n", ItemSheet.of(item, waits, why, Instant.now(), ZoneId.systemDefault())));
            }
            case JSON ->
                output.print(ItemColumns.of(output.format())
                        .column(
                                Column.onlyJson("diagnosis"),
                                same -> DiagnosisOutput.of(same, operations).map(QueueView::diagnosis))
                        .column(Column.onlyJson("waits"), same -> GroupWait.of(same, operations))
                        .one(item));
            case CSV -> output.print(ItemColumns.of(output.format()).one(item));
            case PLAIN ->
                output.print(Result.one(
                        Field.everywhere("id", item.id()),
                        Field.everywhere("state", item.stateWord()),
                        Field.everywhere("result", item.result())));
        }
    }
}
