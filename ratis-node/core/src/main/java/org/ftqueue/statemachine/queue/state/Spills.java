package org.ftqueue.statemachine.queue.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.ChunkBytes;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Conversion;
import org.ftqueue.statemachine.queue.items.FreshItems;
import org.ftqueue.statemachine.queue.items.FreshItemsView;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.items.TrackedItems;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.FailureNote;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.SqsTenants;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link BacklogCommand}s. None changes which items wait in a queue, their order or their records. The leader wrote each from an
 * earlier state, so whatever no longer fits is left out.
 */
public final class Spills {

    private final QueueTable queues;
    private final ItemStore store;
    private final Chunks chunks;

    public Spills(QueueTable queues, ItemStore store, Chunks chunks) {
        this.queues = queues;
        this.store = store;
        this.chunks = chunks;
    }

    /**
     * Applies one command.
     *
     * @throws IOException if it is malformed; nothing has changed then
     */
    public void apply(byte[] bytes) throws IOException {
        BacklogCommand command = BacklogCommand.decode(bytes, store);
        Queue queue = queues.writeById(command.queueId());
        if (command instanceof BacklogCommand.Evict evict) {
            evict(queue, evict);
            return;
        } else if (queue == null) {
            return;
        }
        if (command instanceof BacklogCommand.Spill spill) {
            spill(queue.freshToPage(), spill);
        } else if (command instanceof BacklogCommand.SpillBodies spill) {
            spillBodies(queue.id(), queue.trackedToPage(), spill.numbers());
        } else if (command instanceof BacklogCommand.SpillGroup spill) {
            spillGroup(queue.trackedToPage(), spill);
        } else if (command instanceof BacklogCommand.Load load) {
            load(queue, load);
        } else if (command instanceof BacklogCommand.LoadBodies load) {
            loadBodies(queue, load);
        } else if (command instanceof BacklogCommand.Stall stall) {
            queue.setMissingChunk(stall.chunk());
            BlockedGroups.stall(queue, stall.chunk());
        } else if (!queues.follows(LevelRule.TRACKED_ITEMS_ON_DISK)) {
            throw new IOException("it needs level 4");
        } else if (command instanceof BacklogCommand.Relist relist) {
            if (queue.kind().usesList()) {
                new Relisting(queue.freshToPage(), queue.trackedToPage(), relist).apply(store);
            }
        } else {
            queue.setMostHeldBack(((BacklogCommand.LimitSearch) command).mostHeldBack());
        }
    }

    private void evict(@Nullable Queue queue, BacklogCommand.Evict evict) {
        if (evict.queueId() == 0) {
            queues.setBatches(queues.batches().withFinishedAtMost(evict.kept()));
        } else if (queue != null && queue.holdsDone()) {
            new DoneItems(queues).evict(queue, evict.kept());
        }
    }

    // ---- to disk

    private void spill(FreshList list, BacklogCommand.Spill spill) {
        int chunkBytes = Math.min(spill.chunkBytes(), Item.MAX_BYTES);
        long leftBytes = spill.mostBytes();
        while (leftBytes > 0) {
            ItemPack pack = pack(list, spill, chunkBytes);
            if (pack.entries().isEmpty()) {
                return;
            }
            list.addCold(store(pack));
            leftBytes -= pack.length();
        }
    }

    private ColdPart store(ItemPack pack) {
        return ColdPart.of(add(pack.parts()), pack.entries())
                .countedAs(ties -> EndedBatches.countedTies(queues.context(), ties));
    }

    /** Removes neighbouring items from the heap, as many as one chunk takes. */
    private ItemPack pack(FreshList list, BacklogCommand.Spill spill, int chunkBytes) {
        ItemPack pack = new ItemPack(store);
        long key = list.keyFrom(spill.fromKey());
        Long nextCold = list.cold().higherKey(key);
        long lastKey = nextCold == null ? spill.toKey() : Math.min(nextCold, spill.toKey());
        while (key <= lastKey) {
            FreshItemsView part = list.at(key);
            if (part.size() == 0 || !pack.add(part.firstItem(), part.firstTime(), chunkBytes)) {
                break;
            }
            list.removeFirstOf(key);
            key = list.keyFrom(key);
        }
        return pack;
    }

    private void spillGroup(TrackedItems tracked, BacklogCommand.SpillGroup spill) {
        int chunkBytes = Math.min(spill.chunkBytes(), Item.MAX_BYTES);
        ItemPack pack = new ItemPack(store);
        LongUnaryOperator after = tracked.numbersOf(spill.group());
        long last = Math.min(spill.last(), StoredItem.NO_NUMBER - 1);
        for (long number = after.applyAsLong(spill.first() - 1); number <= last; number = after.applyAsLong(number)) {
            StoredItem item = tracked.existing(number);
            if (tracked.isWaiting(item) && !pack.add(item, ItemPack.Entry.timeOf(item), chunkBytes)) {
                replace(tracked, pack);
                pack = new ItemPack(store);
                pack.add(item, ItemPack.Entry.timeOf(item), chunkBytes);
            }
        }
        replace(tracked, pack);
    }

    private void replace(TrackedItems tracked, ItemPack pack) {
        if (!pack.entries().isEmpty()) {
            tracked.addPart(store(pack));
            pack.entries().forEach(entry -> tracked.remove(entry.item()));
        }
    }

