package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueCommand;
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
        name = "resume",
        description = {"Resume the deliveries of a paused queue, or of all."},
        footer = {"", "Examples:", "  ftq queue resume jobs", "  ftq queue resume --all --except invoices"})
final class QueueResume extends ShellCommand implements DashedWords {
    @Mixin
    private QueueArgument argument = new QueueArgument();

    @Option(names = "--all", description = "Resume every paused queue that you can list. Plain output is their number.")
    private boolean all;

    @Option(
            names = "--except",
            paramLabel = "LABEL",
            description = "With --all: leave this queue paused. Can be repeated.")
    private List<String> except = new ArrayList<>();

    @Override
    protected ExitCode run(Invocation shell) {
        if (all && (argument.isGiven() || shell.options().requestId().isPresent())) {
            throw Failure.usage("--all takes neither a queue nor --request-id");
        } else if (all) {
            return new ResumeAll(shell).run(except);
        } else if (!except.isEmpty()) {
            throw Failure.usage("--except needs --all");
        }
        var resume = new QueueCommand.Resume(argument.queue());
        Operations operations = new Operations(shell);
        var done = operations.change(resume);
        boolean changed = done.number() > 0;
        if (shell.output().forPeople()) {
            shell.output().remark("queue " + argument.display() + (changed ? " delivers again" : " was not paused"));
        }
        return operations.print(done, Field.onlyData("paused", false), Field.onlyData("changed", changed));
    }
}
