package org.ftqueue.shell.command.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.LinkFault;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ClusterView.Member;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalLinks;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;
import org.ftqueue.wire.LogEnd;

/** The table of nodes that several commands print. A node that does not answer is a row like the others. */
public final class NodeTable {
    private NodeTable() {}

    /** Returns the table of {@code cluster status}. Blocks while it asks the nodes where their logs end. */
    public static Result ask(ClusterView view) {
        return of(view, view.ask(node -> NodeProbe.logEnd(node, Invocation.NODE_PATIENCE)));
    }

    /** @param logs the end of each log that is known, by the name of the node */
    static Result of(ClusterView view, Map<String, LogEnd> logs) {
        return result(
                withSqs(table(view, Optional.empty()), view)
                        .column(
                                Column.notPlain("lastIndex")
                                        .titled("last index")
                                        .rank(5),
                                member -> Optional.ofNullable(logs.get(member.name()))
                                        .map(LogEnd::index))
                        .column(
                                Column.notPlain("lastTerm").titled("last term").rank(5),
                                member -> Optional.ofNullable(logs.get(member.name()))
                                        .map(LogEnd::term)),
                view);
    }

    /** With what this machine knows of the nodes' processes. */
    public static Result of(LocalCluster cluster, ClusterView view) throws IOException {
        Map<LocalLinks.Link, LinkFault> faults =
                LocalLinks.in(cluster.directory()).faults();
        // Last, because scripts count the columns of CSV. A table has it only where there is something to see.
        Column links = faults.isEmpty() ? Column.onlyData("links") : Column.notPlain("links");
        return result(
                withSqs(
                        table(view, Optional.of(cluster))
                                .column(
                                        links.rank(1),
                                        member ->
                                                new Cell.Names(links(member.id().orElseThrow(), faults))),
                        view),
                view);
    }

    /** Ranks tell what a narrow terminal does without first: what is the same in every row, then what changes slowly. */
    private static Table<Member> table(ClusterView view, Optional<LocalCluster> local) {
        Table<Member> table = new Table<Member>()
                .column(Column.everywhere("id"), Member::id)
                .column(
                        Column.everywhere("role").rank(1),
                        member -> member.status().map(NodeStatus::role).orElse("none"))
                .column(
                        Column.everywhere("state").rank(1),
                        member -> member.status().map(NodeStatus::state).orElse("unreachable"))
                .column(Column.everywhere("term").rank(2), status(NodeStatus::term))
                .column(Column.notPlain("leader").rank(9), status(NodeStatus::leader))
                .column(Column.notPlain("appliedIndex").titled("applied").rank(3), status(NodeStatus::appliedIndex))
                .column(
                        Column.notPlain("committedIndex").titled("committed").rank(8),
                        status(NodeStatus::committedIndex))
                .column(
                        Column.notPlain("lastHeardMillis").titled("heard ms").rank(2),
                        member -> member.id().map(view::lastHeardMillis))
                .column(Column.notPlain("sessions").rank(10), status(NodeStatus::sessions))
                .column(Column.notPlain("queues").rank(7), status(NodeStatus::queues))
                .column(Column.notPlain("items").rank(6), status(NodeStatus::items));
        local.ifPresent(cluster -> table.column(
                Column.everywhere("process").rank(1),
                member -> processOf(member, cluster).state()));
        return table.column(
                        Column.notPlain("pid").rank(5),
                        local.isPresent()
                                ? member -> processOf(member, local.get()).pid()
                                : status(NodeStatus::pid))
                .column(Column.onlyData("reachable"), member -> member.status().isPresent())
                .column(Column.onlyData("snapshotIndex"), status(NodeStatus::snapshotIndex))
                .column(Column.onlyData("pending"), status(NodeStatus::pending))
                .column(Column.onlyData("uptimeMillis"), status(NodeStatus::uptimeMillis))
                .column(Column.onlyData("version"), status(NodeStatus::version))
                .column(Column.onlyData("endpoints.raft"), endpoints(Endpoints::raft))
                .column(Column.notPlain("endpoints.binary").titled("address").rank(4), Member::address)
                .column(Column.onlyData("endpoints.grpc"), endpoints(Endpoints::grpc))
                .column(Column.onlyData("endpoints.line"), endpoints(Endpoints::line))
                .column(Column.onlyData("endpoints.http"), endpoints(Endpoints::http))
                .column(
                        Column.notPlain("level").rank(7),
                        status(known -> known.levels().cluster().number()))
                .column(
                        Column.onlyData("newestLevel"),
                        status(known -> known.levels().node().number()));
    }

    private static Function<Member, Optional<?>> status(Function<NodeStatus, ?> value) {
        return member -> member.status().map(value);
    }

    private static Function<Member, Optional<?>> endpoints(Function<Endpoints, ?> value) {
        return member -> member.endpoints().map(value);
    }

    private static LocalProcess processOf(Member member, LocalCluster cluster) {
        return cluster.process(member.id().orElseThrow());
    }

    /** Those of a node that are cut or slow: {@code n2 (cut)}, {@code n3 (200ms)}. */
    private static List<String> links(NodeId node, Map<LocalLinks.Link, LinkFault> faults) {
        return faults.entrySet().stream()
                .filter(link -> link.getKey().joins(node))
                .map(link -> link.getKey().from(node) + " (" + what(link.getValue()) + ")")
                .toList();
    }

    private static String what(LinkFault fault) {
        return fault.cut() ? "cut" : Durations.format(Duration.ofMillis(fault.delayMillis()));
    }

    /** Adds the column that follows all columns of earlier releases. */
    private static Table<Member> withSqs(Table<Member> table, ClusterView view) {
        return table.column(
                Column.onlyData("endpoints.sqs"), member -> member.id().flatMap(view::sqsAddress));
    }

    private static Result result(Table<Member> table, ClusterView view) {
        Optional<NodeStatus> leader = view.leader();
        return table.of(
                "nodes",
                view.members(),
                Field.onlyData("cluster", view.name()),
                Field.onlyData("clusterId", view.clusterId()),
                Field.onlyData("leader", leader.map(NodeStatus::id)),
                Field.onlyData("term", leader.map(NodeStatus::term)),
                Field.onlyData("majorityAnswers", view.majorityAnswers()),
                Field.onlyData(
                        "level", leader.map(status -> status.levels().cluster().number())),
                Field.onlyData("unheard", new Cell.Names(Health.of(view).cutOff())));
    }
}
