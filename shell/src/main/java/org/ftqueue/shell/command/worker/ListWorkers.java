package org.ftqueue.shell.command.worker;

import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.shell.command.worker.ClusterWorkers.Row;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Table;
import org.ftqueue.view.WorkerView;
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
        ExitCode code = shell.print(table().of(
                        "workers",
                        workers.rows(),
                        Field.onlyData("complete", workers.gaps().isEmpty())));
        workers.gaps().forEach(gap -> shell.output().remark("ftq: " + gap));
        return code;
    }

    private static Table<Row> table() {
        Table<Row> table = new Table<>();
        WorkerView.create()
                .fields()
                .forEach((name, value) -> table.column(Column.onlyData(name), value.compose(Row::worker)));
        return table.column(Column.everywhere("node").rank(1), Row::node)
                .show(
                        Column.everywhere("name"),
                        Column.everywhere("state"),
                        Column.everywhere("running"),
                        Column.everywhere("heardMillis").titled("heard"),
                        Column.everywhere("queues"),
                        Column.everywhere("identity").rank(1),
                        Column.everywhere("address"));
    }
}
