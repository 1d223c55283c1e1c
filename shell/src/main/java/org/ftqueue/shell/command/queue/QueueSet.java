package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.Rate;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "set",
        description = {
            "Set a queue's delivery limit, dead-letter queue, size limits and rate limits.",
            "After its last delivery, an item moves to the dead-letter queue, which is created on demand.",
            "Needs a cluster at level 3 ('ftq cluster upgrade'); level 2 for --max-deliveries and --dead-letters."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue set jobs --max-deliveries 5",
            "  ftq queue set jobs --dead-letters failed",
            "  ftq queue set jobs --max-deliveries none      retry forever",
            "  ftq queue set jobs --max-items 100000 --drop-expired",
            "  ftq queue set mail --rate 100/s --max-leased 20",
            "  ftq queue set celery --visibility-timeout 30m",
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
            names = "--drop-expired",
            description = "Drop items whose time to live ('push --ttl') expires, instead of dead-lettering them.")
    private boolean dropExpired;

    @Option(
            names = "--keep-expired",
            description = "Dead-letter items whose time to live expires (default for a new queue).")
    private boolean keepExpired;

    @Option(
            names = "--max-items",
            paramLabel = "N",
            converter = NumberOrNone.OfQueue.class,
            description = "Reject pushes beyond this number of items. With 0 or none, only the cluster's limit applies "
                    + "('ftq queue limits').")
    private @Nullable Long maxItems;

    @Option(
            names = "--max-bytes",
            paramLabel = "SIZE",
            converter = NumberOrNone.BytesOfQueue.class,
            description = "Reject pushes beyond this many bytes of bodies and attributes. With 0 or none, only the "
                    + "cluster's limit applies.")
    private @Nullable Long maxBytes;

    @Option(
            names = "--rate",
            paramLabel = "RATE",
            description = "Rate limit for deliveries across all workers, such as 100/s, 5/m, 1000/h or 1/10s; none for "
                    + "no limit.")
    private @Nullable String rate;

    @Option(
            names = "--max-leased",
            paramLabel = "N",
            converter = NumberOrNone.OfQueue.class,
            description =
                    "Concurrency limit: maximum number of leased items across all workers; 0 or none for no limit.")
    private @Nullable Long maxLeased;

    @Option(
            names = "--visibility-timeout",
            paramLabel = "DURATION",
            description =
                    "Lease for SQS programs that name none in a receive, up to 12h (default for a new queue: 30s).")
    private @Nullable Duration visibilityTimeout;

    @Override
    protected ExitCode run(Invocation shell) {
        boolean setsOptions = maxDeliveries != null || deadLetters != null;
        boolean setsSettings =
                dropExpired || keepExpired || maxItems != null || maxBytes != null || rate != null || maxLeased != null;
        if (!setsOptions && !setsSettings && visibilityTimeout == null) {
            throw Failure.usage(
                    "set what? --max-deliveries N, --dead-letters LABEL, --max-items N, --max-bytes N,"
                            + " --rate 100/s, --max-leased N, --visibility-timeout 5m or --drop-expired; 'ftq queue show' shows the settings");
        }
        if (dropExpired && keepExpired) {
            throw Failure.usage("--drop-expired and --keep-expired are given; use one of them");
        }
        Optional<Rate> newRate =
                Invocation.checked(() -> Optional.ofNullable(rate).map(Rate::parse));
        OptionalInt newMaxDeliveries = smallLimit("--max-deliveries", maxDeliveries, Integer.MAX_VALUE);
        OptionalInt newMaxLeased = smallLimit("--max-leased", maxLeased, QueueCommand.MAX_UNREADY);
        OptionalLong newMaxItems = limit("--max-items", maxItems, Long.MAX_VALUE);
        OptionalLong newMaxBytes = limit("--max-bytes", maxBytes, Long.MAX_VALUE);
        Optional<VisibilityTimeout> wanted =
                Optional.ofNullable(visibilityTimeout).map(VisibilityTimeout::of);
        var queue = argument.queue();
        Operations operations = new Operations(shell);
        LevelThree.Described described = LevelThree.describe(queue, operations::readNow);
        QueueDetails now = described.details();
        Label label = now.summary().label();
        VisibilityTimeout before = VisibilityTimeout.read(described, operations::readNow);
        VisibilityTimeout visibility = wanted.orElse(before);
        QueueOptions old = now.options();
        QueueOptions options = Invocation.checked(() -> new QueueOptions(
                newMaxDeliveries.orElse(old.maxDeliveries()),
                deadLetters == null ? old.deadLetters() : Optional.of(deadLetters)));
        QueueCommand.Configure changes = Invocation.checked(() -> new QueueCommand.Configure(
                queue,
                setsOptions ? Optional.of(options) : Optional.empty(),
                dropExpired || keepExpired ? Optional.of(dropExpired) : Optional.empty(),
                newMaxItems,
                newMaxBytes,
                newRate,
                newMaxLeased));
        QueueCommand command = setsSettings
                ? changes
                : setsOptions ? new QueueCommand.SetOptions(queue, options) : visibility.commandFor(label);
        Supplier<Operations.Done> change = () -> LevelThree.required(() -> operations.change(command));
        var done = (setsSettings || setsOptions) && !visibility.equals(before)
                ? visibility.setBefore(change, label, operations)
                : change.get();
        List<Field> fields = new ArrayList<>(List.of(
                Field.notPlain("maxDeliveries", Cell.Limit.onDeliveries(options.maxDeliveries())),
                Field.notPlain("deadLetters", options.deadLettersOf(label)),
                done.position(),
                done.requestId()));
        fields.addAll(SettingsColumns.fields(changes.appliedTo(now.settings())));
        fields.add(visibility.field());
        return operations.print(done, Result.one(fields));
    }

    private static OptionalInt smallLimit(String option, @Nullable Long value, int most) {
        return limit(option, value, most).stream().mapToInt(Math::toIntExact).findFirst();
    }

    private static OptionalLong limit(String option, @Nullable Long value, long most) {
        if (value == null) {
            return OptionalLong.empty();
        }
        if (value < 0 || value > most) {
            String range = most == Long.MAX_VALUE ? "upwards" : "to " + most;
            throw Failure.usage(option + " is a number from 1 " + range + ", or 0 or none, not " + value);
        }
        return OptionalLong.of(value);
    }
}
