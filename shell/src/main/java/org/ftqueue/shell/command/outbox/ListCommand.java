package org.ftqueue.shell.command.outbox;

import java.util.HexFormat;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.queue.OutboxReport.Entry;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = {
            "List the databases whose outboxes this cluster relays.",
            "A running relay rewrites its checkpoint at least every 90s. After 3m, the state is noRelay."
        },
        footer = {"", "Examples:", "  ftq outbox list", "  ftq outbox list -o json"})
final class ListCommand extends ReadingCommand {
    private static final Table<Entry> DATABASES = new Table<Entry>()
            .column(Column.everywhere("checkpoint"), Entry::label)
            .column(Column.everywhere("database"), Entry::database)
            .column(Column.everywhere("ageMillis").titled("last relayed"), entry -> new Cell.Millis(entry.ageMillis()))
            .column(Column.everywhere("state"), ListCommand::state);

    private static String state(Entry entry) {
        if (entry.state() == OutboxReport.State.PAUSED) {
            return "paused";
        } else if (entry.inMemory()) {
            return "inMemory";
        }
        return entry.lacksRelay() || entry.state() == OutboxReport.State.EMPTY ? "noRelay" : "relayed";
    }

    @Override
    protected ExitCode run(Invocation shell) {
        OutboxReport report = Checkpoints.all(new Operations(shell));
        if (shell.output().forPeople()) {
            shell.output()
                    .remark("as an owner of databases, this cluster has the id "
                            + HexFormat.of().toHexDigits(report.owner().id()));
        }
        return shell.print(DATABASES.of("databases", report.checkpoints()));
    }
}
