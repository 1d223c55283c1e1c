package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.wire.queue.SettingEffects;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.records.VisibilityTimeout;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

@Command(
        name = "set",
        description = {
            "Set a queue's attempts, dead-letter queue, size and rate limits, and retention of done jobs.",
            "After its last attempt, a job moves to the dead-letter queue, which is created on demand.",
            "--keep-done and --fair need a Raft cluster."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue set jobs --max-attempts 5",
            "  ftq queue set jobs --dead-letters failed",
            "  ftq queue set jobs --max-attempts none      retry forever",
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
    public Optional<String> likelyMistake(List<String> examined) {
        return given.zeroLimit("ftq queue pause");
    }

    @Override
    protected ExitCode run(Invocation shell) {
        if (!given.hasAny() && visibilityTimeout == null) {
            throw Failure.usage("set what? " + given.names() + " or --visibility-timeout");
        }
        Optional<VisibilityTimeout> wanted =
                Optional.ofNullable(visibilityTimeout).map(VisibilityOption::of);
        var queue = argument.queue();
        QueueCommand.Configure changes = Invocation.checked(() -> SettingTable.change(queue, Optional.empty(), given));
        Operations operations = new Operations(shell);
        changes.singleOptions()
                .deadLetters()
                .filter("none"::equalsIgnoreCase)
                .ifPresent(name -> requireExisting(name, operations));
        QueueDescriptions.Described described = QueueDescriptions.describe(queue, operations::readNow);
        QueueDetails now = described.details();
        Label label = now.summary().label();
        VisibilityTimeout before = VisibilityOption.read(described, operations::readNow);
        VisibilityTimeout visibility = wanted.orElse(before);
        QueueOptions options = changes.optionsAfter(now.options());

        Operations.Done done;
        if (given.hasAny()) {
            done = visibility.equals(before)
                    ? operations.change(changes)
                    : VisibilityOption.setBefore(visibility, changes, label, shell);
        } else {
            done = operations.change(visibility.commandFor(label));
        }
        SettingEffects effects = new SettingEffects(now, changes);
        effects.warnings().forEach(shell.output()::remark);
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
        fields.addAll(QueueColumns.ofSettings(changes.appliedTo(now.settings()), visibility));
        return operations.print(done, Result.one(fields));
    }

    /** In all other settings, 'none' turns something off. */
    private static void requireExisting(String deadLetters, Operations operations) {
        try {
            var unused = QueueDescriptions.describe(QueueRef.of(Label.of(deadLetters)), operations::readNow);
        } catch (Failure failure) {
            if (!failure.isRejected(Reason.NO_SUCH_QUEUE) && !failure.isRejected(Reason.ACCESS_DENIED)) {
                throw failure;
            }
            throw Failure.usage("--dead-letters " + deadLetters + " would name a queue '" + deadLetters
                    + "'; to retry forever, write --max-attempts none; for such a queue, first run 'ftq queue create "
                    + ShellWord.of(deadLetters) + "'");
        }
    }
}
