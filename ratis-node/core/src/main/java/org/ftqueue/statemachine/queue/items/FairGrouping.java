package org.ftqueue.statemachine.queue.items;

import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** The grouping of a fair queue. A {@link FairGroup} counts the items of each group, and its {@link Group} has only the parts on disk. */
final class FairGrouping implements Grouping {

    private Turns turns;

    FairGrouping(Turns turns) {
        this.turns = turns;
    }

    @Override
    public QueueKind kind() {
        return QueueKind.FAIR;
    }

    @Override
    public Turns turns() {
        return turns;
    }

    @Override
    public Grouping copy() {
        return new FairGrouping(turns);
    }

    @Override
    public Grouping cleared() {
        return new FairGrouping(turns.cleared());
    }

    @Override
    public void add(TrackedItems items, StoredItem item, Standing standing) {
        FairGroup group = turns.get(item.extras().group());
        change(items, group, put(items, group, item, standing));
    }

    @Override
    public void remove(TrackedItems items, StoredItem item) {
        FairGroup group = turns.get(item.extras().group());
        change(items, group, drop(items, group, item));
    }

    @Override
    public void replace(TrackedItems items, StoredItem item, StoredItem after, Standing standing) {
        FairGroup group = turns.get(item.extras().group());
        change(items, group, put(items, drop(items, group, item), after, standing));
    }

    @Override
    public void deliver(TrackedItems items, StoredItem item, @Nullable StoredItem leased, long stampNanos) {
        FairGroup group = turns.get(item.extras().group());
        FairGroup rest = drop(items, group, item);
        turns = turns.delivered(
                group, counted(items, leased == null ? rest : put(items, rest, leased, Standing.UNREADY)), stampNanos);
    }

    @Override
    public void relocate(TrackedItems items, StoredItem item, StoredItem same) {
        FairGroup group = turns.get(same.extras().group());
        Standing standing = items.drop(item);
        items.put(TrackedItems.sharing(same, group.name()), standing);
        if (group.blockage() != FairGroup.Blockage.NONE
                || item.body().length() != same.body().length()) {
            change(items, group, group.with(item, standing, -1).with(same, standing, 1));
        }
    }

    @Override
    public void countPart(TrackedItems items, ColdPart part, int sign) {
        Label name = Objects.requireNonNull(part.groups().only());
        FairGroup group = turns.get(name);
        change(items, group, group.with(part, firstPartOf(items, name), sign));
    }

    @Override
    public void replacePart(TrackedItems items, ColdPart part, List<StoredItem> loaded, List<ColdPart> rest) {
        items.unlink(part);
        rest.forEach(items::link);
        Label name = Objects.requireNonNull(part.groups().only());
        FairGroup before = turns.get(name);
        long firstPart = firstPartOf(items, name);
        FairGroup after = before.with(part, firstPart, -1);
        // A part counts as converted by its first number, and may reach further.
        for (ColdPart each : rest) {
            after = items.unconverted().has(each.first()) ? after : after.with(each, firstPart, 1);
        }
        for (StoredItem item : loaded) {
            if (items.unconverted().has(item.number())) {
                items.addReady(item);
            } else {
                after = put(items, after, item, Standing.HELD_BACK);
            }
        }
        change(items, before, after);
    }

    @Override
    public void orderedLeasesChanged(TrackedItems items, @Nullable Label name) {
        FairGroup group = turns.get(name);
        change(items, group, group);
    }

    @Override
    public LongUnaryOperator numbersOf(TrackedItems items, Label group) {
        return turns.get(group)::trackedAfter;
    }

    @Override
    public boolean limitsSearches() {
        return false;
    }

    @Override
    public @Nullable StoredItem firstReady(TrackedItems items) {
        return items.get(items.nextInTurn());
    }

    @Override
    public long firstColdReadyNumber(TrackedItems items) {
        if (items.onDisk().size() == 0) {
            return StoredItem.NO_NUMBER;
        }
        long next = items.nextInTurn();
        return items.inHeap().get(next) == null && items.onDisk().standingOf(next) != null
                ? next
                : StoredItem.NO_NUMBER;
    }

    @Override
    public long dueNanos() {
        return turns.dueNanos();
    }

    @Override
    public long heldBytes() {
        return turns.heldBytes();
    }

    @Override
    public long reservedBytes(TrackedItems items, long deadLetters, int onDisk) {
        return turns.reservedBytes(deadLetters);
    }

    private void change(TrackedItems items, FairGroup before, FairGroup after) {
        turns = turns.changed(before, counted(items, after));
    }

    private static FairGroup counted(TrackedItems items, FairGroup group) {
        return group.withUnconvertedLeases(
                items.unconverted().isEmpty() || group.itemCount() == 0 ? 0 : items.orderedLeases(group.name()));
    }

    private static FairGroup put(TrackedItems items, FairGroup group, StoredItem item, Standing standing) {
        items.put(
                TrackedItems.sharing(item, group.name()), standing == Standing.UNREADY ? standing : Standing.HELD_BACK);
        return group.with(item, standing, 1);
    }

    private static FairGroup drop(TrackedItems items, FairGroup group, StoredItem item) {
        return group.with(item, items.drop(item), -1);
    }

    private static long firstPartOf(TrackedItems items, Label name) {
        Group group = items.groups().get(name);
        return items.unconverted().has(group.firstOnDisk())
                ? Objects.requireNonNullElse(
                        group.parts().ceiling(items.unconverted().end()), StoredItem.NO_NUMBER)
                : group.firstOnDisk();
    }
}
