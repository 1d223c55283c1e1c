package org.ftqueue.shell.command.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;

@Command(
        name = "members",
        description = {
            "List the members of the cluster, as recorded in its log. All members vote.",
            "A node gets a new incarnation when it is replaced after losing its disk.",
            "Lag is the number of log entries that a node has not applied yet.",
            "Plain output has four columns, separated by tabs: id, incarnation, role, address."
        },
        footer = {"", "Examples:", "  ftq cluster members", "  ftq cluster members -o json"})
final class ClusterMembers extends ReadingCommand {
    private static final List<Column> COLUMNS = List.of(
            Column.everywhere("id"),
            Column.everywhere("incarnation").rank(3),
            Column.everywhere("role").rank(1),
            Column.notPlain("voting").rank(4),
            Column.notPlain("lag").rank(2),
            Column.everywhere("endpoints.binary").titled("address"),
            Column.onlyData("endpoints.raft"),
            Column.onlyData("endpoints.grpc"),
            Column.onlyData("endpoints.line"),
            Column.onlyData("endpoints.http"),
            Column.onlyData("endpoints.sqs"));

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        Membership membership =
                new ClusterAdmin(shell.clusterFor("'cluster members'").nodes(), shell.deadline()).members();
        print(shell, membership);
        return ExitCode.APPLIED;
    }

    private static void print(Invocation shell, Membership membership) {
        ClusterView view = shell.view();
        List<List<Cell>> rows = new ArrayList<>();
        for (Member member : membership.members()) {
            Optional<NodeStatus> status = view.status(member.id());
            rows.add(Cell.row(
                    member.id().value(),
                    member.incarnation(),
                    status.map(NodeStatus::role).orElse("unreachable"),
                    true,
                    lag(view, status),
                    member.endpoints().binary(),
                    member.endpoints().raft(),
                    member.endpoints().grpc(),
                    member.endpoints().line(),
                    member.endpoints().http(),
                    view.sqsAddress(member.id())));
        }
        shell.print(Result.rows(
                "members",
                COLUMNS,
                rows,
                Field.onlyData("index", membership.index()),
                Field.onlyData("changing", membership.changing())));
        StatusRemarks.cutOff(Health.of(view), shell.output());
        if (membership.changing() && shell.output().forPeople()) {
            shell.output().remark("a membership change is in progress: both old and new members are listed");
        }
    }

    private static Cell lag(ClusterView view, Optional<NodeStatus> status) {
        return status.isPresent() && view.leader().isPresent()
                ? Cell.of(Math.max(
                        0, view.leader().get().committedIndex() - status.get().appliedIndex()))
                : Cell.ABSENT;
    }
}
