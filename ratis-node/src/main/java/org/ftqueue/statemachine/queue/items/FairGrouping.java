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
        turns = turns.changed(group, put(items, group, item, standing));
    }

    @Override
    public void remove(TrackedItems items, StoredItem item) {
        FairGroup group = turns.get(item.extras().group());
        turns = turns.changed(group, drop(items, group, item));
    }

    @Override
    public void replace(TrackedItems items, StoredItem item, StoredItem after, Standing standing) {
        FairGroup group = turns.get(item.extras().group());
        turns = turns.changed(group, put(items, drop(items, group, item), after, standing));
    }

    @Override
    public void deliver(TrackedItems items, StoredItem item, @Nullable StoredItem leased, long stampNanos) {
        FairGroup group = turns.get(item.extras().group());
        FairGroup rest = drop(items, group, item);
        turns = turns.delivered(group, leased == null ? rest : put(items, rest, leased, Standing.UNREADY), stampNanos);
    }

    @Override
    public void relocate(TrackedItems items, StoredItem item, StoredItem same) {
        Standing standing = items.drop(item);
        items.put(TrackedItems.sharing(same, turns.get(same.extras().group()).name()), standing);
    }

    @Override
    public void countPart(TrackedItems items, ColdPart part, int sign) {
        Label name = Objects.requireNonNull(part.groups().only());
        FairGroup group = turns.get(name);
        turns = turns.changed(
                group, group.withParts(items.groups().get(name).firstOnDisk(), (long) sign * part.size()));
    }

    @Override
    public void replacePart(TrackedItems items, ColdPart part, List<StoredItem> loaded, List<ColdPart> rest) {
        items.unlink(part);
        rest.forEach(items::link);
        Label name = Objects.requireNonNull(part.groups().only());
        FairGroup before = turns.get(name);
        FairGroup after = before.withParts(items.groups().get(name).firstOnDisk(), -loaded.size());
        for (StoredItem item : loaded) {
            after = put(items, after, item, Standing.HELD_BACK);
        }
        turns = turns.changed(before, after);
    }

    @Override
    public LongUnaryOperator numbersOf(TrackedItems items, Label group) {
        return turns.get(group)::trackedAfter;
    }

    @Override
    public boolean limitsSearches(StoredItem item) {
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

    private static FairGroup put(TrackedItems items, FairGroup group, StoredItem item, Standing standing) {
        items.put(
                TrackedItems.sharing(item, group.name()), standing == Standing.UNREADY ? standing : Standing.HELD_BACK);
        return group.with(item, standing, 1);
    }

    private static FairGroup drop(TrackedItems items, FairGroup group, StoredItem item) {
        return group.with(item, items.drop(item), -1);
    }
}
