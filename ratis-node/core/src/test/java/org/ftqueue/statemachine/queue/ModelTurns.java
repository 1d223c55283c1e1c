package org.ftqueue.statemachine.queue;

import static org.ftqueue.statemachine.queue.ModelQueue.BUCKET_NANOS;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Rate;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.statemachine.queue.items.Unconverted;

/** The groups of a fair {@link ModelQueue}. Leases and items are counted anew for each decision; an empty name is that of no group. */
final class ModelTurns {
    final Map<Label, GroupOverrides> overrides = new HashMap<>();
    final Set<Label> paused = new HashSet<>();
    private final ModelQueue queue;

    Unconverted unconverted = Unconverted.NONE;

    /** The numbers of the unconverted items that count for their groups already. They are not delivered either. */
    Set<Long> countedEarly = Set.of();

    /** The groups that have ready items, the one with the longest wait first. */
    private final Set<Optional<Label>> waiting = new LinkedHashSet<>();

    /** When the token bucket of a group is full again. A delivery needs a bucket that is not in debt. */
    private final Map<Optional<Label>, Long> fullAtNanos = new HashMap<>();

    ModelTurns(ModelQueue queue) {
        this.queue = queue;
    }

    void copyFrom(ModelTurns other) {
        overrides.putAll(other.overrides);
        paused.addAll(other.paused);
        waiting.addAll(other.waiting);
        unconverted = other.unconverted;
        countedEarly = other.countedEarly;
        fullAtNanos.putAll(other.fullAtNanos);
    }

    boolean isConverting() {
        return !unconverted.isEmpty();
    }

    /** Returns the items that count for their groups. */
    List<ModelItem> members() {
        return isConverting()
                ? queue.items.stream()
                        .filter(item -> !unconverted.has(item.number) || countedEarly.contains(item.number))
                        .toList()
                : queue.items;
    }

    private GroupOverrides own(Optional<Label> group) {
        return group.map(overrides::get).orElse(GroupOverrides.NONE);
    }

    private int maxLeased(Optional<Label> group) {
        return own(group).maxLeased().orElse(queue.settings.fairness().groupMaxLeased());
    }

    private Rate rate(Optional<Label> group) {
        return own(group).rate().orElse(queue.settings.fairness().groupRate());
    }

    private long spacingNanos(Optional<Label> group) {
        Rate rate = rate(group);
        return rate.limits() ? (long) Math.ceil(rate.periodMillis() * 1e6 / rate.count()) : 0;
    }

    private boolean isInDebt(Optional<Label> group, long nowNanos) {
        return fullAtNanos.getOrDefault(group, 0L) - nowNanos > BUCKET_NANOS;
    }

    private boolean isFull(Optional<Label> group, long leased) {
        return maxLeased(group) > 0 && leased >= maxLeased(group);
    }

    boolean isFull(Optional<Label> group) {
        return members().stream().anyMatch(item -> item.group.equals(group))
                && isFull(
                        group,
                        queue.items.stream()
                                .filter(item -> item.state == ItemState.LEASED && item.group.equals(group))
                                .count());
    }

    private long count(Optional<Label> group, ItemState state) {
        return members().stream()
                .filter(item -> item.state == state && item.group.equals(group))
                .count();
    }

    /** Returns whether a push may add so many items to a group. */
    boolean admits(Optional<Label> group, int added) {
        long most = queue.settings.fairness().groupMaxItems();
        return most == 0
                || members().stream().filter(item -> item.group.equals(group)).count() + added <= most;
    }

    /** Returns whether a move may add these items. Dead letters that return do not count. */
    boolean admits(List<ModelItem> moved) {
        return moved.stream()
                .filter(item -> !item.origin.equals(Optional.of(queue.label)))
                .collect(Collectors.groupingBy(this::groupOfMoved, Collectors.counting()))
                .entrySet()
                .stream()
                .allMatch(group -> admits(group.getKey(), group.getValue().intValue()));
    }

    /** Returns the group that an item has after a move to this queue. */
    Optional<Label> groupOfMoved(ModelItem item) {
        return item.group.or(() -> Optional.ofNullable(item.attributes.values().get(SqsCommands.GROUP_ID))
                .filter(id -> queue.isFair())
                .map(Label::of));
    }

    // ---- turns

