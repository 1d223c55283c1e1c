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
import org.ftqueue.text.ShellWord;
import org.ftqueue.wire.queue.SettingEffects;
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
            "  ftq queue set events --skip-dead on      a dead letter does not hold its group",
            "  ftq queue set celery --visibility-timeout 30m",
            "  ftq queue set reports --keep-done 24h      for 'ftq queue status'",
            "  ftq queue set mail --rate none --max-leased none      remove both limits"
        })
final class QueueSet extends ShellCommand implements DashedWords {
    @Mixin
    private QueueArgument argument;

    @Option(names = "--visibility-timeout", paramLabel = "DURATION", description = VisibilityTimeout.HELP)
    private @Nullable Duration visibilityTimeout;

    private final RowOptions given = new RowOptions(SettingTable.rows());

    @Override
    public void addOptions(CommandSpec command) {
        given.addTo(command);
    }

    @Override
    protected ExitCode run(Invocation shell) {
        if (!given.hasAny() && visibilityTimeout == null) {
            throw Failure.usage("set what? " + given.names() + " or --visibility-timeout");
        }
        Optional<VisibilityTimeout> wanted =
                Optional.ofNullable(visibilityTimeout).map(VisibilityTimeout::of);
        var queue = argument.queue();
        QueueCommand.Configure changes = Invocation.checked(() -> SettingTable.change(queue, Optional.empty(), given));
        Operations operations = new Operations(shell);
        QueueDescriptions.Described described = QueueDescriptions.describe(queue, operations::readNow);
        QueueDetails now = described.details();
        Label label = now.summary().label();
        VisibilityTimeout before = VisibilityTimeout.read(described, operations::readNow);
        VisibilityTimeout visibility = wanted.orElse(before);
        QueueOptions options = changes.optionsAfter(now.options());

        Operations.Done done;
        if (given.hasAny()) {
            done = visibility.equals(before) ? operations.change(changes) : visibility.setBefore(changes, label, shell);
        } else {
            done = operations.change(visibility.commandFor(label));
        }
        given.warnOfZero("--", "ftq queue pause", shell.output());
        given.warnOfZero("--group-", "ftq group pause", shell.output());
        if (changes.singleOptions()
                .deadLetters()
                .filter("none"::equalsIgnoreCase)
                .isPresent()) {
            shell.output()
                    .remark("ftq: warning: dead letters now go to a queue named '"
                            + options.deadLetters().orElseThrow() + "'; to retry forever instead: ftq "
                            + ShellWord.line(List.of(
                                    "queue",
                                    "set",
                                    label.toString(),
                                    "--max-deliveries",
                                    "none",
                                    "--dead-letters",
                                    now.options()
                                            .deadLettersOf(label)
                                            .orElse(label)
                                            .toString())));
        }
        SettingEffects effects = new SettingEffects(now, changes);
        effects.warnings().forEach(warning -> shell.output().remark("ftq: warning: " + warning));
        if (effects.endsStrictOrder() && effects.items() > 0) {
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
        fields.addAll(SettingsColumns.appendedFields(changes.appliedTo(now.settings())));
        return operations.print(done, Result.one(fields));
    }
}
