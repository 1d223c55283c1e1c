package org.ftqueue.shell.command.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.QueuePages;
import org.ftqueue.shell.invocation.Invocation;

/** Counts the stuck queues that the caller may read. It asks the leader's replica, which needs no majority, and it fails no command. */
final class StuckQueueCount {
    private StuckQueueCount() {}

    /** Writes one line below a table if a queue is stuck. Blocks for at most twice the timeout of one node. */
    static void remark(ClusterView view, Invocation shell) {
        if (!shell.output().forPeople() || view.leader().isEmpty()) {
            return;
        }
        long endNanos = Clock.system().monotonicNanos() + 2 * shell.patience().toNanos();
        view.members().stream()
                .filter(member -> member.status().equals(view.leader()))
                .findFirst()
                .flatMap(leader -> line(afterId -> page(leader.address(), afterId, endNanos)))
                .ifPresent(shell.output()::remark);
    }

    private static Optional<QueueDetails.Page> page(NodeAddress leader, int afterId, long endNanos) {
        long leftNanos = endNanos - Clock.system().monotonicNanos();
        return leftNanos <= 0
                ? Optional.empty()
                : NodeProbe.queues(leader, afterId, Duration.ofNanos(leftNanos))
                        .handle((page, unanswered) -> Optional.ofNullable(page))
                        .join();
    }

    /**
     * Returns the line; empty if no queue is known to be stuck.
     *
     * @param pages reads the queues after an id; empty if there is no answer
     */
    static Optional<String> line(IntFunction<Optional<QueueDetails.Page>> pages) {
        long stuck = 0;
        QueuePages listing = new QueuePages("*");
        while (listing.hasMore()) {
            QueueDetails.Page next = pages.apply(listing.query().afterId()).orElse(null);
            if (next == null) {
                break;
            }
            stuck += listing.advance(next).stream()
                    .flatMap(queue -> queue.traffic().diagnosis().stream())
                    .filter(Diagnosis::isStuck)
                    .count();
        }
        String count = (listing.hasMore() ? "at least " : "") + stuck + (stuck == 1 ? " queue is" : " queues are");
        return stuck == 0 ? Optional.empty() : Optional.of(count + " stuck; 'ftq doctor' says why");
    }
}
