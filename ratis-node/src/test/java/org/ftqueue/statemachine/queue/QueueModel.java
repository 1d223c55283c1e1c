package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Create;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Purge;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.SetLimits;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.wire.ItemReplies;
import org.ftqueue.wire.queue.QueueReplies;

/** What the queue machine does, said in the dumbest way: lists of items that are searched from the start, and copies of all. */
public final class QueueModel {
    private TreeMap<Integer, Line> queues = new TreeMap<>();
    private QueueLimits limits = QueueLimits.DEFAULT;
    private int created;
    private long now;

    /** One queue. */
    private static final class Line {
        private final Label label;
        private QueueOptions options;
        private List<Entry> items = new ArrayList<>();
        private TreeMap<Label, Long> keys = new TreeMap<>();
        private long pushed;
        private long popped;

        private Line(Label label, QueueOptions options) {
            this.label = label;
            this.options = options;
        }

        private List<Entry> ready() {
            return items.stream().filter(item -> item.ready).toList();
        }

        private void push(List<byte[]> added, boolean ready, long readyAt) {
            added.forEach(bytes -> items.add(new Entry(pushed++, bytes, 0, false, ready, readyAt)));
        }

        private Line copy() {
            Line copy = new Line(label, options);
            items.forEach(item -> copy.items.add(
                    new Entry(item.number, item.bytes, item.deliveries, item.leaseHolds, item.ready, item.readyAt)));
            copy.keys = new TreeMap<>(keys);
            copy.pushed = pushed;
            copy.popped = popped;
            return copy;
        }
    }

    private static final class Entry {
        private final long number;
        private final byte[] bytes;
        private int deliveries;
        private boolean leaseHolds;
        private boolean ready;
        private long readyAt;

        private Entry(long number, byte[] bytes, int deliveries, boolean leaseHolds, boolean ready, long readyAt) {
            this.number = number;
            this.bytes = bytes;
            this.deliveries = deliveries;
            this.leaseHolds = leaseHolds;
            this.ready = ready;
            this.readyAt = readyAt;
        }
    }

    /** An answer: the reply's bytes, or the reason of a refusal. */
    public record Expected(byte[] reply, Reason reason) {
        private static final Expected NOTHING = new Expected(new byte[0], null);

        static Expected number(long value) {
            return new Expected(QueueReplies.number(value), null);
        }

        static Expected refusal(Reason reason) {
            return new Expected(null, reason);
        }
    }

    int queueCount() {
        return queues.size();
    }

    long itemCount() {
        return queues.values().stream().mapToLong(queue -> queue.items.size()).sum();
    }

    List<QueueSummary> listing() {
        return queues.entrySet().stream()
                .map(each -> new QueueSummary(
                        each.getKey(),
                        each.getValue().label,
                        each.getValue().ready().size(),
                        bytes(each.getValue().items),
                        each.getValue().pushed,
                        each.getValue().popped))
                .toList();
    }

    // ---- time

    void timePasses(long stampNanos) {
        now = stampNanos;
        while (true) {
            Line line = null;
            Entry first = null;
            for (Line queue : queues.values()) {
                for (Entry item : queue.items) {
                    if (!item.ready && item.readyAt <= now && (first == null || item.readyAt < first.readyAt)) {
                        first = item;
                        line = queue;
                    }
                }
            }
            if (first == null) {
                return;
            }
            if (!isExhausted(line, first)) {
                first.ready = true;
            } else if (!die(line, first)) {
                release(first, first.leaseHolds ? 60_000 : 0);
            }
        }
    }

    private static boolean isExhausted(Line queue, Entry item) {
        return queue.options.maxDeliveries() > 0 && item.deliveries >= queue.options.maxDeliveries();
    }

    private void release(Entry item, long delayMillis) {
        item.ready = delayMillis == 0;
        item.leaseHolds = false;
        item.readyAt = now + nanos(delayMillis);
    }

    private boolean die(Line queue, Entry item) {
        Label label = queue.options.deadLettersOf(queue.label).orElseThrow();
        Line dead = find(QueueRef.of(label));
        if (dead == queue) {
            return false;
        }
        if (dead == null) {
            if (queues.size() >= limits.maxQueues()) {
                return false;
            }
            dead = new Line(label, new QueueOptions(0, Optional.of(label)));
            queues.put(++created, dead);
        }
        if (!fits(dead, List.of(item.bytes))) {
            return false;
        }
        queue.items.remove(item);
        queue.popped++;
        dead.push(List.of(item.bytes), true, 0);
        return true;
    }

    // ---- commands

