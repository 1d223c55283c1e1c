package org.ftqueue.shell.environment;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueuePage;
import org.ftqueue.internal.wire.queue.ManagementOps;

/**
 * Iterates over the pages of a listing of queues, in the order of their ids. The caller sends each {@link #query} in its own way, and
 * passes the answer to {@code advance}. If there is no answer, it can stop or ask again. For one thread.
 */
public final class QueuePages {
    private final String glob;
    private int afterId;
    private boolean more = true;

    /** Begins before the first queue whose label matches. */
    public QueuePages(String glob) {
        this.glob = glob;
    }

    /** Gives each queue whose label matches to {@code each}, as soon as {@code read} has answered the query for its page. */
    public static void describe(String glob, Function<Query, Outcome.Applied> read, Consumer<QueueDetails> each) {
        QueuePages pages = new QueuePages(glob);
        while (pages.hasMore()) {
            Outcome.Applied answer = read.apply(new Query.DescribeAll(pages.query()));
            pages.advance(ManagementOps.DESCRIBE_ALL.decodeReply(answer.reply()))
                    .forEach(each);
        }
    }

    /** Returns false after the last page. */
    public boolean hasMore() {
        return more;
    }

    /** Returns the query for the next page. */
    public Query.ListQueues query() {
        return new Query.ListQueues(glob, afterId, Query.MAX_PAGE);
    }

    /** Moves past this page, and returns its queues. */
    public List<QueuePage.QueueSummary> advance(QueuePage page) {
        afterId = page.lastId();
        more = page.more();
        return page.queues();
    }

    /** Moves past this page, and returns its queues. */
    public List<QueueDetails> advance(QueueDetails.Page page) {
        afterId = page.lastId();
        more = page.more();
        return page.queues();
    }
}
