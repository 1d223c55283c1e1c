package org.ftqueue.shell.command.top;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.health.Health;

/**
 * One sample: what is true of a cluster now, and what happened since the look before.
 *
 * @param sinceChangeMillis since a node was first seen to have applied more; empty until that was seen once
 * @param listed            how many queues the rows are of; fewer than {@code queues} while the listing goes on
 * @param bytes             of those that are listed
 * @param roundMillis       how long one listing of all queues takes, as often as each is seen anew
 */
record Overview(
        Optional<String> cluster,
        Health health,
        OptionalLong term,
        OptionalLong sinceChangeMillis,
        OptionalLong queues,
        OptionalLong items,
        int listed,
        long bytes,
        OptionalDouble pushesPerSecond,
        OptionalDouble popsPerSecond,
        OptionalLong roundMillis,
        List<NodeRow> nodes,
        List<QueueRow> rows) {

    Overview {
        nodes = List.copyOf(nodes);
        rows = List.copyOf(rows);
    }

    /** @param before empty at first; rates are then empty too */
    static Overview of(
            Optional<Look> before, Look now, OptionalLong sinceChangeMillis, List<QueueRow> rows, OptionalLong round) {
        Optional<NodeStatus> best = now.view().leaderOrFurthest();
        Health health = Health.of(now.view());
        return new Overview(
                now.name(),
                health,
                best.map(status -> OptionalLong.of(status.term())).orElse(OptionalLong.empty()),
                sinceChangeMillis,
                best.map(status -> OptionalLong.of(status.queues())).orElse(OptionalLong.empty()),
                best.map(status -> OptionalLong.of(status.items())).orElse(OptionalLong.empty()),
                rows.size(),
                rows.stream().mapToLong(QueueRow::bytes).sum(),
                sum(rows, QueueRow::pushesPerSecond),
                sum(rows, QueueRow::popsPerSecond),
                round,
                health.nodes().stream()
                        .map(node -> NodeRow.of(node, before, now))
                        .toList(),
                rows);
    }

    private static OptionalDouble sum(List<QueueRow> rows, Function<QueueRow, OptionalDouble> rate) {
        if (rows.stream().map(rate).allMatch(OptionalDouble::isEmpty)) {
            return rows.isEmpty() ? OptionalDouble.of(0) : OptionalDouble.empty();
        }
        return OptionalDouble.of(
                rows.stream().map(rate).mapToDouble(value -> value.orElse(0)).sum());
    }
}
