package org.ftqueue.statemachine.queue.view;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage.Cursor;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.command.DeadLetters;
import org.ftqueue.statemachine.queue.command.GroupCommands;
import org.ftqueue.statemachine.queue.command.ItemReply;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Computes one page of items from frozen queues, on any thread. Used once. */
final class ItemListing {
    /** With the next, bounds the work for one page, whatever the size of the queue. */
    static final int MAX_EXAMINED = 20_000;

    private static final long MAX_SEARCHED_BYTES = 2 << 20;

    private static final long MAX_READ_BYTES = 4 << 20;

    private final ItemStore store;
    private final ColdReader reader;
    private final Query.Items query;
    private final QueueView queue;
    private final @Nullable QueueView deadLetters;
    private final ItemReply reply;
    private final TextSearch search;
    private final MessageIdSearch messageId;
    private int examined;

    /** @param deadLetters null if the queue has none, or the caller may not see them */
    ItemListing(
            ItemStore store,
            Chunks chunks,
            Query.Items query,
            QueueView queue,
            @Nullable QueueView deadLetters,
            ItemReply reply,
            long sqsSalt) {
        this.messageId = new MessageIdSearch(sqsSalt, query.filter().match());
        this.store = store;
        this.reader = new ColdReader(chunks, store);
        this.query = query;
        this.queue = queue;
        this.deadLetters = deadLetters;
        this.reply = reply;
        this.search = new TextSearch(store, query.filter().match());
    }

    /** Returns the bytes of the reply for a listing of done items; {@code done} is their queue, or null if none are kept. */
    byte[] pageOfDone(@Nullable QueueView done) {
        boolean lists = query.from().stream().allMatch(from -> from.queueId() == queue.id());
        return encode(done != null && lists ? list(done, query.from()) : Optional.empty());
    }

    /** Returns the bytes of the reply for any other listing. */
    byte[] page() {
        Optional<Cursor> from = query.from();
        Optional<Cursor> next = Optional.empty();
        if (from.isEmpty() || from.get().queueId() == queue.id()) {
            next = query.filter().state().equals(Optional.of(ItemState.DEAD)) ? next : list(queue, from);
            from = Optional.empty();
        }
        if (next.isEmpty()
                && deadLetters != null
                && wants(ItemState.DEAD)
                && (from.isEmpty() || from.get().queueId() == deadLetters.id())) {
            next = list(deadLetters, from);
        }
        return encode(next);
    }

    private byte[] encode(Optional<Cursor> next) {
        return reply.result(ItemCodec.cursor(new WireWriter(32), next).toByteArray())
                .encode(store);
    }

    private boolean wants(ItemState state) {
        return query.filter().state().orElse(state) == state;
    }

    private boolean isFilteredOut(QueueView owner, StoredItem item) {
        Optional<Label> group = query.filter().group();
        return (query.filter().failed() && item.extras().failure() == null)
                || messageId.excludes(owner, item)
                || (group.isPresent()
                        && !group.equals(Optional.ofNullable(item.extras().group())));
    }

    /** Adds items of one queue; returns where to go on in it, if the page ends before the queue does. */
    private Optional<Cursor> list(QueueView source, Optional<Cursor> from) {
        long end = from.map(Cursor::end).orElse(source.pushed());
        Iterator<StoredItem> items = candidates(source, from.map(Cursor::number).orElse(0L));
        while (items.hasNext()) {
            StoredItem item = items.next();
            if (item.number() >= end) {
                break;
            }
            boolean full = reply.size() == query.count()
                    || examined++ >= MAX_EXAMINED
                    || search.searchedBytes() >= MAX_SEARCHED_BYTES
                    || (reader.readBytes() >= MAX_READ_BYTES
                            && examined > 1
                            && query.filter().id().isEmpty());
            if (full || !addIfWanted(source, item)) {
                return Optional.of(new Cursor(Math.abs(source.id()), item.number(), end));
            }
        }
        return Optional.empty();
    }

    private Iterator<StoredItem> candidates(QueueView source, long from) {
        Optional<ItemId> id = query.filter().id();
        if (id.isPresent()) {
            StoredItem item = reader.find(source, id.get());
            return (item == null || item.number() < from ? List.<StoredItem>of() : List.of(item)).iterator();
        }
        boolean all = source.id() != queue.id();
        boolean ready = all || wants(ItemState.READY);
        boolean unready = all || wants(ItemState.LEASED) || wants(ItemState.DELAYED);
        var ofGroup = query.filter().group().flatMap(group -> GroupCommands.itemsOf(source, group));

        return ofGroup.map(group -> reader.itemsFrom(group, from, query.count(), ready, unready))
                .orElseGet(() -> reader.itemsFrom(source, from, ready, unready));
    }

    /** Returns false if the item is wanted and does not fit. */
    private boolean addIfWanted(QueueView source, StoredItem item) {
        if (source.holdsDone()) {
            DoneItem done = DoneItem.read(source, item, reader, store, reply.stampNanos());
            return done == null
                    || isFilteredOut(queue, done.item())
                    || !(search.matches(done.item(), false)
                            || messageId.matches(queue, done.item())
                            || done.note().result().filter(search::matches).isPresent())
                    || reply.addDone(queue, done.item(), done.note());
        }
        boolean dead = source.id() != queue.id();
        ItemState state = source.tracked().stateOf(item);
        ItemState shown = dead ? ItemState.DEAD : state;
        if (!wants(shown) || isFilteredOut(source, item) || (dead && !DeadLetters.belongsTo(queue, source, item))) {
            return true;
        }
        StoredItem whole = reader.withBody(item);
        return !(search.matches(whole, state == ItemState.LEASED) || messageId.matches(source, whole))
                || reply.add(new WireWriter(128), source, whole, state, shown);
    }
}
