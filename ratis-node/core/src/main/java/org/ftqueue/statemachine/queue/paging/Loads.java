package org.ftqueue.statemachine.queue.paging;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.ftqueue.api.Item;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is to be loaded of one queue, then reads it and writes the commands. It keeps no part of the state but the references.
 * Reads follow one another, so one load has one chunk in the heap beside its commands.
 */
final class Loads {

    /** A number and a length stand beside each body. */
    private static final int BESIDE_BODY_BYTES = 12;

    /** What an item takes in the heap beside its body, about, once it is tracked. */
    private static final int RECORD_BYTES = 256;

    /** Makes commands of what was read. */
    @FunctionalInterface
    private interface Use {
        void of(byte[] read) throws IOException;
    }

    /** Reads from one chunk, and adds the commands. */
    private record Step(ChunkName chunk, Supplier<CompletableFuture<?>> run) {}

    private final int queueId;

    private final @Nullable ChunkName knownMissing;
    private final ItemStore store;
    private final Chunks chunks;
    private final List<Step> steps = new ArrayList<>();
    private final List<BacklogCommand> last = new ArrayList<>();
    private final Map<ChunkName, BodyReads> bodyReads = new TreeMap<>();
    private long bytes;
    private boolean searches;

    // Filled by the steps, one after the other.
    private final List<byte[]> commands = new ArrayList<>();
    private final List<Long> numbers = new ArrayList<>();
    private final List<byte[]> bodies = new ArrayList<>();
    private int bodyBytes;

    // The chunk of the last part. Deletes at level 3 cut a chunk into many parts.
    private @Nullable ChunkName lastChunk;
    private byte[] lastPack = {};
    private List<ItemPack.Entry> lastItems = List.of();

    /** Whether the last read that failed was only slow, which says nothing about its chunk. */
    private boolean timedOut;

    Loads(QueueView queue, ItemStore store, Chunks chunks) {
        this.queueId = queue.id();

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
            return load(part, pack, List.of());
        }
        List<ItemPack.Entry> items = itemsOf(part);
        int count = 0;
        for (long sum = 0; count < mostItems && (count == 0 || sum < wantedBytes); count++) {
            sum += items.get(count).packedBytes();
        }
        List<ColdPart> rest = count == items.size()
                ? List.of()
                : List.of(ColdPart.of(
                        part.chunk(),
                        items.subList(count, items.size()),
                        part.groups().gaps().length > 0));
        return load(part, ItemPack.of(items.subList(0, count), store), rest);
    }

    private BacklogCommand load(ColdPart part, byte[] pack, List<ColdPart> rest) {
        return new BacklogCommand.Load(queueId, part.chunk(), part.first(), part.last(), pack, List.of(), rest);
    }

    /** Adds the items of a part that a command names. */
    void addPicked(ColdPart part, Picks picks) {
        bytes += picks.bytesOf(part);
        addStep(part, pack -> add(picks.of(part, pack, itemsOf(part))));
    }

    /** Adds the first items of a part of the list as tracked ones, whose bodies stay where they are. */
    void addToIndex(QueueView queue, ColdPart part) {
        addPicked(part, Picks.ofFront(queue, store));
    }

    private void addStep(ColdPart part, Use use) {
        steps.add(new Step(
                part.chunk(),
                () -> packOf(part.chunk()).thenAccept(pack -> {
                    try {
                        use.of(pack);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })));
    }

    private CompletableFuture<byte[]> packOf(ChunkName chunk) {
        return chunk.equals(lastChunk)
                ? CompletableFuture.completedFuture(lastPack)
                : chunks.read(chunk).thenApply(pack -> {
                    lastChunk = chunk;
                    lastPack = pack;
                    lastItems = List.of();
                    return pack;
                });
    }

    private List<ItemPack.Entry> itemsOf(ColdPart part) throws IOException {
        lastItems = lastItems.isEmpty() ? ItemPack.read(lastPack, store) : lastItems;
        return part.itemsAmong(lastItems);
    }

    /** Adds a tracked item, unless it is in the heap or was added before. */
    void addBody(StoredItem item) {
        if (item.body() instanceof ColdBody body
                && bodyReads.computeIfAbsent(body.chunk(), this::addReads).add(item.number(), body)) {
            bytes += body.storedBytes() + RECORD_BYTES;
        }
    }

    /** As {@link #addBody}, for an item that nobody waits for: its chunk is not tried again if it is missing. */
    void addAhead(StoredItem item) {
        if (item.body() instanceof ColdBody body && !body.chunk().equals(knownMissing)) {
            addBody(item);
        }
    }

    private BodyReads addReads(ChunkName chunk) {
        BodyReads reads = new BodyReads(chunk);
        steps.add(new Step(chunk, () -> reads.read(chunks, this::bodyRead)));
        return reads;
    }

    private void bodyRead(long number, byte[] read) {
        if (bodyBytes + read.length > Item.MAX_BYTES || bodies.size() == BacklogCommand.MAX_ELEMENTS) {
            endBodies();
        }
        numbers.add(number);
        bodies.add(read);
        bodyBytes += read.length + BESIDE_BODY_BYTES;
    }

    private void endBodies() {
        if (!bodies.isEmpty()) {
            add(new BacklogCommand.LoadBodies(queueId, numbers, bodies));
            numbers.clear();
            bodies.clear();
            bodyBytes = 0;
        }
    }

    /** Sets {@link Backlog.Load#searches}. */
    void markAsSearch() {
        searches = true;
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
        return steps.isEmpty() ? List.of() : List.of(new Backlog.Load(bytes, () -> read(fromHead), searches));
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
        return steps.get(index).run().get().handle((done, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause == null) {
                return succeeded + 1;
            } else if (!(cause instanceof IOException)) {
                throw new CompletionException(cause);
            }
            timedOut = cause instanceof InterruptedIOException;
            return succeeded;
        });
    }
}
