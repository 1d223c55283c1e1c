package org.ftqueue.shell.command.batch;

import java.util.Optional;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.RowPages;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = {
            "List batches with their progress, in the order of their names.",
            "A finished batch is listed for a day.",
            "Plain output has five columns, separated by tabs: name, state, pending, done, failed."
        },
        footer = {"", "Examples:", "  ftq batch list", "  ftq batch list -o json"})
final class BatchList extends ReadingCommand {
    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        Output output = shell.output();
        Table<BatchInfo> columns = BatchColumns.of(output.format());
        RowPages rows = new RowPages(output);
        Optional<Query.ListBatches> next = Optional.of(new Query.ListBatches(Optional.empty()));
        while (next.isPresent()) {
            Query.ListBatches query = next.get();
            Operations.Done done = operations.read(query, false);
            BatchInfo.Page page = JobOps.LIST_BATCHES.decodeReply(done.applied().reply());
            next = page.next();
            Result result = columns.of("batches", page.batches(), done.position());
            if (next.isPresent()) {
                rows.print(result);
            } else {
                rows.end(result);
            }
            if (output.forPeople()) {
                page.batches().forEach(batch -> BatchColumns.blockage(batch).ifPresent(output::remark));
            }
        }
        return ExitCode.APPLIED;
    }
}
