package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "set",
        description = {
            "Set how often items of a queue are tried, where they go then, and how much it may hold.",
            "After its last delivery an item moves to the dead-letter queue, which is made when it is needed.",
            "Needs a cluster at level 2 ('ftq cluster upgrade'); limits and --drop-expired need level 3."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue set jobs --max-deliveries 5",
            "  ftq queue set jobs --dead-letters failed",
            "  ftq queue set jobs --max-deliveries 0      try for ever",
            "  ftq queue set jobs --max-items 100000 --drop-expired"
        })
final class QueueSet extends ShellCommand implements DashedWords {
    @Mixin
    private QueueArgument argument;

    @Option(
            names = "--max-deliveries",
            paramLabel = "N",
            description = "How often an item is given out at most; 0 for no limit. 20 in a new queue.")
    private Integer maxDeliveries;

    @Option(
            names = "--dead-letters",
            paramLabel = "LABEL",
            description = "The dead-letter queue; LABEL.dead if none was set.")
    private Label deadLetters;

    @Option(
            names = "--drop-expired",
            description = "Drop items whose time to live ('push --ttl') ends, instead of making dead letters.")
    private boolean dropExpired;

    @Option(names = "--keep-expired", description = "Make dead letters of them, as a new queue does.")
    private boolean keepExpired;

    @Option(
            names = "--max-items",
            paramLabel = "N",
            description = "Reject pushes beyond so many items; 0 leaves only the cluster's limit ('ftq queue limits').")
    private Long maxItems;

    @Option(names = "--max-bytes", paramLabel = "N", description = "The same for bytes of bodies and attributes.")
    private Long maxBytes;

    @Override
    protected ExitCode run(Invocation shell) {
        boolean setsOptions = maxDeliveries != null || deadLetters != null;
        boolean setsSettings = dropExpired || keepExpired || maxItems != null || maxBytes != null;
        if (!setsOptions && !setsSettings) {
            throw Failure.usage("set what? --max-deliveries N, --dead-letters LABEL, --max-items N, --max-bytes N or"
                    + " --drop-expired; 'ftq queue show' tells them");
        }
        if (dropExpired && keepExpired) {
            throw Failure.usage("--drop-expired and --keep-expired are given; use one of them");
        }
        var queue = argument.queue();
        Operations operations = new Operations(shell);
        QueueDetails now = LevelThree.describe(queue, operations::readNow).details();
        QueueOptions old = now.options();
        QueueOptions options = Invocation.checked(() -> new QueueOptions(
                maxDeliveries == null ? old.maxDeliveries() : maxDeliveries,
                deadLetters == null ? old.deadLetters() : Optional.of(deadLetters)));
        QueueCommand.Configure changes = Invocation.checked(() -> new QueueCommand.Configure(
                queue,
                setsOptions ? Optional.of(options) : Optional.empty(),
                dropExpired || keepExpired ? Optional.of(dropExpired) : Optional.empty(),
                maxItems == null ? OptionalLong.empty() : OptionalLong.of(maxItems),
                maxBytes == null ? OptionalLong.empty() : OptionalLong.of(maxBytes)));
        var done = LevelThree.required(
                () -> operations.change(setsSettings ? changes : new QueueCommand.SetOptions(queue, options)));
        List<Field> fields = new ArrayList<>(List.of(
                Field.notPlain("maxDeliveries", options.maxDeliveries()),
                Field.notPlain(
                        "deadLetters", options.deadLettersOf(now.summary().label())),
                done.position(),
                done.requestId()));
        fields.addAll(SettingsColumns.fields(after(now.settings(), changes)));
        return operations.print(done, Result.one(fields));
    }

    private static QueueSettings after(QueueSettings old, QueueCommand.Configure changes) {
        return changes.appliedTo(old);
    }
}
