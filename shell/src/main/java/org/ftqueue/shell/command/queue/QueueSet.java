package org.ftqueue.shell.command.queue;

import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.client.Replies;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "set",
        description = {
            "Set how often items of a queue are tried, and where they go then.",
            "After its last delivery an item moves to the dead-letter queue, which is made when it is needed.",
            "Needs a cluster at level 2 ('ftq cluster upgrade')."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue set jobs --max-deliveries 5",
            "  ftq queue set jobs --dead-letters failed",
            "  ftq queue set jobs --max-deliveries 0      try for ever"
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

    @Override
    protected ExitCode run(Invocation shell) {
        if (maxDeliveries == null && deadLetters == null) {
            throw Failure.usage("set what? --max-deliveries N or --dead-letters LABEL; 'ftq queue show' tells both");
        }
        var queue = argument.queue();
        Operations operations = new Operations(shell);
        QueueDetails now = Replies.details(
                operations.readNow(new QueueCommand.Query.Details(queue)).applied());
        QueueOptions old = now.options();
        QueueOptions options = Invocation.checked(() -> new QueueOptions(
                maxDeliveries == null ? old.maxDeliveries() : maxDeliveries,
                deadLetters == null ? old.deadLetters() : Optional.of(deadLetters)));
        var done = operations.change(new QueueCommand.SetOptions(queue, options));
        return operations.print(
                done,
                Field.notPlain("maxDeliveries", options.maxDeliveries()),
                Field.notPlain(
                        "deadLetters", options.deadLettersOf(now.summary().label())));
    }
}
