package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TrackedItems;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.FailureNote;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Adds the tracked items of one frozen queue to a {@link SpillPlan}, apart from the {@link Upcoming} ones. Used for one plan. */
final class TrackedSpills {
    /** More than the bodies that any one request needs. */
    private static final long MOST_KEPT_BYTES = 4 << 20;

    private final QueueView queue;
    private final TrackedItemsView tracked;
    private final SpillPlan plan;
    private final boolean indexes;

    /** The numbers of the items that stay in the heap, or are in a command already. */
    private final Set<Long> settled = new LinkedHashSet<>();

    private int keptWaiting;

    /**
     * Chooses what stays.
     *
     * @param keptBytes   see {@link Backlog.View#spills}
     * @param keptWaiting how many waiting items may stay
     */
    TrackedSpills(QueueView queue, SpillPlan plan, Moment now, long keptBytes, int keptWaiting) {
        this.queue = queue;
        this.tracked = queue.tracked();
        this.plan = plan;
        this.indexes = now.indexes();
        this.keptWaiting = queue.ordersGroups() ? keptWaiting : Integer.MAX_VALUE;
        if (keptBytes > 0) {
            Upcoming.of(queue, now, Math.min(keptBytes / 2, MOST_KEPT_BYTES), Upcoming.Reach.KEPT)
                    .forEach(this::keep);
        }
        if (keptBytes == Backlog.KEEP_ALL) {
            keepFirst(Standing.DELIVERABLE, tracked.firstColdReadyNumber());
            keepFirst(Standing.HELD_BACK, StoredItem.NO_NUMBER);
            now.rewritten().getOrDefault(queue.id(), List.of()).stream()
                    .map(queue::find)
                    .filter(Objects::nonNull)
                    .forEach(item -> settled.add(item.number()));
        }
    }

    private void keep(StoredItem item) {
        if (!settled.contains(item.number()) && (!tracked.isWaiting(item) || keptWaiting-- > 0)) {
            settled.add(item.number());
        }
    }

    /** Keeps what may have been loaded for a request that needs several loads. */
    private void keepFirst(Standing standing, long below) {
        long bytes = 0;
        for (Iterator<StoredItem> items = tracked.inHeap().from(standing, 0);
                items.hasNext() && bytes < MOST_KEPT_BYTES; ) {
            StoredItem item = items.next();
            if (item.number() >= below) {
                return;
            }
            bytes += item.body().length() + Integer.BYTES;
            if (item.number() < firstPartOfGroup(item)) {
                keep(item);
            }
        }
    }

    private long firstPartOfGroup(StoredItem item) {
        Label name = item.extras().group();
        return name == null ? StoredItem.NO_NUMBER : tracked.groups().get(name).firstOnDisk();
    }

    /** Adds the items that their groups hold back. */
    void addHeldBack() {
        Map<Label, List<StoredItem>> byGroup = new LinkedHashMap<>();
        tracked.inHeap().from(Standing.HELD_BACK, 0).forEachRemaining(item -> {
            if (tracked.isWaiting(item) && !settled.contains(item.number()) && !(indexes && wasLoadedFromPart(item))) {
                byGroup.computeIfAbsent(item.extras().group(), name -> new ArrayList<>())
                        .add(item);
            }
        });
        byGroup.entrySet().stream()
                .filter(group -> !indexes || Neighbours.fillAPack(group.getValue()))
                .sorted(Comparator.comparingInt(group -> -group.getValue().size()))
                .forEachOrdered(group -> addPart(group.getKey(), group.getValue()));
        add(Standing.HELD_BACK, item -> true);
    }

    private boolean wasLoadedFromPart(StoredItem item) {
        long part = firstPartOfGroup(item);
        return part != StoredItem.NO_NUMBER && item.number() < part;
    }

    private void addPart(Label group, List<StoredItem> items) {
        int count = 0;
        for (; count < items.size() && plan.hasSpace(); count++) {
            settled.add(items.get(count).number());
            plan.count(TrackedItems.recordBytes(items.get(count)));
        }
        if (count > 0) {
            plan.add(new BacklogCommand.SpillGroup(
                    queue.id(),
                    group,
                    items.get(0).number(),
                    items.get(count - 1).number(),
                    plan.chunkBytes()));
        }
    }

    /** Adds all but the leased items. */
    void addUnleased() {
        add(Standing.UNREADY, item -> !item.leaseHolds());
        addHeldBack();
        add(Standing.DELIVERABLE, item -> true);
    }

    void addLeased() {
        add(Standing.UNREADY, StoredItem::leaseHolds);
    }

    private void add(Standing standing, Predicate<StoredItem> wanted) {
        List<Long> numbers = new ArrayList<>();
        long bytes = 0;
        for (Iterator<StoredItem> items = tracked.inHeap().from(standing, 0); items.hasNext() && plan.hasSpace(); ) {
            StoredItem item = items.next();
            if (!wanted.test(item)
                    || !(indexes || (item.hasMovableBody() && !tracked.isWaiting(item)))
                    || !settled.add(item.number())) {
                continue;
            }
            int length = item.body().length() + (indexes ? FailureNote.length(item) : 0);
            if (!numbers.isEmpty()
                    && (bytes + length > plan.chunkBytes() || numbers.size() == BacklogCommand.MAX_ELEMENTS)) {
                plan.add(new BacklogCommand.SpillBodies(queue.id(), numbers));
                numbers = new ArrayList<>();
                bytes = 0;
            }
            numbers.add(item.number());
            bytes += length;
            plan.count(indexes ? TrackedItems.recordBytes(item) : length);
        }
        if (!numbers.isEmpty()) {
            plan.add(new BacklogCommand.SpillBodies(queue.id(), numbers));
        }
    }
}
