package org.ftqueue.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.statemachine.queue.FollowingModel;

/** Lists and empties queues while nothing else goes on, and checks progress and cost. */
final class Drain {
    private static final int PAGE_ITEMS = 500;
    private static final int READS_PER_BYTE = 10;

    /** A take, its load, the take again and its settlement. */
    private static final int ENTRIES_PER_BATCH = 4;

    /** A chunk is a sixteenth of the memory for items. Each may take a request, a load, a second request and a spill. */
    private static final int ENTRIES_PER_ITEM_MEMORY = 4 * 16;

    private static final int SPARE_ENTRIES = 50;

    private final World world;
    private final Cluster cluster;
    private final Referee referee;
    private final FollowingModel model;
    private final Client operator;

    Drain(World world, Cluster cluster, Referee referee, Client operator) {
        this.world = world;
        this.cluster = cluster;
        this.referee = referee;
        this.model = referee.model;
        this.operator = operator;
    }

    /** Lists the items of a queue and its dead letters, unless the cluster refuses reads. */
    void list(Conditions.Jobs jobs) {
        long bytes = model.storedBytes(jobs.queue())
                + model.storedBytes(
                        QueueOptions.DEFAULT.deadLettersOf(jobs.queue()).orElseThrow());
        list(jobs, ItemFilter.ALL, bytes);
        list(jobs, ItemFilter.ALL.retrying(), bytes);
        if (world.conditions.tenants().fair()) {
            list(jobs, ItemFilter.ALL.inGroup(Label.of("g1")), bytes);
        }
    }

    /** The same for its done items. */
    void listDone(Conditions.Jobs jobs) {
        list(jobs, ItemFilter.ALL.in(ItemState.DONE), model.doneBytes(jobs.queue()));
    }

    /** Also asks for the outcomes, and for the status of one item of each page. */
    private void list(Conditions.Jobs jobs, ItemFilter filter, long bytes) {
        operator.call(new QueueCommand.Query.Describe(jobs.ref()));
        if (world.conditions.tenants().fair()) {
            operator.call(new QueueCommand.Query.ListGroups(jobs.ref(), 50, Optional.empty()));
        }
        long readBefore = cluster.readBytes();
        List<ItemId> ids = new ArrayList<>();
        QueueCommand.Query.Items first =
                new QueueCommand.Query.Items(jobs.ref(), filter, Optional.empty(), PAGE_ITEMS, 16);
        Optional<QueueCommand.Query.Items> next = Optional.of(first);
        while (next.isPresent() && operator.call(next.get()) instanceof Outcome.Applied answer) {
            ItemPage page = ItemCodec.decodePage(answer.reply());
            page.items().stream().skip(page.items().size() / 2).findFirst().ifPresent(item -> ids.add(item.id()));
            next = page.next().map(first::at);
        }
        checkReads("listing", jobs, cluster.readBytes() - readBefore, bytes);
        ids.forEach(id -> operator.call(new QueueCommand.Query.Status(jobs.ref(), id)));
    }

    /** Has one healthy consumer empty the queue, after an operator has ended the wait of its held groups. */
    void consume(Conditions.Jobs jobs) {
        for (ItemId id :
                model.holdingDeadLetters(jobs.queue()).stream().limit(3).toList()) {
            QueueCommand retry = new QueueCommand.RetryItems(jobs.ref(), List.of(id));
            if (!operator.getsSpaceFor(retry)) {
                world.violated(
                        Check.CONSUMERS_WHEN_FULL,
                        retry + " answers " + operator.lastOutcome() + "; " + cluster.foremost());
            }
            world.reached.add("a dead letter returns to its group");
        }
        operator.insist(skippingDead(jobs.ref(), true));
        consumeFree(jobs);
        operator.insist(skippingDead(jobs.ref(), false));
    }

    static QueueCommand skippingDead(QueueRef queue, boolean on) {
        return SettingTable.change(queue, Optional.empty(), new SettingValues(Map.of("skipDead", on)));
    }

