package org.ftqueue.internal.calls;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.connection.WatchedFuture;
import org.ftqueue.internal.wire.queue.ItemOps;

/** Sends the requests of one operation on a whole group, each after the answer to the one before, and adds up their counts. Used once. */
public final class GroupSteps {

    private final FtqClient client;
    private final WatchedFuture<Long> total;

    /** Only the callback of the one request in flight changes it. */
    private long count;

    public GroupSteps(FtqClient client) {
        this.client = client;
        this.total = WatchedFuture.ofValue(client.dispatcher().unread());
    }

    /** Runs a purge or a move; {@code send} makes the request for a {@link GroupStep#end}. */
    public CompletableFuture<Long> repeat(LongFunction<CompletableFuture<GroupStep>> send) {
        step(send, GroupStep.FIRST);
        return total;
    }

    private void step(LongFunction<CompletableFuture<GroupStep>> send, long end) {
        after(send.apply(end), step -> {
            count += step.count();
            if (step.more()) {
                step(send, step.end());
            } else {
                total.complete(count);
            }
        });
    }

    /** Retries a group's dead letters: those of the queue, or if it has none, those that it holds for other queues. */
    public CompletableFuture<Long> retry(QueueRef queue, Label group) {
        ItemFilter ofGroup = ItemFilter.ALL.inGroup(group);
        retryPage(listing(queue, ofGroup.in(ItemState.DEAD)), () -> {
            if (count == 0) {
                retryPage(listing(queue, ofGroup.in(ItemState.READY)), () -> total.complete(count));
            } else {
                total.complete(count);
            }
        });
        return total;
    }

    private static Query.Items listing(QueueRef queue, ItemFilter filter) {
        return new Query.Items(queue, filter, Optional.empty(), GroupStep.MAX_ITEMS, 0);
    }

    private static boolean isDeadLetter(QueuedItem item) {
        return item.state() == ItemState.DEAD
                || item.failure()
                        .filter(failure -> !failure.queue().equals(item.queue()))
                        .isPresent();
    }

    private void retryPage(Query.Items listing, Runnable atEnd) {
        after(client.query(ItemOps.ITEMS, listing), page -> {
            List<ItemId> ids = page.items().stream()
                    .filter(GroupSteps::isDeadLetter)
                    .map(QueuedItem::id)
                    .toList();
            CompletableFuture<List<Optional<ItemState>>> retried = ids.isEmpty()
                    ? CompletableFuture.completedFuture(List.of())
                    : client.call(ItemOps.RETRY, new QueueCommand.RetryItems(listing.queue(), ids));
            after(retried, states -> {
                count += Collections.frequency(states, Optional.of(ItemState.DEAD));
                // A page with only ordinary jobs shows that this is no dead-letter queue.
                page.next()
                        .filter(next -> !ids.isEmpty() || page.items().isEmpty())
                        .map(listing::at)
                        .ifPresentOrElse(next -> retryPage(next, atEnd), atEnd);
            });
        });
    }

    /** Goes on unless the request fails, or the caller has cancelled the operation. */
    private <T> void after(CompletableFuture<T> request, Consumer<T> next) {
        var unused = request.thenAccept(reply -> {
                    if (!total.isDone()) {
                        next.accept(reply);
                    }
                })
                .exceptionally(failure -> {
                    total.fail(Objects.requireNonNullElse(failure.getCause(), failure));
                    return null;
                });
    }
}
