package org.ftqueue.edge.sqs.json;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.view.JobView;
import org.ftqueue.view.ListedState;
import org.ftqueue.view.View;

/** The requests about jobs. Each answer is the JSON of the {@code ftq queue} command. Thread-safe. */
final class JobCalls {
    private static final View<QueuedItem> VIEW = JobView.create();

    private JobCalls() {}

    static JobRequest push(Given given) {
        if (given.hasQuery()) {
            throw new IllegalArgumentException(
                    "a POST has no query parameters; the options of a job belong in its record");
        }
        return PushBody.read(given.name(), given.request());
    }

    static JobRequest list(Given given) {
        Map<String, String> parameters = given.parameters("state", "group", "match", "count", "from");
        Optional<ListedState> state =
                Optional.ofNullable(parameters.get("state")).map(ListedState::parse);
        ItemFilter filter =
                state.map(ListedState::filter).orElse(ItemFilter.ALL).matching(parameters.getOrDefault("match", ""));
        Query query = new Query.Items(
                given.queue(),
                Optional.ofNullable(parameters.get("group"))
                        .map(Label::of)
                        .map(filter::inGroup)
                        .orElse(filter),
                Optional.ofNullable(parameters.get("from")).map(ItemPage.Cursor::parse),
                Given.count(parameters),
                Item.MAX_BYTES);
        return JobRequest.Call.reading(query, done -> {
            ItemPage page = ItemOps.ITEMS.decodeReply(done.reply());
            List<Map<String, Object>> jobs = page.items().stream()
                    .filter(job -> state.isEmpty() || state.get().has(job))
                    .map(VIEW::of)
                    .toList();
            return JobAnswers.page("items", jobs, done, page.next());
        });
    }

    static JobRequest status(Given given) {
        Query.Status query = new Query.Status(given.queue(), given.id());
        return new JobRequest.Wait(query, given.waitTime(), reply -> VIEW.of(JobOps.STATUS.decodeReply(reply)));
    }

    static JobRequest cancel(Given given) {
        var unused = given.parameters();
        ItemId id = given.id();
        return JobRequest.Call.changing(
                new JobCommand.Cancel(given.queue(), List.of(id)),
                true,
                reply -> change("cancelled", id, reply, was -> was != ItemState.DEAD));
    }

    /** The job may fail again before a second retry arrives. */
    static JobRequest retry(Given given) {
        given.requirePlain();
        ItemId id = given.id();
        return JobRequest.Call.changing(
                new QueueCommand.RetryItems(given.queue(), List.of(id)),
                false,
                reply -> change("retried", id, reply, was -> was == ItemState.DEAD || was == ItemState.DELAYED));
    }

    private static Map<String, Object> change(String count, ItemId id, byte[] reply, Predicate<ItemState> changes) {
        ItemState was = ItemOps.DELETE
                .decodeReply(reply)
                .get(0)
                .orElseThrow(() -> JsonError.of(
                        Reason.ITEM_GONE,
                        "the queue has no job " + id
                                + "; it is done, cancelled, deleted or in another queue, or the id is wrong"));
        return Map.of(
                count, changes.test(was) ? 1 : 0, "items", List.of(new TreeMap<>(Map.of("id", id, "was", was.word()))));
    }
}
