package org.ftqueue.statemachine.queue.view;

import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem.Holder;
import org.ftqueue.statemachine.queue.command.DeadLetters;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.GroupItems;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.SqsConsumers;

/** What the replicated state says about the work of one frozen queue. */
record QueueFacts(QueueListing listing, QueueView queue, Next next, ItemSample sample) {

    QueueFacts(QueueListing listing, QueueView queue) {
        this(listing, queue, ReadyItems.next(queue, listing.stampNanos()), new ItemSample(queue, listing));
    }

    /** Returns whether a job should be finishing: it runs, has failed, or is ready and not held back on purpose by a rate, its group's pause or a dead letter. */
    boolean hasWork() {
        if (isStorage()) {
            return false;
        }
        boolean intended = next == Next.RATE
                || next == Next.GROUP_RATE
                || next == Next.GROUP_PAUSED
                || (next == Next.HELD_BACK && queue.heldGroups().size() > 0);
        return queue.leasedCount() > 0 || sample.retries() || (queue.readyCount() > 0 && !intended);
    }

    /** Returns whether no worker is expected. A dead-letter queue that names a further one is a stage of retries, and has workers. */
    boolean isStorage() {
        if (queue.isOfRelay()) {
            return true;
        }
        Optional<Label> further = queue.options().deadLetters();
        return queue.leasedCount() == 0
                && further.map(queue.label()::equals)
                        .orElseGet(() -> !queue.ledger().deadByOrigin().isEmpty()
                                || queue.label().toString().endsWith(".dead"));
    }

    boolean deadLettersAreFull() {
        QueueView dead = DeadLetters.of(
                queue,
                label -> Optional.ofNullable(listing.ids().get(label))
                        .map(listing.queues()::get)
                        .orElse(null));
        long meanBytes = queue.bytes() / Math.max(1, queue.itemCount());
        return dead != null && DeadLetters.isFull(listing.limits(), dead, meanBytes);
    }

    /** Returns the paused group whose first item has been ready for longest. */
    Optional<FairGroup> pausedGroup() {
        Turns turns = queue.turns();
        return turns == null
                ? Optional.empty()
                : turns.paused().stream()
                        .map(turns::get)
                        .filter(group -> group.readyCount() > 0)
                        .max(Comparator.comparingLong(this::readyMillis));
    }

    long readyMillis(FairGroup group) {
        return listing.readyMillis(new GroupItems(queue.tracked(), group).readySinceNanos());
    }

    /** Returns for how long the first leased item has been held, if it tells that. */
    Optional<Long> leasedMillis() {
        return sample.holder().flatMap(this::leasedMillis);
    }

    /** A leased job, and for how many milliseconds it has neither ended nor reported progress. */
    record SilentRun(StoredItem item, Holder holder, long millis) {}

    /** Returns the run that has been silent for longest. SQS consumers also hold leases for backoffs and due times, so theirs do not count. */
    Optional<SilentRun> silentRun(Standstills.Times times) {
        return sample.observable()
                .flatMap(item -> silentRun(item, times).stream())
                .max(Comparator.comparingLong(SilentRun::millis));
    }

    private Optional<SilentRun> silentRun(StoredItem item, Standstills.Times times) {
        long reportedMillis = times.silentMillis().getOrDefault(item.number(), Long.MAX_VALUE);
        return ItemSample.holderOf(item)
                .filter(holder -> !SqsConsumers.isOne(holder.worker()))
                .flatMap(holder -> leasedMillis(holder)
                        .map(millis -> new SilentRun(item, holder, Math.min(millis, reportedMillis))));
    }

    private Optional<Long> leasedMillis(Holder holder) {
        long nowMillis = listing.dayMillis()
                + TimeUnit.NANOSECONDS.toMillis(listing.traffic().sinceNanos(listing.stampNanos()));
        return holder.since().map(at -> Math.max(0, nowMillis - at.toEpochMilli()));
    }
}
