package org.ftqueue.shell.interactive;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.ftqueue.api.AccountPage.AccountSummary;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueuePage;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Replies;

/** Queues and chat accounts as the connected node has them: good enough to complete a word. */
final class Listings {

    private Listings() {}

    /**
     * Blocks until all queues were seen, page by page, or the time is up.
     *
     * @param seen         gets each queue as soon as its page came
     * @param timeoutNanos for all pages together
     * @throws TimeoutException if not all came in time
     */
    static void queues(FtqClient client, long timeoutNanos, Consumer<ClusterSnapshot.Queue> seen)
            throws InterruptedException, ExecutionException, TimeoutException {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        QueuePage page;
        int afterId = 0;
        do {
            Future<Answer> answer = client.staleRead(new Query.ListQueues("*", afterId, Query.MAX_PAGE));
            page = Replies.page(applied(answer, Math.max(0, deadlineNanos - System.nanoTime())));
            page.queues().stream()
                    .map(queue ->
                            new ClusterSnapshot.Queue(queue.id(), queue.label().toString()))
                    .forEach(seen);
            afterId = page.lastId();
        } while (page.more());
    }

    /** One page of names: more than anybody completes from. */
    static List<String> users(FtqClient client, long timeoutNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        var query = new ChatCommand.Query.ListAccounts(NamePattern.ALL, Optional.empty(), ChatCommand.Query.MAX_ROWS);
        return Replies.accounts(applied(client.staleRead(query), timeoutNanos)).accounts().stream()
                .map(AccountSummary::name)
                .toList();
    }

    private static Outcome.Applied applied(Future<Answer> answer, long timeoutNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (answer.get(timeoutNanos, TimeUnit.NANOSECONDS).outcome() instanceof Outcome.Applied applied) {
            return applied;
        }
        throw new TimeoutException("no page");
    }
}
