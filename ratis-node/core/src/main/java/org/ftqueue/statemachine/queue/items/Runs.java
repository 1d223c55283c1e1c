package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import org.ftqueue.api.ItemId;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The extras of {@link FreshItems}: one record for each run of neighbours that are equal but for their consecutive ids. Items without
 * extras have none. Immutable.
 *
 * <p>Invariant: a run's items that are still in the list are its last ones, and at least one. So runs are keyed by their last items:
 * removing the head of the list changes nothing until a run ends, and the run of a present id is the first that ends at or after it.
 *
 * @param byNumber  by the number of the last item
 * @param byId      that number by the id of the last item, for runs that came from elsewhere
 * @param head      the first of {@code byNumber}, which each delivery asks for several times; null if there is none
 * @param heldBytes of heap
 */
public record Runs(
        TreePMap<Long, Run> byNumber,
        TreePMap<ItemId, Long> byId,
        @Nullable Run head,
        long heldBytes) {
    static final Runs NONE = new Runs(TreePMap.empty(), TreePMap.empty(), null, 0);

    /** What {@link #numberOf} returns for an id that no run has. */
    static final long ABSENT = -1;

    private static final long BYTES_PER_RUN = HeapSize.TREE_NODE + HeapSize.BOXED_LONG + 40;

    /**
     * Items from {@code first} through {@code last}.
     *
     * @param pushedAtMillis time of day of their first push, if they came from elsewhere
     * @param extras         of the last item
     */
    public record Run(long first, long last, long pushedAtMillis, ItemExtras extras) {
        ItemExtras extrasOf(long number) {
            return extras.plus(number - last);
        }

        private long heldBytes() {
            return BYTES_PER_RUN
                    + extras.heldBytes()
                    + (extras.id() == null ? 0 : HeapSize.TREE_NODE)
                    + Group.heldBytes(extras.group());
        }
    }

    /** Returns the run of an item that is in the list; null if it has no extras. */
    @Nullable
    Run of(long number) {
        if (head == null || number < head.first()) {
            return null;
        } else if (number <= head.last()) {
            return head;
        }
        Map.Entry<Long, Run> entry = byNumber.ceilingEntry(number);
        return entry != null && entry.getValue().first() <= number ? entry.getValue() : null;
    }

    /** Returns the number of the item with this id, or {@link #ABSENT}. It may have left the head of the list since. */
    long numberOf(ItemId id) {
        Map.Entry<ItemId, Long> entry = byId.ceilingEntry(id);
        if (entry == null || entry.getKey().era() != id.era() || entry.getKey().queueId() != id.queueId()) {
            return ABSENT;
        }
        long number = entry.getValue() - (entry.getKey().number() - id.number());
        Run run = byNumber.get(entry.getValue());
        return run != null && number >= run.first() ? number : ABSENT;
    }

    /** Returns these with items that were added at the end of the list. */
    Runs appended(Run added) {
        Run previous = byNumber.get(added.first() - 1);
        boolean goesOn = previous != null
                && previous.pushedAtMillis() == added.pushedAtMillis()
                && previous.extrasOf(added.last()).equals(added.extras());
        return previous != null && goesOn
                ? without(previous)
                        .with(new Run(previous.first(), added.last(), added.pushedAtMillis(), added.extras()))
                : with(added);
    }

    /** Returns these without the item that was the head of the list. */
    Runs withoutHead(long number) {
        return head != null && head.last() == number ? without(head) : this;
    }

    /** Returns these without an item that is not the head of the list. */
    Runs withoutLater(long number) {
        Run run = of(number);
        if (run == null) {
            return this;
        }
        Runs rest = without(run);
        if (number > run.first()) {
            rest = rest.with(new Run(run.first(), number - 1, run.pushedAtMillis(), run.extrasOf(number - 1)));
        }
        return number < run.last()
                ? rest.with(new Run(number + 1, run.last(), run.pushedAtMillis(), run.extras()))
                : rest;
    }

    private Runs with(Run run) {
        ItemId id = run.extras().id();
        Long last = run.last();
        return new Runs(
                byNumber.plus(last, run),
                id == null ? byId : byId.plus(id, last),
                head == null || run.last() < head.last() ? run : head,
                heldBytes + run.heldBytes());
    }

    private Runs without(Run run) {
        if (byNumber.size() == 1) {
            return NONE;
        }
        ItemId id = run.extras().id();
        TreePMap<Long, Run> rest = byNumber.minus(run.last());
        return new Runs(
                rest, id == null ? byId : byId.minus(id), rest.firstEntry().getValue(), heldBytes - run.heldBytes());
    }

    // ---- snapshots

    void writeTo(DataOutputStream out, RecordFormat format) throws IOException {
        out.writeInt(byNumber.size());
        for (Run run : byNumber.values()) {
            out.writeLong(run.first());
            out.writeLong(run.last());
            out.writeLong(run.pushedAtMillis());
            format.write(out, run.extras());
        }
    }

    static Runs read(DataInputStream in, RecordFormat format) throws IOException {
        Runs runs = NONE;
        for (int left = SnapshotFormat.readCount(in, "runs", Integer.MAX_VALUE); left > 0; left--) {
            runs = runs.with(new Run(in.readLong(), in.readLong(), in.readLong(), format.readExtras(in)));
        }
        return runs;
    }
}
