package org.ftqueue.shell.command.group;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.shell.command.queue.RowOptions;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

@Command(
        name = "set",
        description = {
            "Override the limits or the priority of one group of a fair queue.",
            "The change applies at once, also to the group's backlog. Its other overrides stay.",
            "The group need not have jobs. Up to 10,000 groups of a queue can have overrides."
        },
        footer = {
            "",
            "Examples:",
            "  ftq group set imports acme --max-leased 20 --rate 50/s",
            "  ftq group set imports acme --rate none      exempt it from the queue's --group-rate",
            "  ftq group set imports trial --priority 5"
        })
final class GroupSet extends ShellCommand implements DashedWords {
    @Mixin
    private GroupArgument argument = new GroupArgument();

    @Option(
            names = "--priority",
            paramLabel = "1..5",
            description = "1 is first. A group waits while one with a lower number can deliver (default: 3).")
    private @Nullable Integer priority;

    private final RowOptions given = new RowOptions(List.of(GroupCodec.MAX_LEASED, GroupCodec.RATE));

    @Override
    public void addOptions(CommandSpec command) {
        given.addTo(command);
    }

    @Override
    public Optional<String> likelyMistake(List<String> examined) {
        return argument.isDash() && examined.contains("-")
                ? Optional.of("that would be a group named '-'; for the items without a group, use 'ftq queue set' with"
                        + " --group-max-leased or --group-rate; for a group of that name, put -- before the label")
                : given.zeroLimit("ftq group pause");
    }

    @Override
    protected ExitCode run(Invocation shell) {
        GroupOverrides overrides = Invocation.checked(() -> new GroupOverrides(
                given.smallNumber(GroupCodec.MAX_LEASED),
                given.value(GroupCodec.RATE, Rate.class),
                priority == null ? OptionalInt.empty() : OptionalInt.of(priority)));
        if (overrides.equals(GroupOverrides.NONE)) {
            throw Failure.usage("nothing to set; give --max-leased, --rate or --priority");
        }
        QueueCommand command = new QueueCommand.SetGroup(argument.queue(), argument.group(), overrides);
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(command);
        if (shell.output().forPeople()) {
            shell.output().remark(argument.display() + " now has " + GroupCodec.text(overrides));
        }
        return operations.print(done, Field.onlyData("group", argument.group()));
    }
}
