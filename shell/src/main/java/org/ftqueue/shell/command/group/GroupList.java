package org.ftqueue.shell.command.group;

import java.util.Optional;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.shell.command.queue.RowOptions;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = {
            "List the groups of a fair queue, the largest first, and the limit that holds each back.",
            "'held by' is paused, maxLeased or rate. Otherwise ready jobs wait only for their turn, for a worker",
            "or for a limit of the whole queue. The jobs without a group are one row without a name.",
            "A paused group, or one with overrides, is listed also while it has no jobs.",
            "Plain output has five columns, separated by tabs: group, ready, leased, priority, heldBy."
        },
        footer = {
            "",
            "Examples:",
            "  ftq group list imports",
            "  ftq group list imports --count 1000 -o csv",
            "  ftq group list imports --group acme"
        })
final class GroupList extends ReadingCommand implements DashedWords {
    @Parameters(index = "0", paramLabel = "LABEL", description = "Label of the fair queue.")
    private String label = "";

    @Option(names = "--count", paramLabel = "N", description = "Maximum number of groups, up to 1,000 (default: 20).")
    private int count = 20;

    @Option(names = "--group", paramLabel = "KEY", description = "List only this group.")
    private @Nullable String only;

    @Override
    protected ExitCode run(Invocation shell) {
        if (count < 1 || count > Query.MAX_PAGE) {
            throw Failure.usage("--count is a number from 1 to " + Query.MAX_PAGE + ", not " + count);
        }
        Query query = new Query.ListGroups(
                QueueRef.of(RowOptions.key("a label", label)),
                count,
                Optional.ofNullable(only).map(key -> RowOptions.key("--group", key)));
        Operations.Done done = new Operations(shell).read(query, false);
        GroupInfo.Page page = GroupOps.LIST_GROUPS.decodeReply(done.applied().reply());
        ExitCode code =
                shell.print(table().of("groups", page.groups(), done.position(), Field.onlyData("more", page.more())));
        if (page.more() && shell.output().forPeople()) {
            shell.output().remark("smaller groups are left out; use --count N, or --group KEY for one of them");
        }
        if (shell.output().forPeople()) {
            remarkOnFullGroups(page, shell);
        }
        return code;
    }

    /** A full group delivers as usual, so no column shows it. */
    private void remarkOnFullGroups(GroupInfo.Page page, Invocation shell) {
        Operations.Done done = new Operations(shell).readNow(new Query.Describe(QueueRef.of(Label.of(label))));
        long most = ManagementOps.DESCRIBE
                .decodeReply(done.applied().reply())
                .settings()
                .fairness()
                .groupMaxItems();
        long full = page.groups().stream()
                .filter(group -> most > 0 && group.items() >= most)
                .count();
        if (full > 0) {
            shell.output()
                    .remark((full == 1 ? "the first group is" : "the first " + full + " groups are")
                            + " full: --group-max-items is " + most + ", so pushes and results are refused");
        }
    }

    private static Table<GroupInfo> table() {
        return new Table<GroupInfo>()
                .column(Column.everywhere("group"), GroupInfo::group)
                .column(Column.everywhere("ready"), GroupInfo::ready)
                .column(Column.everywhere("leased"), GroupInfo::leased)
                .column(Column.notPlain("delayed").rank(2), GroupInfo::delayed)
                .column(Column.everywhere("priority"), GroupInfo::priority)
                .column(
                        Column.notPlain("maxLeased").titled("max leased").rank(1),
                        group -> new Cell.Limit(group.maxLeased(), group.maxLeased() == 0))
                .column(Column.notPlain("rate").rank(1), group -> group.rate().limits() ? group.rate() : Cell.ABSENT)
                .column(Column.everywhere("heldBy").titled("held by"), GroupInfo::heldByWord)
                .column(
                        Column.notPlain("overridden").rank(3),
                        group -> !group.overrides().equals(GroupOverrides.NONE));
    }
}
