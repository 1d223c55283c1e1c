package org.ftqueue.statemachine.queue.view;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.ftqueue.api.ItemId;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.FreshListView;
import org.ftqueue.statemachine.queue.items.GroupItems;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.items.Lookahead;
import org.ftqueue.statemachine.queue.items.PackDirectory;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.state.ColdIds;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.FailureNote;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;

/** Reads items of frozen queues for one listing or one status, also from chunks. It blocks, so apply must never use it. For one thread. */
public final class ColdReader {

    /** Other slow answers of the node wait meanwhile. */
    private static final long PATIENCE_MILLIS = 1_000;

    /** A single body costs a call to the disk, and counts as at least so much. */
    private static final int LEAST_READ_BYTES = 2 << 10;

    private static final int MOST_AHEAD_BYTES = 256 << 10;
    private static final long AHEAD_MILLIS = 50;

    /** A chunk was not to be had in time. It may also have been deleted since the queues were frozen. */
    public static final class Unavailable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unavailable(ChunkName chunk, Throwable cause) {
            super("chunk " + chunk + " cannot be read just now; send this request again", cause);
        }
    }

    private final Chunks chunks;
    private final ItemStore store;
    private final @Nullable PackDirectories directories;
    private final Map<ColdBody, CompletableFuture<byte[]>> ahead = new LinkedHashMap<>();
    private long readBytes;

    // Deletes at level 3 cut a chunk into many parts.
    private @Nullable ChunkName lastChunk;
    private List<ItemPack.Entry> lastItems = List.of();

    /** Creates a reader of whole chunks. */
    public ColdReader(Chunks chunks, ItemStore store) {
        this(chunks, store, null);
    }

    /** Creates a reader that finds single items with these directories, and adds to them. */
    ColdReader(Chunks chunks, ItemStore store, @Nullable PackDirectories directories) {
        this.directories = directories;
        this.chunks = chunks;
        this.store = store;
    }

    /** Returns how much was read so far. */
    long readBytes() {
        return readBytes;
    }

    /** Returns the item with its body in the heap. */
    StoredItem withBody(StoredItem item) {
        if (!(item.body() instanceof ColdBody cold)) {
            return item;
        }
        CompletableFuture<byte[]> begun = ahead.remove(cold);
        return FailureNote.loaded(item, await(cold.chunk(), begun == null ? bodyOf(cold) : begun), store);
    }

    /**
     * Reads the bodies of the first items for {@link #withBody}, and returns all the items. Each read starts the next, and this thread
     * waits only for the last, since waking a thread costs more than a read from the page cache.
     */
    private Iterator<StoredItem> readAhead(Iterator<StoredItem> items, int count) {
        List<StoredItem> first = new ArrayList<>();
        CompletableFuture<Boolean> start = new CompletableFuture<>();
        CompletableFuture<?> last = start;
        long bytes = 0;
        while (first.size() < count && bytes < MOST_AHEAD_BYTES && items.hasNext()) {
            StoredItem item = items.next();
            first.add(item);
            if (item.body() instanceof ColdBody cold) {
                CompletableFuture<byte[]> read = last.thenCompose(done -> bodyOf(cold));
                ahead.put(cold, read);
                last = read.handle((body, failure) -> true);
                bytes += cold.storedBytes();
            }
        }
        start.complete(true);
        try {
            last.get(AHEAD_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException slow) {
            // Each body that is needed has its own timeout. See await for an interrupt.
        }
        return byNumber(first.iterator(), items);
    }

    private CompletableFuture<byte[]> bodyOf(ColdBody cold) {
        return chunks.read(cold.chunk(), cold.offset(), cold.storedBytes(), cold.crc());
    }

    /** Returns the item with this id, wherever it is in the queue, or null. */
    @Nullable
    StoredItem find(QueueView queue, ItemId id) {
        StoredItem known = queue.find(id);
        if (known != null) {
            return known;
        }
        ColdPart likely = queue.holdsDone() ? ColdIds.likelyPart(queue.fresh().cold(), id) : null;
        StoredItem found = likely == null ? null : findIn(List.of(likely), queue, id);
        return found != null
                ? found
                : findIn(ColdIds.partsWith(queue, List.of(id)).values(), queue, id);
    }

    private @Nullable StoredItem findIn(Collection<ColdPart> parts, QueueView queue, ItemId id) {
        boolean own = id.queueId() == queue.id();
        for (ColdPart part : parts) {
            StoredItem found = findIn(
                    part,
                    block -> (own && block.covers(id.number())) || block.moved().has(id),
                    item -> !item.extras().has(Ties.BODY_OF_DONE)
                            && queue.idOf(item).equals(id));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Returns the item of a list that has this number, or null. */
    @Nullable
    StoredItem find(FreshListView list, long number) {
        Map.Entry<Long, ColdPart> cold = list.cold().ceilingEntry(number);
        return cold != null && cold.getValue().ceiling(number) == number
                ? findIn(cold.getValue(), block -> block.covers(number), item -> item.number() == number)
                : list.get(number);
    }

    /** Reads only the blocks that may have the item, if the chunk has a directory. */
    private @Nullable StoredItem findIn(
            ColdPart part, Predicate<PackDirectory.Block> mayHave, Predicate<StoredItem> wanted) {
        PackDirectory directory = directories == null ? null : directories.get(part.chunk());
        List<ItemPack.Entry> items = directory == null
                ? itemsOf(part)
                : directory.blocks().stream()
                        .filter(mayHave)
                        .flatMap(block -> itemsOf(part.chunk(), block).stream())
                        .toList();
        for (ItemPack.Entry entry : items) {
            long number = entry.item().number();
            if (wanted.test(entry.item()) && part.covers(number) && part.ceiling(number) == number) {
                return entry.item();
            }
        }
        return null;
    }

    private List<ItemPack.Entry> itemsOf(ChunkName chunk, PackDirectory.Block block) {
        CompletableFuture<byte[]> records = read(chunk, block.records());
        CompletableFuture<byte[]> bodies = read(chunk, block.bodies());
        try {
            return block.items(await(chunk, records), await(chunk, bodies), store);
        } catch (IOException e) {
            throw new Unavailable(chunk, e);
        }
    }

    private CompletableFuture<byte[]> read(ChunkName chunk, PackDirectory.Range range) {
        return chunks.read(chunk, range.offset(), range.length(), range.crc());
    }

    /** Returns the ready items, the others or both, in their order from this number on. */
    public Iterator<StoredItem> itemsFrom(QueueView queue, long number, boolean ready, boolean unready) {
        if (number >= queue.pushed()) {
            return Collections.emptyIterator();
        }
        return byNumber(
                ready
                        ? byNumber(
                                byNumber(
                                        from(queue.fresh(), number),
                                        from(queue.groups().parts().values(), number)),
                                byNumber(
                                        queue.tracked().from(Standing.DELIVERABLE, number),
                                        queue.tracked().from(Standing.HELD_BACK, number)))
                        : Collections.emptyIterator(),
                unready ? queue.tracked().from(Standing.UNREADY, number) : Collections.emptyIterator());
    }

    /** The same for one group of a fair queue. It reads the bodies of up to {@code count} ready items ahead. */
    Iterator<StoredItem> itemsFrom(GroupItems group, long number, int count, boolean ready, boolean unready) {
        return byNumber(
                ready
                        ? byNumber(
                                readAhead(group.ready(number), count),
                                from(group.parts().toList(), number))
                        : Collections.emptyIterator(),
                unready ? group.unready(number) : Collections.emptyIterator());
    }

    /** Returns the items of a list from this number on. A chunk is read when its first item is asked for. */
    Iterator<StoredItem> from(FreshListView list, long number) {
        return new Iterator<>() {
            private Iterator<StoredItem> part = Collections.emptyIterator();

            /** No part with a lower key is left; negative after the tail. */
            private long nextKey = number;

            @Override
            public boolean hasNext() {
                while (!part.hasNext() && nextKey >= 0) {
                    long key = list.keyFrom(nextKey);
                    Map.Entry<Long, ColdPart> cold = list.cold().ceilingEntry(nextKey);
                    if (cold != null && cold.getKey() < key) {
                        key = cold.getKey();
                        part = itemsOf(cold.getValue()).stream()
                                .map(ItemPack.Entry::item)
                                .filter(item -> item.number() >= number)
                                .iterator();
                    } else {
                        part = list.at(key).from(number);
                    }
                    nextKey = key == FreshList.TAIL_KEY ? -1 : key + 1;
                }
                return part.hasNext();
            }

            @Override
            public StoredItem next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return part.next();
            }
        };
    }

    /** Returns the items in the parts of groups from this number on. A chunk is read when its first item is asked for. */
    private Iterator<StoredItem> from(Collection<ColdPart> ofGroups, long number) {
        PriorityQueue<Next> parts = new PriorityQueue<>(Comparator.comparingLong(Next::number));
        for (ColdPart part : ofGroups) {
            if (part.last() >= number) {
                parts.add(new Next(part.ceiling(number), part, List.of()));
            }
        }
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !parts.isEmpty();
            }

            @Override
            public StoredItem next() {
                Next first = parts.remove();
                List<ItemPack.Entry> items = first.rest().isEmpty()
                        ? itemsOf(first.part()).stream()
                                .filter(entry -> entry.item().number() >= number)
                                .toList()
                        : first.rest();
                if (items.size() > 1) {
                    parts.add(new Next(items.get(1).item().number(), first.part(), items.subList(1, items.size())));
                }
                return items.get(0).item();
            }
        };
    }

    /**
     * The next item of a part.
     *
     * @param rest that item and those after it; empty until the chunk is read
     */
    private record Next(long number, ColdPart part, List<ItemPack.Entry> rest) {}

    private List<ItemPack.Entry> itemsOf(ColdPart part) {
        try {
            if (!part.chunk().equals(lastChunk)) {
                byte[] pack = await(part.chunk(), chunks.read(part.chunk()));
                lastItems = ItemPack.read(pack, store);
                lastChunk = part.chunk();
                if (directories != null && pack.length > PackDirectory.BLOCK_BYTES) {
                    directories.offer(lastChunk, () -> PackDirectory.of(pack, lastItems, store));
                }
            }
            return part.itemsAmong(lastItems);
        } catch (IOException e) {
            throw new Unavailable(part.chunk(), e);
        }
    }

    private byte[] await(ChunkName chunk, CompletableFuture<byte[]> read) {
        try {
            byte[] bytes = read.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
            readBytes += Math.max(LEAST_READ_BYTES, bytes.length);
            return bytes;
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            // An interrupt means that the node stops, and its executor knows that without the flag.
            throw new Unavailable(chunk, e);
        }
    }

    private static Iterator<StoredItem> byNumber(Iterator<StoredItem> one, Iterator<StoredItem> other) {
        return Lookahead.merge(StoredItem.BY_NUMBER, one, other);
    }
}
