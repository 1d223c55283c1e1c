package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.wire.queue.SettingTable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

@Command(
        name = "set",
        description = {
            "Set a queue's delivery limit, dead-letter queue, size and rate limits, and retention of done items.",
            "After its last delivery, an item moves to the dead-letter queue, which is created on demand.",
            "--keep-done and --fair need a Raft cluster."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue set jobs --max-deliveries 5",
            "  ftq queue set jobs --dead-letters failed",
            "  ftq queue set jobs --max-deliveries none      retry forever",
            "  ftq queue set jobs --max-items 100000 --drop-expired",
            "  ftq queue set mail --rate 100/s --max-leased 20",
            "  ftq queue set imports --fair on --group-max-leased 5      see 'ftq help group'",
            "  ftq queue set celery --visibility-timeout 30m",
            "  ftq queue set reports --keep-done 24h      for 'ftq queue status'",
            "  ftq queue set mail --rate none --max-leased none      remove both limits"
        })
final class QueueSet extends ShellCommand implements DashedWords {
    @Mixin
    private QueueArgument argument;

    @Option(
            names = "--max-deliveries",
            paramLabel = "N",
            converter = NumberOrNone.OfQueue.class,
            description =
                    "Maximum number of deliveries per item; 0 or none for no limit (default for a new queue: 20).")
    private @Nullable Long maxDeliveries;

    @Option(
            names = "--dead-letters",
            paramLabel = "LABEL",
            description = "Label of the dead-letter queue (default for a new queue: LABEL.dead).")
    private Label deadLetters;

    @Option(
            names = "--visibility-timeout",
            paramLabel = "DURATION",
            description =
                    "Lease for SQS programs that name none in a receive, up to 12h (default for a new queue: 30s).")
    private @Nullable Duration visibilityTimeout;

    private final RowOptions given = new RowOptions(SettingTable.rows());

    @Override
    public void addOptions(CommandSpec command) {
        given.addTo(command);
    }

    @Override
    protected ExitCode run(Invocation shell) {
        boolean setsOptions = maxDeliveries != null || deadLetters != null;
        boolean setsSettings = given.hasAny();
        if (!setsOptions && !setsSettings && visibilityTimeout == null) {
            throw Failure.usage(
                    "set what? --max-deliveries, --dead-letters, " + given.names() + " or --visibility-timeout");
        }
        if (maxDeliveries != null) {
            RowOptions.limit("--max-deliveries", maxDeliveries, Integer.MAX_VALUE);
        }
        Optional<VisibilityTimeout> wanted =
                Optional.ofNullable(visibilityTimeout).map(VisibilityTimeout::of);
        var queue = argument.queue();
        QueueCommand.Configure onlySettings =
                Invocation.checked(() -> SettingTable.change(queue, Optional.empty(), given));
        Operations operations = new Operations(shell);
        QueueDescriptions.Described described = QueueDescriptions.describe(queue, operations::readNow);
        QueueDetails now = described.details();
        Label label = now.summary().label();
        VisibilityTimeout before = VisibilityTimeout.read(described, operations::readNow);
        VisibilityTimeout visibility = wanted.orElse(before);
        QueueOptions old = now.options();
        QueueOptions options = Invocation.checked(() -> new QueueOptions(
                maxDeliveries == null ? old.maxDeliveries() : maxDeliveries.intValue(),
                deadLetters == null ? old.deadLetters() : Optional.of(deadLetters)));
        QueueCommand.Configure changes =
                setsOptions ? SettingTable.change(queue, Optional.of(options), given) : onlySettings;
        QueueCommand command = setsSettings
                ? changes
                : setsOptions ? new QueueCommand.SetOptions(queue, options) : visibility.commandFor(label);
        var done = (setsSettings || setsOptions) && !visibility.equals(before)
                ? visibility.setBefore(command, label, shell)
                : operations.change(command);
        given.warnOfZero("--", "ftq queue pause", shell.output());
        given.warnOfZero("--group-", "ftq group pause", shell.output());
        long items = now.summary().size() + now.leased() + now.delayed();
        if (items > 0
                && !now.settings().fairness().fair()
                && changes.fairness().fair().orElse(false)) {
            shell.output()
                    .remark(
                            "strict order has ended in queue '" + label
                                    + "': items of one group can now run at the same time. Its items keep their groups and ids, and join the turns in the background, oldest first. Until all have, a new item can start before older ones of its group, unless the queue is paused");
        }
        List<Field> fields = new ArrayList<>(List.of(
                Field.notPlain("maxDeliveries", Cell.Limit.onDeliveries(options.maxDeliveries())),
                Field.notPlain("deadLetters", options.deadLettersOf(label)),
                done.position(),
                done.requestId()));
        fields.addAll(SettingsColumns.fields(changes.appliedTo(now.settings()), visibility));
        fields.addAll(SettingsColumns.lastFields(changes.appliedTo(now.settings())));
        return operations.print(done, Result.one(fields));
    }
}
