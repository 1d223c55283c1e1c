package org.ftqueue.shell.command.worker;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.shell.command.worker.ClusterWorkers.Row;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = {
            "List the workers that are connected now, with their queues and running jobs.",
            "A worker is idle, busy, or silent if it was waiting and has not been heard for 5 seconds.",
            "Only queues that you may read are shown. Plain output has eight columns, separated by tabs:",
            "name, state, running, milliseconds since it was heard, queues, identity, address, node."
        },
        footer = {"", "Examples:", "  ftq worker list", "  ftq worker list jobs", "  ftq worker list -o json"})
final class ListWorkers extends ReadingCommand implements DashedWords {
    private static final Table<Row> TABLE = new Table<Row>()
            .column(Column.everywhere("name"), row -> unlessEmpty(row.worker().name()))
            .column(Column.everywhere("state"), row -> row.worker().state().word())
            .column(Column.everywhere("running"), row -> row.worker().running())
            .column(
                    Column.everywhere("heardMillis").titled("heard"),
                    row -> new Cell.Millis(row.worker().heardMillis()))
            .column(Column.everywhere("queues"), row -> new Cell.Names(labels(row)))
            .column(
                    Column.everywhere("identity").rank(1),
                    row -> unlessEmpty(row.worker().identity()))
            .column(Column.everywhere("address"), row -> row.worker().address())
            .column(Column.everywhere("node").rank(1), Row::node);

    @Parameters(
            arity = "0..1",
            paramLabel = "LABEL",
            description = "Only the workers of this queue, and their jobs in it (default: all queues).")
    private @Nullable String label;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        Optional<Label> queue =
                Invocation.checked(() -> Optional.ofNullable(label).map(Label::of));
        ClusterWorkers workers = ClusterWorkers.ask(shell, queue);
        ExitCode code = shell.print(TABLE.of(
                "workers",
                workers.rows(),
                Field.onlyData("complete", workers.gaps().isEmpty())));
        workers.gaps().forEach(gap -> shell.output().remark("ftq: " + gap));
        return code;
    }

    private static Optional<String> unlessEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static List<String> labels(Row row) {
        return row.worker().queues().stream()
                .map(queue -> queue.label().toString())
                .toList();
    }
}
