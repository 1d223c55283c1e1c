package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.List;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.env.ProcessName;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Result;
import org.ftqueue.view.JobView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "take",
        description = {
            "Lease jobs for processing, with at-least-once delivery.",
            "A leased job stays in the queue, but no other worker gets it until the lease expires.",
            "'ftq queue ack' removes a finished job; a job that is not acknowledged is redelivered.",
            "Exit code 3 if no job is available.",
            "A take gets at most one job of each group, unless the queue is fair.",
            "Plain output has three columns, separated by tabs: lease, delivery, item.",
            "'delivery' counts every lease of the job, also those that ended with 'release --uncounted'.",
            "--max-attempts, 'ftq queue items' and FTQ_DELIVERY of 'ftq work' leave those out."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue take jobs",
            "  ftq queue take jobs --count 10 --lease 5m",
            "  ftq queue take urgent jobs --wait      the first job of either, urgent ones first"
        })
final class QueueTake extends ShellCommand implements DashedWords {
    @Mixin
    private QueueNames names;

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "1",
            description = "Maximum number of jobs (default: 1).")
    private int count;

    @Option(
            names = "--lease",
            paramLabel = "DURATION",
            defaultValue = "30s",
            description = "Lease duration (visibility timeout), up to 7 days, such as 90s or 10m (default: 30s).")
    private Duration lease;

    @Option(
            names = "--name",
            paramLabel = "WORKER",
            description = "Worker name that 'ftq queue items' shows as the holder (default: USER@HOST). A retry with "
                    + "--request-id must use the same name.")
    private String worker;

    @Mixin
    private WaitOption wait;

    @Override
    protected ExitCode run(Invocation shell) {
        if (lease.isZero()) {
            throw Failure.usage("--lease " + lease.toMillis() + " leaves no time for the work; 1ms is the shortest");
        }
        var queues = names.queues();
        var take = Invocation.checked(() -> new QueueCommand.Take(queues, count, lease.toMillis()));
        Operations operations = new Operations(shell);
        // No process id: this process ends at once, and the one that asks again must send the same bytes.
        var named = new QueueCommand.TakeItems(
                take, worker != null ? worker : System.getProperty("user.name") + "@" + ProcessName.host());
        var done = ItemCounts.explaining(
                queues,
                operations,
                () -> wait.take(named, operations, shell.options().requestId().isPresent()));
        List<TakenItem> records =
                DeliveryOps.TAKE_ITEMS.decodeReply(done.applied().reply());
        boolean grouped = records.stream().anyMatch(each -> each.item().group().isPresent());
        boolean resumed =
                records.stream().anyMatch(each -> !each.item().checkpoints().isEmpty());
        List<List<Cell>> rows = records.stream().map(QueueTake::row).toList();
        List<Column> columns = List.of(
                Column.everywhere("lease"),
                Column.everywhere("delivery"),
                Column.everywhere("item"),
                Column.notPlain("id").rank(1),
                Column.onlyData("attributes"),
                grouped ? Column.notPlain("group") : Column.onlyData("group"),
                records.stream().anyMatch(each -> each.item().batch().isPresent())
                        ? Column.notPlain("batch")
                        : Column.onlyData("batch"),
                Column.onlyJson("idempotencyKey"),
                shell.output().forPeople() && resumed ? Column.notPlain("checkpoints") : Column.onlyJson("checkpoints"),
                Column.onlyJson("progress"));
        return operations.print(done, Result.rows("items", columns, rows, done.position(), done.requestId()));
    }

    private static List<Cell> row(TakenItem taken) {
        QueuedItem item = taken.item();
        return Cell.row(
                taken.lease(),
                taken.lease().delivery(),
                item.body(),
                item.id(),
                item.attributes().values(),
                item.group(),
                item.batch(),
                item.idempotencyKey(),
                JobView.checkpoints(item),
                JobView.progress(item));
    }
}
