package org.ftqueue.statemachine.queue;

import static org.ftqueue.statemachine.queue.ModelItem.NEVER;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage.Cursor;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueuedItem;

/** Shows the items of the {@link QueueModel} as records and in listings. */
final class ModelRecords {
    private final ModelState state;
    private final Map<ItemId, Optional<Instant>> claimedPushTimes = new HashMap<>();

    ModelRecords(ModelState state) {
        this.state = state;
    }

    /** The time of a push may be a second early. If the first one that the machine shows is so, it must hold from then on. */
    void machineShowed(QueuedItem item) {
        String first = item.id().idempotencyKey(claimedPushTimes.computeIfAbsent(item.id(), id -> item.pushedAt()));
        if (!first.equals(item.idempotencyKey())) {
            throw new AssertionError("the idempotency key " + first + " has changed to " + item.idempotencyKey());
        }
    }

    private Optional<Instant> pushedAt(ModelItem item) {
        return claimedPushTimes
                .getOrDefault(item.id, Optional.empty())
                .filter(time -> time.toEpochMilli() <= item.pushedAtMillis)
                .filter(time -> time.toEpochMilli() >= item.pushedAtMillis - 1_000)
                .or(() -> ModelState.time(item.pushedAtMillis));
    }

    private Optional<Instant> timeOfDay(long nanos) {
        return nanos == NEVER || state.dayMillis == 0
                ? Optional.empty()
                : ModelState.time(state.dayMillis + TimeUnit.NANOSECONDS.toMillis(nanos - state.nowNanos));
    }

    QueuedItem record(ModelQueue queue, ModelItem item, ItemState shownAs, int bodyBytes) {
        Optional<Instant> dueAt =
                item.dueDayMillis == NEVER ? timeOfDay(item.dueNanos) : ModelState.time(item.dueDayMillis);
        return new QueuedItem(
                item.id,
                queue.label,
                shownAs,
                shownAs == ItemState.DEAD && item.failure.isPresent()
                        ? item.failure.orElseThrow().deliveries()
                        : item.countedDeliveries,
                pushedAt(item),
                dueAt,
                item.ttlNanos > 0 && item.dueNanos == ModelItem.NEVER
                        ? dueAt.map(time -> time.plusNanos(item.ttlNanos))
                        : timeOfDay(
                                item.state == ItemState.DELAYED && item.ttlOnceReadyNanos() != NEVER
                                        ? item.dueNanos + item.ttlOnceReadyNanos()
                                        : item.expiresNanos),
                item.holder.filter(holder -> item.state == ItemState.LEASED),
                item.failure,
                item.group,
                item.attributes,
                item.body.length,
                Arrays.copyOf(item.body, Math.min(bodyBytes, item.body.length)),
                batchOf(item),
                Optional.empty(),
                Optional.empty(),
                item.saved,
                false);
    }

    Optional<Label> batchOf(ModelItem item) {
        return state.batches.running(item.batch).map(batch -> batch.definition.name());
    }

    QueuedItem doneRecord(ModelQueue queue, ModelDone.Done done, int bodyBytes) {
        ModelItem item = done.item();
        return new QueuedItem(
                item.id,
                queue.label,
                item.cancelled ? ItemState.DEAD : ItemState.DONE,
                item.countedDeliveries,
                pushedAt(item),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                item.cancelled
                        ? Optional.of(new QueuedItem.Failure(
                                "cancelled",
                                ModelState.time(done.dayMillis()),
                                Optional.empty(),
                                queue.label,
                                item.countedDeliveries))
                        : item.failure,
                item.group,
                item.attributes,
                item.body.length,
                Arrays.copyOf(item.body, Math.min(bodyBytes, item.body.length)),
                Optional.empty(),
                ModelState.time(done.dayMillis()),
                done.result(),
                Checkpoints.NONE,
                item.cancelled);
    }

    /** Returns the done items whose time is not over. A search also finds the text of a result. */
    List<ModelDone.Done> listDone(ModelQueue queue, ItemFilter filter) {
        return queue.done
                .since(state.nowMillis() - queue.keptMillis())
                .filter(done -> passes(
                        isInResult(filter.match(), done) ? filter.matching("") : filter, done.item(), ItemState.DONE))
                .toList();
    }

    private static boolean isInResult(String text, ModelDone.Done done) {
        return !text.isEmpty() && done.result().map(Item::text).orElse("").contains(text);
    }

    /** Returns the items of all pages from that of the query on. */
    List<Supplier<QueuedItem>> list(ModelQueue queue, Query.Items query) {
        List<Supplier<QueuedItem>> listed = new ArrayList<>();
        Cursor from = query.from().orElse(new Cursor(queue.id, 0, queue.pushed));
        if (from.queueId() == queue.id) {
            for (ModelItem item : queue.items) {
                if (isAt(from, item) && passes(query.filter(), item, item.state)) {
                    listed.add(() -> record(queue, item, item.state, query.bodyBytes()));
                }
            }
        }
        state.deadLettersOf(queue).ifPresent(dead -> {
            for (ModelItem item : dead.items) {
                boolean reached = from.queueId() == queue.id || (from.queueId() == dead.id && isAt(from, item));
                if (reached && queue.owns(item) && passes(query.filter(), item, ItemState.DEAD)) {
                    listed.add(() -> record(dead, item, ItemState.DEAD, query.bodyBytes()));
                }
            }
        });
        return listed;
    }

    private static boolean isAt(Cursor cursor, ModelItem item) {
        return item.number >= cursor.number() && item.number < cursor.end();
    }

    private static boolean passes(ItemFilter filter, ModelItem item, ItemState shownAs) {
        return filter.state().orElse(shownAs) == shownAs
                && (!filter.failed() || item.failure.isPresent())
                && (filter.group().isEmpty() || filter.group().equals(item.group))
                && filter.id().orElse(item.id).equals(item.id)
                && (filter.match().isEmpty() || texts(item).stream().anyMatch(text -> text.contains(filter.match())));
    }

    private static List<String> texts(ModelItem item) {
        List<String> texts = new ArrayList<>(List.of(Item.text(item.body)));
        item.group.ifPresent(group -> texts.add(group.toString()));
        texts.addAll(item.attributes.values().keySet());
        texts.addAll(item.attributes.values().values());
        item.failure.ifPresent(failure -> texts.add(failure.reason()));
        item.holder
                .filter(holder -> item.state == ItemState.LEASED)
                .ifPresent(holder -> texts.addAll(List.of(holder.identity(), holder.worker())));
        return texts;
    }
}
