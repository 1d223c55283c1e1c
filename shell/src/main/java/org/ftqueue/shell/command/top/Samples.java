package org.ftqueue.shell.command.top;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.command.top.ListedQueues.Held;
import org.ftqueue.shell.health.Problem;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;

/** A sample as data: one line in plain and CSV, for JSON with all its nodes and queues. */
final class Samples {

    private static final Table<NodeRow> NODES = new Table<NodeRow>()
            .column(Column.onlyData("id"), NodeRow::name)
            .column(Column.onlyData("role"), NodeRow::role)
            .column(Column.onlyData("state"), NodeRow::state)
            .column(Column.onlyData("term"), NodeRow::term)
            .column(Column.onlyData("appliedIndex"), NodeRow::applied)
            .column(Column.onlyData("lag"), NodeRow::lag)
            .column(Column.onlyData("appliedPerSecond"), node -> Cell.rate(node.appliedPerSecond()))
            .column(Column.onlyData("pending"), NodeRow::pending)
            .column(Column.onlyData("lastHeardMillis"), node -> node.health().lastHeardMillis())
            .column(Column.onlyData("reachable"), node -> !node.health().has(Problem.SILENT))
            .column(Column.onlyData("unheard"), node -> node.health().isCutOff());

    private static final Table<QueueRow> QUEUES = new Table<QueueRow>()
            .column(Column.onlyData("id"), QueueRow::id)
            .column(Column.onlyData("label"), QueueRow::label)
            .column(Column.onlyData("size"), QueueRow::size)
            .column(Column.onlyData("bytes"), QueueRow::bytes)
            .column(Column.onlyData("pushesPerSecond"), queue -> Cell.rate(queue.pushesPerSecond()))
            .column(Column.onlyData("popsPerSecond"), queue -> Cell.rate(queue.popsPerSecond()))
            .column(Column.onlyData("growthPerSecond"), queue -> Cell.rate(queue.growth()))
            .column(Column.onlyData("leased"), queue -> queue.held(Held::leased))
            .column(Column.onlyData("delayed"), queue -> queue.held(Held::delayed))
            .column(Column.onlyData("dead"), queue -> queue.held(Held::dead))
            .column(Column.onlyData("oldestReadyMillis"), queue -> queue.held(Held::oldestReadyMillis))
            .column(Column.onlyData("waiting"), queue -> queue.held(Held::waiting))
            .column(Column.onlyData("acknowledged"), queue -> queue.outcome(QueueOutcomes::acknowledged))
            .column(Column.onlyData("failed"), queue -> queue.outcome(QueueOutcomes::failed))
            .column(Column.onlyData("deadLettered"), queue -> queue.outcome(QueueOutcomes::deadLettered))
            .column(Column.onlyData("dropped"), queue -> queue.outcome(QueueOutcomes::dropped))
            .column(Column.onlyData("done"), queue -> queue.outcome(QueueOutcomes::done))
            .column(Column.onlyData("doneEvicted"), queue -> queue.outcome(QueueOutcomes::doneEvicted))
            .column(Column.onlyData("waitP50Millis"), queue -> queue.time("waitP50Millis"))
            .column(Column.onlyData("waitP95Millis"), queue -> queue.time("waitP95Millis"))
            .column(Column.onlyData("waitP99Millis"), queue -> queue.time("waitP99Millis"))
            .column(Column.onlyData("runP50Millis"), queue -> queue.time("runP50Millis"))
            .column(Column.onlyData("runP95Millis"), queue -> queue.time("runP95Millis"))
            .column(Column.onlyData("runP99Millis"), queue -> queue.time("runP99Millis"))
            .column(Column.onlyData("drainMillis"), queue -> queue.time("drainMillis"))
            .column(Column.onlyData("cause"), queue -> queue.diagnosis().map(Diagnosis::cause))
            .column(Column.onlyData("stuck"), queue -> queue.diagnosis().map(Diagnosis::isStuck));

    private Samples() {}

    static Result result(Overview overview, Instant time, Sort sort) {
        return Result.one(
                Field.everywhere("time", time.truncatedTo(ChronoUnit.MILLIS)),
                Field.everywhere("cluster", overview.cluster()),
                Field.everywhere("standing", overview.health().availability().words()),
                Field.everywhere("leader", overview.health().leader().map(NodeStatus::id)),
                Field.everywhere("term", overview.term()),
                Field.everywhere(
                        "answering", overview.health().view().answering().size()),
                Field.everywhere("members", overview.nodes().size()),
                Field.everywhere("queueCount", overview.queues()),
                Field.everywhere("items", overview.items()),
                Field.everywhere("pushesPerSecond", Cell.rate(overview.pushesPerSecond())),
                Field.everywhere("popsPerSecond", Cell.rate(overview.popsPerSecond())),
                Field.onlyData("bytes", overview.bytes()),
                Field.onlyData("sinceChangeMillis", overview.sinceChangeMillis()),
                Field.onlyData("listed", overview.listed()),
                Field.onlyJson("nodes", NODES.inside(overview.nodes())),
                Field.onlyJson(
                        "queues",
                        QUEUES.inside(
                                overview.rows().stream().sorted(sort.order()).toList())));
    }
}
