package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.ById;
import org.ftqueue.it.check.work.WorkOperation.Delete;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Retry;

/** Translates the ids of a history into the values of their items, by which all checks know an item. */
final class Records {
    private final Map<ItemId, Integer> valueOf = new HashMap<>();
    private final Set<Integer> withId = new HashSet<>();
    private final Map<Integer, Integer> homes = new HashMap<>();
    private final Map<Integer, String> groups = new HashMap<>();
    private final Set<Integer> maybeDeleted = new HashSet<>();
    private final Set<Integer> maybeRetried = new HashSet<>();
    private final Set<Integer> returned = new HashSet<>();
    private final boolean groupsAreHeld;

    /** An answer told that the item with this value has this id. */
    record Named(ItemId id, int value) {}

    /** @param groupsAreHeld whether every dead letter has held its group; false if the history began below level 9 */
    Records(WorkHistory history, boolean groupsAreHeld) {
        this.groupsAreHeld = groupsAreHeld;
        for (WorkEvent event : history.inOrderOfPosition()) {
            for (Named named : named(event)) {
                valueOf.putIfAbsent(named.id(), named.value());
                withId.add(named.value());
            }
        }
        for (WorkEvent event : history.events()) {
            for (Push push : event.steps(Push.class)) {
                push.values().forEach(value -> homes.put(value, push.queue()));
                push.group().ifPresent(group -> push.values().forEach(value -> groups.put(value, group)));
            }
            returned.addAll(returned(event));
            if (event.isUnknown() && event.operation() instanceof ById byId) {
                (byId instanceof Delete ? maybeDeleted : maybeRetried).addAll(valuesOf(byId));
            }
        }
    }

    /** Returns the ids that an answered push, take or listing told. */
    static List<Named> named(WorkEvent event) {
        List<Named> named = new ArrayList<>();
        Result result = event.answer().result();
        if (result instanceof Result.Stored stored && event.operation() instanceof Push push) {
            for (int i = 0; i < Math.min(stored.ids().size(), push.values().size()); i++) {
                named.add(new Named(stored.ids().get(i), push.values().get(i)));
            }
        } else if (result instanceof Result.Listed listed) {
            listed.rows().forEach(row -> named.add(new Named(row.id(), row.value())));
        }
        for (Result.Delivery delivery : event.given()) {
            delivery.id().ifPresent(id -> named.add(new Named(id, delivery.value())));
        }
        return named;
    }

    /** Returns whether no answer told an id. */
    boolean isEmpty() {
        return valueOf.isEmpty();
    }

    /** Returns whether an answer told the id of this item, which proves that it was stored. */
    boolean hasId(int value) {
        return withId.contains(value);
    }

    /**
     * Returns the queue to which the item was pushed, or 0 if it never was. Histories have no moves, so a retry returns a dead
     * letter to this queue.
     */
    int home(int value) {
        return homes.getOrDefault(value, 0);
    }

    /** Returns the group that the item was pushed in, which it has in every queue. */
    Optional<String> group(int value) {
        return Optional.ofNullable(groups.get(value));
    }

    /** Returns whether any item was pushed in a group. */
    boolean hasGroups() {
        return !groups.isEmpty();
    }

    /** Returns the values of the items that the operation names, without ids that no answer told. */
    List<Integer> valuesOf(ById operation) {
        return operation.ids().stream()
                .filter(valueOf::containsKey)
                .map(valueOf::get)
                .toList();
    }

    /** Returns the items that a listing, a delete or a retry found, in the state that they had before it. */
    List<Result.Row> found(WorkEvent event) {
        if (!event.isApplied()) {
            return List.of();
        } else if (event.answer().result() instanceof Result.Listed listed) {
            return listed.rows();
        }
        List<Result.Row> rows = new ArrayList<>();
        if (event.operation() instanceof ById byId && event.answer().result() instanceof Result.Found found) {
            for (int i = 0; i < byId.ids().size(); i++) {
                ItemId id = byId.ids().get(i);
                Integer value = valueOf.get(id);
                if (value != null) {
                    found.states().get(i).ifPresent(state -> rows.add(new Result.Row(id, value, state)));
                }
            }
        }
        return rows;
    }

    /** Returns the values of the items that the event deleted. */
    List<Integer> deleted(WorkEvent event) {
        return event.operation() instanceof Delete
                ? found(event).stream().map(Result.Row::value).toList()
                : List.of();
    }

    /** Returns the dead letters that the event returned to their queue, and the delayed items that it made ready. */
    List<Result.Row> retried(WorkEvent event) {
        return event.operation() instanceof Retry
                ? found(event).stream()
                        .filter(row -> row.state() == ItemState.DEAD || row.state() == ItemState.DELAYED)
                        .toList()
                : List.of();
    }

    /** Returns the values of the dead letters that the event returned to their queue. */
    List<Integer> returned(WorkEvent event) {
        return retried(event).stream()
                .filter(row -> row.state() == ItemState.DEAD)
                .map(Result.Row::value)
                .toList();
    }

    /** Returns whether the item may have returned to its place in a group, under a lease number that says nothing about that place. */
    boolean mayReturnToGroup(int value) {
        return groups.containsKey(value) && (returned.contains(value) || maybeRetried.contains(value));
    }

    /** Returns whether the item is certain to keep the place of its push for as long as it is in its queue or a dead letter. */
    boolean keepsPlace(int value) {
        return groups.containsKey(value) && (groupsAreHeld || !mayReturnToGroup(value));
    }

    /** Returns whether every dead letter with a group holds it. */
    boolean groupsAreHeld() {
        return groupsAreHeld;
    }

    /** Returns whether a delete with an unknown outcome named the item. */
    boolean isMaybeDeleted(int value) {
        return maybeDeleted.contains(value);
    }

    /** Returns whether a retry with an unknown outcome named the item. */
    boolean isMaybeRetried(int value) {
        return maybeRetried.contains(value);
    }
}