    public Expected apply(QueueCommand command) {
        if (command instanceof Create create) {
            return create(create.label());
        } else if (command instanceof SetLimits set) {
            limits = set.limits();
            return Expected.NOTHING;
        } else if (command instanceof Push push) {
            return push(push);
        } else if (command instanceof Pop pop) {
            return pop(pop);
        } else if (command instanceof Take take) {
            return take(take);
        } else if (command instanceof Settlement settlement) {
            return settle(settlement);
        } else if (command instanceof Move move) {
            return move(move);
        } else if (command instanceof Transaction transaction) {
            return transaction(transaction);
        } else if (command instanceof Destroy destroy) {
            Line queue = find(destroy.queue());
            if (queue == null) {
                return Expected.refusal(Reason.NO_SUCH_QUEUE);
            }
            if (destroy.onlyIfEmpty() && !queue.items.isEmpty()) {
                return Expected.refusal(Reason.QUEUE_NOT_EMPTY);
            }
            queues.values().remove(queue);
            return Expected.number(queue.items.size());
        } else if (command instanceof SetOptions set) {
            Line queue = find(set.queue());
            if (queue == null) {
                return Expected.refusal(Reason.NO_SUCH_QUEUE);
            }
            queue.options = set.options();
            return Expected.NOTHING;
        }
        Line queue = find(((Purge) command).queue());
        if (queue == null) {
            return Expected.refusal(Reason.NO_SUCH_QUEUE);
        }
        int size = queue.items.size();
        queue.items.clear();
        return Expected.number(size);
    }

    private Expected create(Label label) {
        for (int id : queues.keySet()) {
            if (queues.get(id).label.equals(label)) {
                return Expected.number(id);
            }
        }
        if (queues.size() >= limits.maxQueues()) {
            return Expected.refusal(Reason.LIMIT_EXCEEDED);
        }
        queues.put(++created, new Line(label, QueueOptions.DEFAULT));
        return Expected.number(created);
    }

    private boolean fits(Line queue, List<byte[]> added) {
        long bytes = added.stream().mapToLong(item -> item.length).sum();
        return queue.items.size() + added.size() <= limits.maxItemsPerQueue()
                && bytes(queue.items) + bytes <= limits.maxBytesPerQueue();
    }

    private Expected push(Push push) {
        Line queue = find(push.queue());
        if (queue == null) {
            return Expected.refusal(Reason.NO_SUCH_QUEUE);
        }
        Optional<Label> key = push.options().key();
        if (key.isPresent() && queue.keys.getOrDefault(key.get(), now) > now) {
            return Expected.number(QueueCommand.STORED_BEFORE);
        }
        if (!fits(queue, push.items())) {
            return Expected.refusal(Reason.LIMIT_EXCEEDED);
        }
        key.ifPresent(known -> queue.keys.put(known, now + nanos(push.options().keyMillis())));
        long delay = push.options().delayMillis();
        queue.push(push.items(), delay == 0, now + nanos(delay));
        return Expected.number(queue.ready().size());
    }

    /** As many of the ready items as one answer carries. */
    private static List<Entry> batch(Line queue, int count) {
        List<Entry> taken = new ArrayList<>();
        for (Entry item : queue.ready()) {
            if (taken.size() == count
                    || !taken.isEmpty() && bytes(taken) + item.bytes.length > QueueCommand.MAX_BATCH_BYTES) {
                break;
            }
            taken.add(item);
        }
        return taken;
    }

    private static void remove(Line queue, List<Entry> items) {
        queue.items.removeAll(items);
        queue.popped += items.size();
    }

    private Expected pop(Pop pop) {
        Line queue = find(pop.queue());
        if (queue == null) {
            return Expected.refusal(Reason.NO_SUCH_QUEUE);
        }
        List<Entry> ready = queue.ready();
        if (ready.isEmpty()) {
            return Expected.refusal(Reason.QUEUE_EMPTY);
        }
        if (pop.intOnly()
                && ready.stream()
                        .limit(pop.count())
                        .anyMatch(item -> Item.asInt(item.bytes).isEmpty())) {
            return Expected.refusal(Reason.NOT_AN_INT);
        }
        List<Entry> taken = batch(queue, pop.count());
        remove(queue, taken);
        return new Expected(
                ItemReplies.items(taken.stream().map(item -> item.bytes).toList()), null);
    }

    private Expected move(Move move) {
        Line from = find(move.from());
        Line to = find(move.to());
        if (from == null || to == null) {
            return Expected.refusal(Reason.NO_SUCH_QUEUE);
        }
        if (from == to) {
            return Expected.refusal(Reason.MALFORMED);
        }
        List<Entry> taken = batch(from, move.count());
        List<byte[]> items = taken.stream().map(item -> item.bytes).toList();
        if (!fits(to, items)) {
            return taken.isEmpty() ? Expected.number(0) : Expected.refusal(Reason.LIMIT_EXCEEDED);
        }
        remove(from, taken);
        to.push(items, true, 0);
        return Expected.number(items.size());
    }

