package org.ftqueue.statemachine.queue.items;

import java.util.Iterator;
import java.util.stream.Stream;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Finds the items of one group of a fair queue, at a cost that does not depend on the other groups' items. Changes nothing. */
public record GroupItems(TrackedItemsView tracked, FairGroup group) {

    /** Returns its ready tracked items from this number on, in their order. */
    public Lookahead<StoredItem> ready(long from) {
        return itemsOf(group.ready(), from);
    }

    /** Returns its leased and delayed items from this number on, in their order. */
    public Lookahead<StoredItem> unready(long from) {
        return itemsOf(group.unreadyNumbers(), from);
    }

    private Lookahead<StoredItem> itemsOf(PackedRows numbers, long from) {
        Iterator<Row> rows =
                RowSearch.byKey(numbers, node -> node.last >= from, (row, base) -> row.key(base.key()) >= from);
        return new Lookahead<>(
                () -> rows.hasNext() ? tracked.existing(rows.next().key()) : null);
    }

    /** Returns its parts on disk, which hold its other ready items, in the order of their first numbers. */
    public Stream<ColdPart> parts() {
        Groups groups = tracked.groups();
        return group.name() == null
                ? Stream.empty()
                : groups.get(group.name()).parts().stream()
                        .filter(first -> !tracked.unconverted().has(first))
                        .map(groups::part);
    }

    /** Returns the lowest number of an item in any state, or {@link StoredItem#NO_NUMBER}. */
    public long first() {
        return Math.min(group.first(), group.unreadyNumbers().first);
    }

    /** Returns since when its first ready items have been ready, tracked or on disk; {@link Deadline#NEVER} if it has none. */
    public long readySinceNanos() {
        StoredItem first = ready(0).peek();
        return Math.min(
                first == null ? Deadline.NEVER : first.readyAtNanos(),
                parts().findFirst().map(ColdPart::sinceNanos).orElse(Deadline.NEVER));
    }
}
