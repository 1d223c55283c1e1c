package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.QueuePages;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = {
            "List queues in order of their ids.",
            "Ready items ('size' in JSON and CSV) can be taken now. Workers hold leased items, delayed items",
            "become ready later, dead items are in the dead-letter queue.",
            "'Waiting' counts the consumers that wait at the answering node, usually the leader.",
            "Rates are averages over the last 10 to 20 seconds.",
            "JSON and CSV have the outcomes of 'ftq queue show'; a table has failures and drops, if any.",
            "Plain output has three columns, separated by tabs: id, label, ready."
        },
        footer = {"", "Examples:", "  ftq queue list", "  ftq queue list 'job*'", "  ftq queue list -o json"})
final class QueueList extends ReadingCommand {
    private static final List<Column> COLUMNS = List.of(
            Column.everywhere("id"),
            Column.everywhere("label"),
            Column.everywhere("size").titled("ready"),
            Column.notPlain("bytes").rank(1),
            Column.onlyData("pushed"),
            Column.onlyData("popped"));

    private static final List<Column> DETAILS = joined(
            List.of(
                    Column.notPlain("leased").rank(1),
                    Column.notPlain("delayed").rank(1),
                    Column.notPlain("dead"),
                    Column.notPlain("oldestReadyMillis").titled("oldest").rank(1)),
            TrafficColumns.COLUMNS);

    @Parameters(
            arity = "0..1",
            paramLabel = "GLOB",
            defaultValue = "*",
            description = "Pattern for labels: * matches any text, ? one character, and a backslash escapes the next "
                    + "character (default: *).")
    private String glob;

    @Mixin
    private QueueCommands.ReadOptions read;

    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        List<QueueDetails> queues = new ArrayList<>();
        QueuePages pages = new QueuePages(glob);
        Operations.Done done;
        do {
            done = operations.read(new Query.DescribeAll(Invocation.checked(pages::query)), read.stale());
            queues.addAll(pages.advance(ManagementOps.DESCRIBE_ALL.decodeReply(done.applied().reply())));
        } while (pages.hasMore());
        List<List<Cell>> rows = queues.stream().map(QueueList::detailedCells).toList();
        // Pages are each linearizable, not all of them together: the position is that of the last one.
        return shell.print(Result.rows("queues", detailedColumns(queues), rows, done.position()));
    }

    private static List<Column> detailedColumns(List<QueueDetails> queues) {
        List<Column> columns = joined(COLUMNS, DETAILS);
        columns.addAll(SettingsColumns.columns(
                queues.stream().map(QueueDetails::settings).toList()));
        // A narrow terminal shows failures rather than this setting.
        columns.replaceAll(column -> column.path().equals("keepDoneMillis") ? column.rank(4) : column);
        columns.addAll(OutcomeColumns.columns(
                queues.stream().map(QueueDetails::outcomes).toList()));
        columns.addAll(SettingsColumns.lastColumns(
                queues.stream().map(QueueDetails::settings).toList()));
        columns.add(Column.onlyData("cancelled"));
        columns.add(Column.onlyData(SettingTable.MAX_DELIVERIES.name()));
        columns.add(Column.onlyData(SettingTable.DEAD_LETTERS.name()));
        columns.addAll(SettingsColumns.appendedColumns(
                queues.stream().map(QueueDetails::settings).toList()));
        columns.add(SettingsColumns.column("heldGroups", queues.stream().anyMatch(queue -> queue.heldGroups() > 0))
                .titled("held groups"));
        return columns;
    }

    private static List<Cell> detailedCells(QueueDetails queue) {
        List<Cell> cells = new ArrayList<>(cells(queue.summary()));
        cells.addAll(
                Cell.row(queue.leased(), queue.delayed(), queue.dead(), new Cell.Millis(queue.oldestReadyMillis())));
        cells.addAll(TrafficColumns.cells(queue.traffic()));
        cells.addAll(SettingsColumns.cells(queue.settings()));
        cells.addAll(OutcomeColumns.cells(queue.outcomes()));
        cells.addAll(SettingsColumns.lastCells(queue.settings()));
        cells.add(Cell.of(queue.outcomes().cancelled()));
        cells.add(Cell.Limit.onDeliveries(queue.options().maxDeliveries()));
        cells.add(Cell.of(queue.options().deadLettersOf(queue.summary().label())));
        cells.addAll(SettingsColumns.appendedCells(queue.settings()));
        cells.add(Cell.of(queue.heldGroups()));
        return cells;
    }

    private static List<Cell> cells(QueueSummary queue) {
        return Cell.row(queue.id(), queue.label(), queue.size(), queue.bytes(), queue.pushed(), queue.popped());
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
