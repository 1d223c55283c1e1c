package org.ftqueue.shell.interactive;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.ftqueue.api.AccountPage.AccountSummary;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.shell.environment.QueuePages;
import org.ftqueue.shell.render.Visible;

/** Queues, items and chat accounts as the connected node has them: good enough to complete a word. */
final class Listings {
    private static final int ITEMS_OF_A_STATE = 250;
    private static final int NOTE_BYTES = 30;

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
        QueuePages pages = new QueuePages("*");
        while (pages.hasMore()) {
            Future<Answer> answer = client.staleRead(pages.query());
            pages.advance(Replies.page(applied(answer, Math.max(0, deadlineNanos - System.nanoTime()))))
                    .forEach(queue -> seen.accept(
                            new ClusterSnapshot.Queue(queue.id(), queue.label().toString())));
        }
    }

    /** Blocks until the first items of each state were seen, or the time for all of them is up. */
    static void items(
            FtqClient client, QueueRef queue, List<ItemState> states, long timeoutNanos, Consumer<Suggestion> seen)
            throws InterruptedException, ExecutionException, TimeoutException {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        for (ItemState state : states) {
            Optional<ItemPage.Cursor> from = Optional.empty();
            ItemPage page;
            do {
                var query = new Query.Items(queue, ItemFilter.ALL.in(state), from, ITEMS_OF_A_STATE, NOTE_BYTES);
                page = ItemOps.ITEMS.decodeReply(
                        applied(client.read(query), Math.max(0, deadlineNanos - System.nanoTime()))
                                .reply());
                for (QueuedItem item : page.items()) {
                    String body = new String(item.body(), StandardCharsets.UTF_8);
                    seen.accept(new Suggestion(item.id().toString(), item.stateWord() + ": " + Visible.line(body)));
                }
                from = page.next();
            } while (page.items().isEmpty() && from.isPresent());
        }
    }

    /** Returns the batch with the typed name, if there is one, and one page of those that follow it. */
    static List<Suggestion> batches(FtqClient client, String typed, long timeoutNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        Optional<Label> name = typed.isEmpty() ? Optional.empty() : Optional.of(Label.of(typed));
        Future<Answer> page = client.staleRead(new Query.ListBatches(name));
        List<BatchInfo> batches = new ArrayList<>();
        if (name.isPresent()
                && client.staleRead(new Query.ShowBatch(name.get()))
                                .get(timeoutNanos, TimeUnit.NANOSECONDS)
                                .outcome()
                        instanceof Outcome.Applied same) {
            batches.add(JobOps.SHOW_BATCH.decodeReply(same.reply()));
        }
        batches.addAll(JobOps.LIST_BATCHES
                .decodeReply(applied(page, Math.max(0, deadlineNanos - System.nanoTime()))
                        .reply())
                .batches());
        return batches.stream()
                .map(batch ->
                        new Suggestion(batch.name().toString(), batch.state().word()))
                .toList();
    }

    /** Returns the largest groups that have names; throws if the queue is not fair. */
    static List<Suggestion> groups(FtqClient client, QueueRef queue, long timeoutNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        Future<Answer> page = client.read(new Query.ListGroups(queue, Query.MAX_PAGE, Optional.empty()));
        return GroupOps.LIST_GROUPS.decodeReply(applied(page, timeoutNanos).reply()).groups().stream()
                .flatMap(group ->
                        group.group().stream().map(name -> new Suggestion(name.toString(), group.ready() + " ready")))
                .toList();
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
