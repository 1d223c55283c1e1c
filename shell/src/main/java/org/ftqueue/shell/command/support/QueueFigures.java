package org.ftqueue.shell.command.support;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.shell.command.support.Part.Missing;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.QueuePages;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;

/** How many queues there are and how large: never an item, and labels only if asked for. */
final class QueueFigures {
    private static final int MAX_QUEUES = 10_000;

    private QueueFigures() {}

    /** As the node has them that answers first; works without a leader. */
    static Result of(ClusterChoice cluster, boolean labels, Duration deadline) throws InterruptedException, Missing {
        ClientOptions options =
                ClientOptions.of(cluster.nodes()).withDeadline(deadline).withFollowLeader(false);
        List<QueueSummary> queues = new ArrayList<>();
        QueuePages pages = new QueuePages("*");
        try (FtqClient client = FtqClient.connect(options)) {
            while (pages.hasMore() && queues.size() < MAX_QUEUES) {
                Outcome outcome = client.staleRead(pages.query()).get().outcome();
                if (!(outcome instanceof Outcome.Applied applied)) {
                    throw new Missing("no node answered: " + outcome);
                }
                queues.addAll(pages.advance(Replies.page(applied)));
            }
        } catch (ExecutionException e) {
            throw new Missing(e.getCause().getMessage());
        }
        return result(queues, labels, pages.hasMore());
    }

    static Result result(List<QueueSummary> queues, boolean labels, boolean more) {
        Table<QueueSummary> table = new Table<QueueSummary>()
                .column(Column.onlyData("id"), QueueSummary::id)
                .column(Column.onlyData("label"), queue -> labels ? queue.label() : Cell.ABSENT)
                .column(Column.onlyData("size"), QueueSummary::size)
                .column(Column.onlyData("bytes"), QueueSummary::bytes)
                .column(Column.onlyData("pushed"), QueueSummary::pushed)
                .column(Column.onlyData("popped"), QueueSummary::popped);
        return table.of(
                "queues",
                queues,
                Field.onlyData("count", queues.size()),
                Field.onlyData("thereAreMore", more),
                Field.onlyData(
                        "items", queues.stream().mapToLong(QueueSummary::size).sum()),
                Field.onlyData(
                        "bytes", queues.stream().mapToLong(QueueSummary::bytes).sum()));
    }
}