    private void spillBodies(int queueId, TrackedItems tracked, List<Long> numbers) {
        boolean notes = queues.follows(LevelRule.TRACKED_ITEMS_ON_DISK);
        List<StoredItem> items = new ArrayList<>();
        int length = 0;
        for (long number : new TreeSet<>(numbers)) {
            StoredItem item = tracked.inHeap().get(number);
            if (item != null
                    && (notes || (item.hasMovableBody() && !tracked.isWaiting(item)))
                    && length + storedBytes(item, notes) <= ChunkName.MAX_BYTES) {
                items.add(item);
                length += storedBytes(item, notes);
            }
        }
        if (items.isEmpty()) {
            return;
        }
        byte[] bytes = new byte[length];
        int at = 0;
        for (StoredItem item : items) {
            store.copy(item.body(), bytes, at);
            if (notes) {
                System.arraycopy(
                        FailureNote.of(item), 0, bytes, at + item.body().length(), FailureNote.length(item));
            }
            at += storedBytes(item, notes);
        }
        ChunkName chunk = add(ChunkBytes.of(bytes));
        at = 0;
        for (StoredItem item : items) {
            ColdBody place = ColdBody.in(chunk, bytes, at, item.body().length(), notes ? FailureNote.length(item) : 0);
            queues.jobEvents().spilled(queueId, item);
            tracked.relocate(item, FailureNote.stored(item, place));
            at += place.storedBytes();
        }
    }

    private static int storedBytes(StoredItem item, boolean withNote) {
        return item.body().length() + (withNote ? FailureNote.length(item) : 0);
    }

    private ChunkName add(ChunkBytes bytes) {
        ChunkName name = bytes.name(queues.nextChunkNumber());
        chunks.add(name, bytes);
        return name;
    }

    // ---- back into the heap

    private void load(Queue queue, BacklogCommand.Load load) throws IOException {
        FreshList list = queue.freshToPage();
        ColdPart part = queue.partAt(load.first());
        if (part == null || !part.chunk().equals(load.chunk()) || part.last() != load.last()) {
            return;
        }
        List<ItemPack.Entry> front = load.pack().length == 0 ? List.of() : ItemPack.read(load.pack(), store);
        if (queues.follows(LevelRule.OUTDATED_LOAD_IGNORED)
                && front.size()
                                + load.picked().size()
                                + load.rest().stream().mapToInt(ColdPart::size).sum()
                        > part.size()) {
            // Items were picked from its middle since this load was planned.
            return;
        }
        requireSameItems(part, front, load);
        boolean ofGroup = queue.groups().parts().containsKey(part.first());
        if (ofGroup && front.size() > BacklogCommand.MOST_LOADED_OF_GROUP) {
            // It was planned while the part was in the list.
            return;
        }
        if (ofGroup) {
            List<StoredItem> items =
                    new ArrayList<>(front.stream().map(ItemPack.Entry::tracked).toList());
            items.addAll(load.picked());
            queue.trackedToPage().replacePart(part, items, load.rest());
            loaded(queue, part.chunk());
            return;
        }
        queue.unlink(part);
        if (!front.isEmpty()) {
            list.addLoaded(front.get(front.size() - 1).item().number(), FreshItems.of(front, store));
        }
        load.rest().forEach(list::addCold);
        if (queue.isConverting()) {
            // Items from the head of the list then join their groups in one step.
            conversionOf(queue).skipGap();
        }
        load.picked().forEach(item -> queue.trackedToPage().addReady(withTenant(queue, item)));
        loaded(queue, part.chunk());
    }

    /** Returns one step of a conversion, which also changes only the form of items. */
    static Conversion conversionOf(Queue queue) {
        return new Conversion(
                queue.freshToPage(), queue.trackedToPage(), FairSteps.stopsAt(queue), item -> withTenant(queue, item));
    }

    private static StoredItem withTenant(Queue queue, StoredItem item) {
        return FairSteps.readsTenants(queue) ? SqsTenants.grouped(item, queue.store()) : item;
    }

    /** A fault of the leader must not cost items. */
    private static void requireSameItems(ColdPart part, List<ItemPack.Entry> front, BacklogCommand.Load load)
            throws IOException {
        List<StoredItem> single = new ArrayList<>(load.picked());
        front.forEach(entry -> single.add(entry.item()));
        long size = single.size();
        long bytes = 0;
        boolean inRange = true;
        Label group = part.groups().only();
        for (StoredItem item : single) {
            bytes += item.body().length();
            inRange &= part.covers(item.number())
                    && (group == null || Objects.equals(group, item.extras().group()));
        }
        for (ColdPart rest : load.rest()) {
            size += rest.size();
            bytes += rest.bytes();
            inRange &= part.covers(rest.first())
                    && part.covers(rest.last())
                    && (group == null || Objects.equals(group, rest.groups().only()));
        }
        if (size != part.size() || bytes != part.bytes() || !inRange) {
            throw new IOException("a load has other items than chunk " + part.chunk());
        }
    }

    private void loadBodies(Queue queue, BacklogCommand.LoadBodies load) {
        boolean awaited = FairSteps.awaitsBody(queue);
        for (int i = 0; i < Math.min(load.numbers().size(), load.bodies().size()); i++) {
            StoredItem item = queue.tracked().onDisk().get(load.numbers().get(i));
            byte[] body = load.bodies().get(i);
            if (item != null && item.body() instanceof ColdBody cold && cold.matches(body)) {
                queue.trackedToPage().relocate(item, FailureNote.loaded(item, body, store));
                loaded(queue, cold.chunk());
            }
        }
        if (awaited) {
            // At once, or the bodies could go back to disk unread.
            FairSteps.convert(queue, FairSteps.MOST_STEPS);
        }
    }

    private static void loaded(Queue queue, ChunkName chunk) {
        if (chunk.equals(queue.missingChunk())) {
            BlockedGroups.endStall(queue);
        }
    }
}
