package org.ftqueue.statemachine.queue.paging;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.ItemIds;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is to be loaded of one queue, then reads it and writes the commands. It keeps no part of the state but the references.
 * Reads follow one another, so one load has one chunk in the heap beside its commands.
 */
final class Loads {

    /** A picked item that is longer keeps its body on disk, so that a command with a thousand ids needs little heap. */
    private static final int LONGEST_PICKED_BYTES = 4 << 10;

    /** With the largest record and all parts that are left, so much of picked items still fits one command. */
    private static final int MOST_PICKED_BYTES = 256 << 10;

    /** A number and a length stand beside each body. */
    private static final int BESIDE_BODY_BYTES = 12;

    /** What an item takes in the heap beside its body, about, once it is picked or loaded alone. */
    private static final int RECORD_BYTES = 256;

    /** Makes commands of what was read. */
    @FunctionalInterface
    private interface Use {
        void of(byte[] read) throws IOException;
    }

    private record Step(ChunkName chunk, Supplier<CompletableFuture<byte[]>> read, Use use) {}

    private final int queueId;
    private final ItemIds ids;
    private final @Nullable ChunkName knownMissing;
    private final ItemStore store;
    private final Chunks chunks;
    private final List<Step> steps = new ArrayList<>();
    private final List<BacklogCommand> last = new ArrayList<>();
    private long bytes;

    // Filled by the steps, one after the other.
    private final List<byte[]> commands = new ArrayList<>();
    private final List<Long> numbers = new ArrayList<>();
    private final List<byte[]> bodies = new ArrayList<>();
    private int bodyBytes;

    /** Whether the last read that failed was only slow, which says nothing about its chunk. */
    private boolean timedOut;

    Loads(QueueView queue, ItemStore store, Chunks chunks) {
        this.queueId = queue.id();
        this.ids = queue.ids();
        this.knownMissing = queue.missingChunk();
        this.store = store;
        this.chunks = chunks;
    }

    /** Returns by how much the heap will grow, about. */
    long bytes() {
        return bytes;
    }

    /** Adds the first items of a part, until they have so many bytes in the chunk; one at least. */
    void addFront(ColdPart part, long wantedBytes) {
        bytes += Math.min(wantedBytes + part.longestBytes(), part.packedBytes())
                        * part.loadedBytes()
                        / part.packedBytes()
                + RECORD_BYTES;
        addStep(part, pack -> add(front(part, pack, wantedBytes, part.size())));
    }

    /** Adds the first items of a group's part: so many, or fewer if they have so many bytes in the chunk; one at least. */
    void addOfGroup(ColdPart part, int wantedItems, long wantedBytes) {
        int items = Math.min(Math.min(wantedItems, part.size()), BacklogCommand.MOST_LOADED_OF_GROUP);
        bytes += Math.min(
                        Math.min(wantedBytes + part.longestBytes(), (long) items * part.longestBytes()),
                        part.packedBytes())
                + (long) items * RECORD_BYTES;
        addStep(part, pack -> add(front(part, pack, wantedBytes, items)));
    }

    private BacklogCommand front(ColdPart part, byte[] pack, long wantedBytes, int mostItems) throws IOException {
        if (wantedBytes >= part.packedBytes() && mostItems == part.size() && part.isWholeChunk()) {
            return load(part, pack, List.of(), List.of());
        }
        List<ItemPack.Entry> items = part.itemsIn(pack, store);
        int count = 0;
        for (long sum = 0; count < mostItems && (count == 0 || sum < wantedBytes); count++) {
            sum += items.get(count).packedBytes();
        }
        List<ColdPart> rest = new ArrayList<>();
        addRest(rest, part, items.subList(count, items.size()));
        return load(part, ItemPack.of(items.subList(0, count), store), List.of(), rest);
    }

    private BacklogCommand load(ColdPart part, byte[] pack, List<StoredItem> picked, List<ColdPart> rest) {
        return new BacklogCommand.Load(queueId, part.chunk(), part.first(), part.last(), pack, picked, rest);
    }

    private static void addRest(List<ColdPart> rest, ColdPart part, List<ItemPack.Entry> items) {
        if (!items.isEmpty()) {
            rest.add(ColdPart.of(part.chunk(), items));
        }
    }

    /** Adds the items of a part that have these ids. Afterwards, no part that is left of it seems to have one, or fewer do. */
    void addPicked(ColdPart part, List<ItemId> wanted) {
        bytes += Math.min(MOST_PICKED_BYTES, part.packedBytes() + (long) part.size() * RECORD_BYTES);
        addStep(part, pack -> add(picked(part, pack, wanted)));
    }

