package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueSettings;

/** A queue of the {@link QueueModel}: one list of all its items, in the order of their numbers. */
final class ModelQueue {
    final int id;
    final Label label;
    final List<ModelItem> items = new ArrayList<>();

    /** When each key is forgotten, in nanoseconds. */
    final Map<Label, Long> keys = new TreeMap<>();

    QueueOptions options;
    QueueSettings settings = QueueSettings.DEFAULT;
    long pushed;
    long popped;

    ModelQueue(int id, Label label, QueueOptions options) {
        this.id = id;
        this.label = label;
        this.options = options;
    }

    List<ModelItem> in(ItemState state) {
        return items.stream().filter(item -> item.state == state).toList();
    }

    List<ModelItem> ready() {
        return in(ItemState.READY);
    }

    boolean delivers() {
        return !settings.paused() && !ready().isEmpty();
    }

    Optional<ModelItem> item(ItemId wanted) {
        return items.stream().filter(item -> item.id.equals(wanted)).findFirst();
    }

    void add(ModelItem item) {
        item.number = pushed++;
        items.add(item);
    }

    void pop(List<ModelItem> gone) {
        items.removeAll(new HashSet<>(gone));
        popped += gone.size();
    }

    boolean isExhausted(ModelItem item) {
        return options.maxDeliveries() > 0 && item.countedDeliveries >= options.maxDeliveries();
    }

    Label deadLetters() {
        return options.deadLettersOf(label).orElseThrow();
    }

    /** Returns whether this item of its dead-letter queue is one of its dead letters. */
    boolean owns(ModelItem item) {
        return item.origin.map(label::equals).orElse(deadLetters().equals(Label.of(label + ".dead")));
    }

    QueueSummary summary() {
        return new QueueSummary(id, label, ready().size(), bytes(items), pushed, popped);
    }

    static long bytes(List<ModelItem> items) {
        return items.stream().mapToLong(ModelItem::bytes).sum();
    }

    ModelQueue copy() {
        ModelQueue copy = new ModelQueue(id, label, options);
        items.forEach(item -> copy.items.add(item.copy()));
        copy.keys.putAll(keys);
        copy.settings = settings;
        copy.pushed = pushed;
        copy.popped = popped;
        return copy;
    }
}