    /** Must follow each event that can give a group its first ready item, or take its last one. */
    void noteWaits() {
        if (queue.isFair()) {
            Set<Optional<Label>> ready = queue.ready().stream()
                    .filter(item -> !unconverted.has(item.number))
                    .map(item -> item.group)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            waiting.retainAll(ready);
            waiting.addAll(ready);
        }
    }

    /** Returns at most so many items in the order in which they would be delivered now. */
    List<ModelItem> next(long nowNanos, boolean leasing, long most) {
        ModelTurns trial = new ModelTurns(queue);
        trial.copyFrom(this);
        Map<Optional<Label>, Deque<ModelItem>> ready = new HashMap<>();
        Map<Optional<Label>, Long> leased = new HashMap<>();
        for (ModelItem item : queue.items) {
            leased.merge(item.group, item.state == ItemState.LEASED ? 1L : 0L, Long::sum);
            if (item.state == ItemState.READY && !unconverted.has(item.number)) {
                ready.computeIfAbsent(item.group, group -> new ArrayDeque<>()).add(item);
            }
        }
        List<ModelItem> items = new ArrayList<>();
        while (items.size() < most) {
            // Of equal groups, min returns the first.
            Optional<Optional<Label>> first = trial.waiting.stream()
                    .filter(group -> !ready.get(group).isEmpty()
                            && group.filter(paused::contains).isEmpty())
                    .filter(group -> ready.get(group).element().expiresNanos > nowNanos)
                    .filter(group -> !isFull(group, leased.get(group)) && !trial.isInDebt(group, nowNanos))
                    .min(Comparator.<Optional<Label>>comparingInt(
                                    group -> own(group).priority().orElse(3))
                            .thenComparing(leased::get));
            if (first.isEmpty()) {
                break;
            }
            items.add(ready.get(first.get()).remove());
            leased.merge(first.get(), leasing ? 1L : 0L, Long::sum);
            trial.delivered(first.get(), nowNanos);
        }
        return items;
    }

    void delivered(Optional<Label> group, long nowNanos) {
        waiting.remove(group);
        waiting.add(group);
        fullAtNanos.put(group, Math.max(fullAtNanos.getOrDefault(group, 0L), nowNanos) + spacingNanos(group));
    }

    /** A debt is at most one delivery of the new rate, and none without a rate. */
    void limitsChanged(long nowNanos) {
        fullAtNanos.replaceAll((group, nanos) -> !isInDebt(group, nowNanos)
                ? nanos
                : rate(group).limits() ? Math.min(nanos, nowNanos + BUCKET_NANOS + spacingNanos(group)) : 0);
    }

    void forgetPaces() {
        fullAtNanos.clear();
    }

    // ---- listing

    long groupsWithItems() {
        return queue.isFair()
                ? members().stream().map(item -> item.group).distinct().count()
                : 0;
    }

    GroupInfo.Page list(Query.ListGroups list, long nowNanos) {
        Map<Optional<Label>, GroupInfo> all = new LinkedHashMap<>();
        members().forEach(item -> all.computeIfAbsent(item.group, group -> info(group, nowNanos)));
        Stream.concat(overrides.keySet().stream(), paused.stream())
                .forEach(name -> all.computeIfAbsent(Optional.of(name), group -> info(group, nowNanos)));
        List<GroupInfo> sorted = all.values().stream()
                .filter(info -> list.only().isEmpty() || info.group().equals(list.only()))
                .sorted(Comparator.<GroupInfo>comparingLong(info -> -info.items())
                        .thenComparing(
                                info -> info.group().orElse(null), Comparator.nullsFirst(Comparator.naturalOrder())))
                .toList();
        return new GroupInfo.Page(sorted.stream().limit(list.count()).toList(), sorted.size() > list.count());
    }

    private GroupInfo info(Optional<Label> group, long nowNanos) {
        long ready = count(group, ItemState.READY);
        Optional<GroupInfo.Limit> limit = isFull(group)
                ? Optional.of(GroupInfo.Limit.MAX_LEASED)
                : isInDebt(group, nowNanos) ? Optional.of(GroupInfo.Limit.RATE) : Optional.empty();
        return new GroupInfo(
                group,
                ready,
                count(group, ItemState.LEASED),
                count(group, ItemState.DELAYED),
                maxLeased(group),
                rate(group),
                own(group),
                limit.filter(reached -> ready > 0),
                group.filter(paused::contains).isPresent());
    }
}