    private BacklogCommand picked(ColdPart part, byte[] pack, List<ItemId> wantedIds) throws IOException {
        NavigableSet<ItemId> wanted = new TreeSet<>(wantedIds);
        NavigableSet<Long> ownNumbers = new TreeSet<>();
        wanted.stream().filter(id -> id.queueId() == queueId).forEach(id -> ownNumbers.add(id.number()));
        List<ItemPack.Entry> items = part.itemsIn(pack, store);
        List<StoredItem> picked = new ArrayList<>();
        List<ColdPart> rest = new ArrayList<>();
        int from = 0;
        int pickedBytes = 0;
        for (int at = 0; at < items.size() && pickedBytes < MOST_PICKED_BYTES; at++) {
            StoredItem item = items.get(at).item();
            ItemId id = item.extras().id() == null
                    ? ids.of(queueId, item.number())
                    : item.extras().id();
            Long ownBefore = ownNumbers.lower(item.number());
            if (wanted.contains(id) || ownNumbers.contains(item.number())) {
                addRest(rest, part, items.subList(from, at));
                StoredItem tracked = tracked(part, pack, items.get(at));
                picked.add(tracked);
                pickedBytes += (int) tracked.partsHeldBytes() + RECORD_BYTES;
                from = at + 1;
            } else if (at > from
                    && part.groups().only() == null
                    && ownBefore != null
                    && ownBefore > items.get(at - 1).item().number()) {
                // An item that is gone: its number must lie between two parts. A part with one group knows its gaps.
                addRest(rest, part, items.subList(from, at));
                pickedBytes += RECORD_BYTES;
                from = at;
            }
        }
        addRest(rest, part, items.subList(from, items.size()));
        return load(part, new byte[0], picked, rest);
    }

    private StoredItem tracked(ColdPart part, byte[] pack, ItemPack.Entry entry) {
        StoredItem item = entry.item();
        int length = item.body().length();
        Body body = length > LONGEST_PICKED_BYTES
                ? ColdBody.in(part.chunk(), pack, store.offsetOf(item.body()), length)
                : item.body();
        return StoredItem.of(item.number(), body, entry.time().stampNanos(), item.pushedAtMillis(), item.extras());
    }

    private void addStep(ColdPart part, Use use) {
        steps.add(new Step(part.chunk(), () -> chunks.read(part.chunk()), use));
    }

    /** Adds the body of a tracked item. */
    void addBody(long number, ColdBody body) {
        bytes += body.length() + BESIDE_BODY_BYTES;
        steps.add(new Step(
                body.chunk(), () -> chunks.read(body.chunk(), body.offset(), body.length(), body.crc()), read -> {
                    if (bodyBytes + read.length > Item.MAX_BYTES || bodies.size() == BacklogCommand.MAX_ELEMENTS) {
                        endBodies();
                    }
                    numbers.add(number);
                    bodies.add(read);
                    bodyBytes += read.length + BESIDE_BODY_BYTES;
                }));
    }

    private void endBodies() {
        if (!bodies.isEmpty()) {
            add(new BacklogCommand.LoadBodies(queueId, numbers, bodies));
            numbers.clear();
            bodies.clear();
            bodyBytes = 0;
        }
    }

    /** Adds a command that follows the loads. */
    void addLast(BacklogCommand command) {
        last.add(command);
    }

    private void add(BacklogCommand command) {
        commands.add(command.encode(store));
    }

    /**
     * Returns the load as a list of one, or an empty list if nothing was added.
     *
     * @param fromHead whether the reads follow the ready items, so that they end at the first that fails, and the queue is stalled there
     */
    List<Backlog.Load> finish(boolean fromHead) {
        return steps.isEmpty() ? List.of() : List.of(new Backlog.Load(bytes, () -> read(fromHead)));
    }

    private CompletableFuture<Backlog.Loaded> read(boolean fromHead) {
        CompletableFuture<Integer> done = CompletableFuture.completedFuture(0);
        for (int i = 0; i < steps.size(); i++) {
            int index = i;
            done = done.thenCompose(
                    count -> fromHead && count < index ? CompletableFuture.completedFuture(count) : run(index, count));
        }
        return done.thenApply(count -> {
            endBodies();
            // At once, so that a request for many items gets those before it while they are in the heap.
            if (count < steps.size()
                    && fromHead
                    && !timedOut
                    && !steps.get(count).chunk().equals(knownMissing)) {
                add(new BacklogCommand.Stall(queueId, steps.get(count).chunk()));
            }
            last.forEach(this::add);
            return new Backlog.Loaded(commands, count == steps.size());
        });
    }

    /** Returns how many steps have succeeded, of which so many did before this one. */
    private CompletableFuture<Integer> run(int index, int succeeded) {
        Step step = steps.get(index);
        return step.read().get().handle((read, unavailable) -> {
            if (unavailable != null) {
                Throwable cause = unavailable instanceof CompletionException ? unavailable.getCause() : unavailable;
                timedOut = cause instanceof InterruptedIOException;
                return succeeded;
            }
            try {
                step.use().of(read);
                return succeeded + 1;
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        });
    }
}
