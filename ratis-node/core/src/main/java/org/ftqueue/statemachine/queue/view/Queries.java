package org.ftqueue.statemachine.queue.view;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.wire.queue.BatchCodec;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.command.Batches;
import org.ftqueue.statemachine.queue.command.DeadLetters;
import org.ftqueue.statemachine.queue.command.FairQueues;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.ItemReply;
import org.ftqueue.statemachine.queue.command.QueueAccess;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.command.ScheduledPushes;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.Batch;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.jspecify.annotations.Nullable;

/** Handles the queries about queues. Listings need no right: they omit the queues that the caller may not read. */
public final class Queries {
    private final QueueTable queues;
    private final ScheduledPushes scheduled;
    private final ItemStore store;
    private final Chunks chunks;
    private final Traffic traffic;
    private final LongSupplier sqsSalt;
    private final PackDirectories directories = new PackDirectories();

    public Queries(
            QueueTable queues,
            ScheduledPushes scheduled,
            ItemStore store,
            Chunks chunks,
            Traffic traffic,
            LongSupplier sqsSalt) {
        this.sqsSalt = sqsSalt;
        this.queues = queues;
        this.scheduled = scheduled;
        this.store = store;
        this.chunks = chunks;
        this.traffic = traffic;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(
                        ManagementOps.ID,
                        (access, id) -> access.needsAny(QueueRef.of(id.label())),
                        (call, id) -> id(id.label())),
                new Handler<>(
                        ManagementOps.SIZE,
                        (access, size) -> access.needsTakeOrRead(size.queue()),
                        (call, size) -> size(size.queue())),
                new Handler<>(
                        ManagementOps.DETAILS,
                        (access, show) -> access.needsReadIfCreated(show.queue()),
                        (call, show) -> details(call, show.queue(), QueueReplies::details)),
                new Handler<>(
                        ManagementOps.DESCRIBE,
                        (access, show) -> access.needsReadIfCreated(show.queue()),
                        (call, show) -> details(call, show.queue(), QueueReplies::description)),
                new Handler<>(ManagementOps.DESCRIBE_ALL, (access, list) -> null, this::describeAll),
                new Handler<>(ItemOps.ITEMS, this::lacking, this::items),
                new Handler<>(
                        JobOps.STATUS,
                        (access, status) -> access.needs(Right.READ, status.queue()),
                        (call, status) ->
                                ItemStatus.of(queues, status, call, store, new ColdReader(chunks, store, directories))),
                new Handler<>(
                        JobOps.SHOW_BATCH,
                        (access, show) -> Batches.needs(access, Right.READ, show.name()),
                        this::showBatch),
                new Handler<>(JobOps.LIST_BATCHES, (access, list) -> null, this::listBatches),
                new Handler<>(
                        GroupOps.LIST_GROUPS,
                        (access, list) -> access.needs(Right.READ, list.queue()),
                        (call, list) -> listGroups(list)),
                new Handler<>(
                        GroupOps.GROUP_HOLD, (access, hold) -> access.needsTakeOrRead(hold.queue()), this::holdOfGroup),
                new Handler<>(
                        OutboxOps.OUTBOXES,
                        (access, query) -> query.only().isPresent()
                                ? access.needsReadIfCreated(
                                        QueueRef.of(query.only().get()))
                                : null,
                        this::outboxes),
                new Handler<>(ManagementOps.LIST, (access, list) -> null, this::list),
                new Handler<>(ManagementOps.LIST_DETAILS, (access, list) -> null, this::listDetails),
                new Handler<>(ScheduleOps.LIST_SCHEDULES, (access, list) -> null, this::listSchedules),
                new Handler<>(
                        ManagementOps.LIMITS,
                        (access, limits) -> null,
                        (call, limits) -> new Result.Bytes(QueueReplies.limitsReply(queues.limits()))));
    }

    private Result id(Label label) {
        QueueView queue = queues.read(QueueRef.of(label));
        return Result.number(queue == null ? -1 : queue.id());
    }

    private Result size(QueueRef ref) {
        QueueView queue = queues.read(ref);
        return queue == null ? Result.noSuchQueue(ref) : Result.number(queue.readyCount());
    }

    /** Is evaluated later, and so stays out of the digest: it has this node's rates, on which replicas do not agree. */
    private Result details(Handler.Call call, QueueRef ref, Function<QueueDetails, byte[]> encoding) {
        QueueListing listing = listing(call);
        QueueView queue = queues.read(ref);
        return queue == null
                ? Result.noSuchQueue(ref)
                : new Result.Later(() -> encoding.apply(listing.details(queue, Diagnoser.Words.ALL)));
    }

    private @Nullable String lacking(QueueAccess access, Query.Items list) {
        QueueView queue = queues.read(list.queue());
        QueueView dead = queue != null && list.filter().state().equals(Optional.of(ItemState.DEAD))
                ? deadLettersOf(queue)
                : null;
        return QueueAccess.both(
                access.needs(Right.READ, list.queue()),
                dead == null ? null : access.needs(Right.READ, QueueRef.of(dead.label())));
    }

    private Result items(Handler.Call call, Query.Items list) {
        queues.freeze();
        QueueView queue = queues.read(list.queue());
        if (queue == null) {
            return Result.noSuchQueue(list.queue());
        }
        QueueView dead = deadLettersOf(queue);
        QueueView visible = dead != null && call.caller().has(Right.READ, dead.label()) ? dead : null;
        ItemListing listing = new ItemListing(
                store,
                chunks,
                list,
                queue,
                visible,
                new ItemReply(queues, call.stampNanos(), list.bodyBytes()),
                sqsSalt.getAsLong());
        QueueView done = queues.read(-queue.id());
        return new Result.Scan(
                list.filter().state().equals(Optional.of(ItemState.DONE))
                        ? () -> listing.pageOfDone(done)
                        : listing::page);
    }

    private @Nullable QueueView deadLettersOf(QueueView queue) {
        return DeadLetters.of(queue, label -> queues.read(QueueRef.of(label)));
    }

    private Result describeAll(Handler.Call call, Query.DescribeAll list) {
        QueueListing listing = listing(call);
        return new Result.Later(() -> QueueReplies.descriptions(listing.detailsPage(list.queues())));
    }

    private Result list(Handler.Call call, Query.ListQueues list) {
        QueueListing listing = listing(call);
        return new Result.Later(() -> QueueReplies.page(listing.page(list)));
    }

    private Result listDetails(Handler.Call call, Query.ListDetails list) {
        QueueListing listing = listing(call);
        return new Result.Later(() -> QueueReplies.page(listing.detailsPage(list.queues())));
    }

    private Result listSchedules(Handler.Call call, Query.ListSchedules list) {
        long dayMillis = queues.timeOfDay().millis();
        boolean marksDays = queues.follows(LevelRule.CRON_HAS_ONE_READING);
        return scheduled.listAfter(
                list.after(), rest -> new ScheduleListing(rest, call.caller(), dayMillis, marksDays).page());
    }

    private Result showBatch(Handler.Call call, Query.ShowBatch show) {
        Batch batch = queues.batches().get(show.name());
        return batch == null
                ? Batches.unknown(show.name())
                : new Result.Later(() -> BatchCodec.info(batch.info(call.stampNanos())));
    }

    private Result listBatches(Handler.Call call, Query.ListBatches list) {
        BatchTable batches = queues.batches();
        int most = BatchInfo.Page.MAX_BATCHES;
        return new Result.Later(() -> {
            List<BatchInfo> visible = batches.after(list.after())
                    .filter(batch -> call.caller().has(Right.READ, batch.queue()))
                    .limit(most + 1L)
                    .map(batch -> batch.info(call.stampNanos()))
                    .toList();
            return BatchCodec.page(
                    new BatchInfo.Page(visible.stream().limit(most).toList(), visible.size() > most));
        });
    }

    private Result outboxes(Handler.Call call, Query.Outboxes query) {
        if (queues.timeOfDay().millis() == TimeOfDay.UNKNOWN) {
            return new Result.Rejected(
                    Reason.NOT_YET, "only a Raft cluster takes the rows of an outbox, since they must go to disk");
        }
        QueueListing listing = listing(call);
        OutboxReport.Owner owner = queues.owner().report();
        Optional<QueueView> only = query.only().map(label -> queues.read(QueueRef.of(label)));
        int most = OutboxReport.MAX_ENTRIES;
        return new Result.Later(() -> {
            List<OutboxReport.Entry> found = query.only().isPresent()
                    ? only.filter(QueueView::isOfRelay).map(listing::checkpoint).stream()
                            .toList()
                    : listing.checkpoints()
                            .filter(each -> each.queueId() > query.afterId()
                                    && call.caller().has(Right.READ, each.label()))
                            .limit(most + 1L)
                            .toList();
            return OutboxOps.reply(
                    new OutboxReport(owner, found.stream().limit(most).toList(), found.size() > most));
        });
    }

    private Result holdOfGroup(Handler.Call call, Query.HoldOfGroup query) {
        QueueView queue = queues.read(query.queue());
        if (queue == null) {
            return Result.noSuchQueue(query.queue());
        }
        return new Result.Bytes(GroupCodec.hold(
                Optional.ofNullable(queue.heldGroups().of(query.group()))
                        .map(hold -> Holds.shown(queue, hold, queues.read(hold.deadQueueId()), call.caller()))));
    }

    private Result listGroups(Query.ListGroups list) {
        QueueView queue = queues.read(list.queue());
        Turns turns = queue == null ? null : queue.turns();
        return turns == null
                ? FairQueues.noFairQueue(list.queue(), queue)
                : new Result.Scan(() -> GroupCodec.page(new GroupListing(turns).page(list)));
    }

    private QueueListing listing(Handler.Call call) {
        return QueueListing.of(queues, call.stampNanos(), traffic, call.caller());
    }
}