    private Expected take(Take take) {
        Line first = null;
        for (QueueRef ref : take.queues()) {
            Line queue = find(ref);
            if (queue == null) {
                return Expected.refusal(Reason.NO_SUCH_QUEUE);
            }
            first = first == null && !queue.ready().isEmpty() ? queue : first;
        }
        if (first == null) {
            return Expected.refusal(Reason.QUEUE_EMPTY);
        }
        List<Entry> taken = batch(first, take.count());
        List<LeasedItem> reply = new ArrayList<>();
        for (Entry item : taken) {
            item.deliveries++;
            item.leaseHolds = true;
            item.ready = false;
            item.readyAt = now + nanos(take.leaseMillis());
            reply.add(new LeasedItem(new Lease(id(first), item.number, item.deliveries), item.bytes));
        }
        if (take.leaseMillis() == 0) {
            remove(first, taken);
        }
        return new Expected(ItemReplies.leasedItems(reply), null);
    }

    private Expected settle(Settlement settlement) {
        Lease lease = settlement.lease();
        Line queue = queues.get(lease.queueId());
        Entry item = queue == null
                ? null
                : queue.items.stream()
                        .filter(each -> each.number == lease.item())
                        .findFirst()
                        .orElse(null);
        if (item == null || !item.leaseHolds || item.deliveries != lease.delivery()) {
            return Expected.refusal(Reason.LEASE_LOST);
        }
        if (settlement instanceof Acknowledge) {
            remove(queue, List.of(item));
        } else if (settlement instanceof Extend extend) {
            item.ready = false;
            item.readyAt = now + nanos(extend.leaseMillis());
        } else if (settlement instanceof Release release) {
            if (!isExhausted(queue, item)) {
                release(item, release.delayMillis());
            } else if (!die(queue, item)) {
                release(item, release.delayMillis() == 0 ? 60_000 : release.delayMillis());
            }
        } else if (!die(queue, item)) {
            release(item, 60_000);
        }
        return Expected.NOTHING;
    }

    private Expected transaction(Transaction transaction) {
        TreeMap<Integer, Line> before = new TreeMap<>();
        queues.forEach((id, queue) -> before.put(id, queue.copy()));
        int createdBefore = created;
        List<byte[]> replies = new ArrayList<>();
        for (QueueCommand operation : transaction.operations()) {
            Expected answer = apply(operation);
            if (operation instanceof Take && answer.reason() == Reason.QUEUE_EMPTY) {
                answer = new Expected(ItemReplies.leasedItems(List.of()), null);
            }
            if (answer.reason() != null) {
                queues = before;
                created = createdBefore;
                return answer;
            }
            replies.add(answer.reply());
        }
        return new Expected(QueueReplies.replies(replies), null);
    }

    // ---- queries

    public Expected read(Query query) {
        if (query instanceof Query.Id id) {
            Line found = find(QueueRef.of(id.label()));
            return Expected.number(found == null ? -1 : id(found));
        } else if (query instanceof Query.Limits) {
            return new Expected(QueueReplies.limitsReply(limits), null);
        } else if (query instanceof Query.Size size) {
            Line queue = find(size.queue());
            return queue == null
                    ? Expected.refusal(Reason.NO_SUCH_QUEUE)
                    : Expected.number(queue.ready().size());
        }
        Query.Top top = (Query.Top) query;
        Line queue = find(top.queue());
        if (queue == null) {
            return Expected.refusal(Reason.NO_SUCH_QUEUE);
        }
        if (queue.ready().isEmpty()) {
            return Expected.refusal(Reason.QUEUE_EMPTY);
        }
        byte[] head = queue.ready().get(0).bytes;
        return top.intOnly() && Item.asInt(head).isEmpty()
                ? Expected.refusal(Reason.NOT_AN_INT)
                : new Expected(ItemReplies.items(List.of(head)), null);
    }

    private Line find(QueueRef ref) {
        return queues.entrySet().stream()
                .filter(each ->
                        ref.equals(QueueRef.of(each.getKey())) || ref.equals(QueueRef.of(each.getValue().label)))
                .min(Comparator.comparing(Map.Entry::getKey))
                .map(Map.Entry::getValue)
                .orElse(null);
    }

    private int id(Line queue) {
        return queues.keySet().stream()
                .filter(id -> queues.get(id) == queue)
                .findFirst()
                .orElseThrow();
    }

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static long bytes(List<Entry> items) {
        return items.stream().mapToLong(item -> item.bytes.length).sum();
    }
}
