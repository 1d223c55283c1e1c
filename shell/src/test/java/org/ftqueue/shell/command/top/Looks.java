package org.ftqueue.shell.command.top;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Views;
import org.ftqueue.shell.environment.Views.Node;

/** A cluster that never was, of nodes n1, n2 …, each with the index it has applied; -1 is a node that is silent. */
final class Looks {
    static final ListedQueues.Held NOTHING_HELD =
            new ListedQueues.Held(0, 0, 0, 0, 0, QueueOutcomes.NONE, Map.of(), Optional.empty());

    static final long PID = 4_000;

    private Looks() {}

    static Look at(long second, String leader, long... applied) {
        return of(second, leader, PID, applied);
    }

    static Look of(long second, String leader, long pid, long... applied) {
        long[] heard = new long[applied.length];
        for (int i = 1; i <= applied.length; i++) {
            heard[i - 1] = leader.equals("n" + i) ? 0 : applied[i - 1] < 0 ? 41_200 : 20L * i;
        }
        List<ClusterView.Member> members = new ArrayList<>();
        for (int i = 1; i <= applied.length; i++) {
            Node node = Node.of(i).pid(pid + i).applied(applied[i - 1]).hears(heard);
            if (leader.equals("n" + i)) {
                node.leads().pending(12);
            } else if (!leader.isEmpty()) {
                node.follows(leader);
            }
            members.add(applied[i - 1] < 0 ? Views.dead(i) : Views.member(node));
        }
        return new Look(TimeUnit.SECONDS.toNanos(second), Optional.of("demo"), new ClusterView(members));
    }

    /** A queue of which the node tells no details. */
    static QueueRow row(int id, String label, long size, double pushes, double pops, double growth) {
        return new QueueRow(
                id,
                label,
                size,
                10 * size,
                OptionalDouble.of(pushes),
                OptionalDouble.of(pops),
                OptionalDouble.of(growth),
                NOTHING_HELD);
    }

    /** The same when it is listed for the first time. */
    static QueueRow row(int id, String label, long size) {
        OptionalDouble none = OptionalDouble.empty();
        return new QueueRow(id, label, size, 10 * size, none, none, none, NOTHING_HELD);
    }

    static ListedQueues page(boolean more, QueueSummary... queues) {
        return new ListedQueues(
                Stream.of(queues)
                        .map(queue -> new ListedQueues.Queue(queue, NOTHING_HELD, 0))
                        .toList(),
                queues.length == 0 ? 0 : queues[queues.length - 1].id(),
                more);
    }

    static QueueSummary queue(int id, String label, long size, long pushed, long popped) {
        return new QueueSummary(id, Label.of(label), size, 10 * size, pushed, popped);
    }
}