    private void consumeFree(Conditions.Jobs jobs) {
        long items = model.size(jobs.queue());
        long bytes = model.storedBytes(jobs.queue());
        long readBefore = cluster.readBytes();
        long entriesBefore = cluster.entriesWithRequests();
        double batchesBefore = model.fullBatches();
        if (!isEmptiedByWorker(jobs, jobs.drain())) {
            return;
        }
        long entries = cluster.entriesWithRequests() - entriesBefore;
        long batches = Math.round(model.fullBatches() - batchesBefore);
        // A chunk of done items takes one spill.
        long doneBytes = jobs.tracking().keepDoneMillis() == 0
                ? 0
                : bytes + items * jobs.tracking().resultBytes();
        long allowed = SPARE_ENTRIES
                + ENTRIES_PER_ITEM_MEMORY / 4 * doneBytes / world.conditions.itemMemoryBytes()
                + ENTRIES_PER_BATCH * batches
                + ENTRIES_PER_ITEM_MEMORY * bytes / world.conditions.itemMemoryBytes();
        if (entries > allowed) {
            world.violated(
                    costCheck(Check.ENTRIES),
                    "draining %d items of %s, which fill %d batches, takes %d entries; %d are allowed"
                            .formatted(items, jobs.queue(), batches, entries, allowed));
        }
        checkReads("draining", jobs, cluster.readBytes() - readBefore, bytes);
    }

    private boolean isEmptiedByWorker(Conditions.Jobs jobs, Conditions.Handling handling) {
        Worker worker = new Worker(world, cluster, referee, jobs, handling);
        worker.proceed();
        boolean shrinks = true;
        while (shrinks && model.size(jobs.queue()) > 0) {
            long before = model.size(jobs.queue());
            shrinks = world.await(Client.REFUSAL_MILLIS, () -> model.size(jobs.queue()) < before);
        }
        // A move frees nothing, so a full cluster may refuse it. A consumer must still get the rest.
        boolean moveRefused = !shrinks
                && handling == Conditions.Handling.MOVE
                && cluster.isFull()
                && worker.lastRefusal().contains("rejects moves");
        if (!shrinks && !moveRefused) {
            world.violated(
                    cluster.isFull() ? Check.CONSUMERS_WHEN_FULL : Check.PROGRESS,
                    "%s stops at %d items of %s; last refusal: %s; %s"
                            .formatted(
                                    handling,
                                    model.size(jobs.queue()),
                                    jobs.queue(),
                                    worker.lastRefusal(),
                                    cluster.foremost()));
        }
        worker.stop();
        worker.client.awaitIdle();
        if (moveRefused) {
            isEmptiedByWorker(jobs, Conditions.Handling.POP);
        }
        return shrinks;
    }

    private void checkReads(String activity, Conditions.Jobs jobs, long readBytes, long bytes) {
        if (readBytes > READS_PER_BYTE * bytes + world.conditions.itemMemoryBytes()) {
            world.violated(
                    costCheck(Check.READS),
                    "%s %d KiB of %s reads %d KiB".formatted(activity, bytes >> 10, jobs.queue(), readBytes >> 10));
        }
    }

    /** The counters are those of the cluster, and the pager may tidy any queue meanwhile. */
    private Check costCheck(Check otherwise) {
        return !world.conditions.tenants().fair()
                        && world.conditions.jobs().stream().allMatch(Conditions.Jobs::isPlain)
                ? Check.PLAIN_COST
                : otherwise;
    }

    /** Removes the other queues, the largest first. */
    void removeAllBut(Set<Label> kept) {
        while (model.largestQueueBut(kept).isPresent()) {
            remove(model.largestQueueBut(kept).orElseThrow());
        }
    }

    /** Pops all that a queue delivers, and destroys it with the rest. */
    private void remove(Label label) {
        QueueRef queue = QueueRef.of(label);
        operator.call(new QueueCommand.Resume(queue));
        operator.call(QueueCommand.Configure.pace(queue, Rate.NONE, 0));
        QueueCommand pop = new QueueCommand.Pop(queue, 30, false);
        while (model.delivers(label)) {
            Outcome outcome = operator.call(pop);
            if (!(outcome instanceof Outcome.Applied) && model.delivers(label)) {
                operator.insist(pop);
            }
        }
        operator.insist(new QueueCommand.Destroy(queue, false));
    }
}
