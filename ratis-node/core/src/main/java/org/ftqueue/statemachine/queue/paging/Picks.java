package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.ftqueue.api.ItemId;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.items.ItemIds;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.SqsTenants;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * Takes the items that a command names out of their parts. From level 4 on, the rest of a part stays one part that knows its gaps.
 * Below that, it is cut at each item. Keeps no items of the state.
 */
final class Picks {
    /** A picked item that is longer keeps its body on disk, so that a command with a thousand ids needs little heap. */
    private static final int LONGEST_PICKED_BYTES = 4 << 10;

    /** With the largest record and all parts that are left, so much of picked items still fits one command. */
    private static final int MOST_BYTES_AMONG_PARTS = 256 << 10;

    /** The same beside the gaps of one part. */
    private static final int MOST_BYTES = 832 << 10;

    /** More than a record takes in a command beside its body and extras. */
    private static final int RECORD_BYTES = 256;

    private final int queueId;
    private final ItemIds ids;
    private final ItemStore store;
    private final boolean keepsGaps;
    private final boolean picksAll;
    private final boolean readsTenants;
    private final NavigableSet<ItemId> wanted;
    private final NavigableSet<Long> ownNumbers = new TreeSet<>();

    Picks(QueueView queue, List<ItemId> wanted, ItemStore store, Moment now) {
        this(queue, wanted, store, now.indexes(), false);
    }

    /** Returns picks of as many of the first items as one command holds. They go to the index, so no body is written again. */
    static Picks ofFront(QueueView queue, ItemStore store) {
        return new Picks(queue, List.of(), store, true, true);
    }

    private Picks(QueueView queue, List<ItemId> wanted, ItemStore store, boolean keepsGaps, boolean picksAll) {
        this.picksAll = picksAll;
        this.readsTenants = FairSteps.readsTenants(queue);
        this.queueId = queue.id();
        this.ids = queue.ids();
        this.store = store;
        this.keepsGaps = keepsGaps;
        this.wanted = new TreeSet<>(wanted);
        wanted.stream().filter(id -> id.queueId() == queue.id()).forEach(id -> ownNumbers.add(id.number()));
    }

    /** Returns by how much the heap grows for this part at most, about. */
    long bytesOf(ColdPart part) {
        return Math.min(mostBytes(part), part.packedBytes() + (long) part.size() * RECORD_BYTES);
    }

    private long mostBytes(ColdPart part) {
        return keepsGaps ? Math.max(MOST_BYTES_AMONG_PARTS, MOST_BYTES - part.heldBytes()) : MOST_BYTES_AMONG_PARTS;
    }

    /** Returns the command after which no rest of the part seems to have a wanted item, or fewer do. */
    BacklogCommand of(ColdPart part, byte[] pack, List<ItemPack.Entry> items) {
        List<StoredItem> picked = new ArrayList<>();
        List<ColdPart> rest = new ArrayList<>();
        List<ItemPack.Entry> staying = new ArrayList<>();
        long leftBytes = mostBytes(part);
        for (ItemPack.Entry entry : items) {
            boolean picks = leftBytes > 0 && (picksAll || isWanted(entry.item()));
            if (!keepsGaps && !staying.isEmpty() && (picks || (leftBytes > 0 && followsGone(part, staying, entry)))) {
                rest.add(ColdPart.of(part.chunk(), staying));
                staying.clear();
                leftBytes -= picks ? 0 : RECORD_BYTES;
            }
            if (picks) {
                StoredItem item = tracked(part, pack, entry);
                picked.add(item);
                leftBytes -= item.partsHeldBytes() + RECORD_BYTES + labelBytes(item);
            } else {
                staying.add(entry);
            }
        }
        if (!staying.isEmpty()) {
            rest.add(ColdPart.of(part.chunk(), staying, keepsGaps));
        }
        return new BacklogCommand.Load(queueId, part.chunk(), part.first(), part.last(), new byte[0], picked, rest);
    }

    /** Items share their labels in the heap, but not in a command. */
    private static long labelBytes(StoredItem item) {
        StoredFailure failure = item.extras().failure();
        return Group.heldBytes(item.extras().group())
                + (failure == null ? 0 : failure.queue().utf8().length);
    }

    private boolean isWanted(StoredItem item) {
        ItemId id = item.extras().id();
        return wanted.contains(id == null ? ids.of(queueId, item.number()) : id) || ownNumbers.contains(item.number());
    }

    /** The number of a wanted item that is gone must lie between two parts. A part with one group knows its gaps. */
    private boolean followsGone(ColdPart part, List<ItemPack.Entry> before, ItemPack.Entry entry) {
        Long own = ownNumbers.lower(entry.item().number());
        return part.groups().only() == null
                && own != null
                && own > before.get(before.size() - 1).item().number();
    }

    private StoredItem tracked(ColdPart part, byte[] pack, ItemPack.Entry entry) {
        StoredItem item = readsTenants ? SqsTenants.grouped(entry.item(), store) : entry.item();
        int length = item.body().length();
        return StoredItem.of(
                item.number(),
                length > (picksAll ? 0 : LONGEST_PICKED_BYTES)
                        ? ColdBody.in(part.chunk(), pack, store.offsetOf(item.body()), length, 0)
                        : item.body(),
                entry.time().stampNanos(),
                item.pushedAtMillis(),
                item.extras());
    }
}
