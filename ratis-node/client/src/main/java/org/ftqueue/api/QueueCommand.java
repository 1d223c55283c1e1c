package org.ftqueue.api;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.queue.SentReport;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.text.Utf8;

/** What a client can ask of the queue machine. Commands change state and are numbered; queries do neither. */
public sealed interface QueueCommand {

    /** Most items in one batch push or pop. */
    int MAX_BATCH = 10_000;

    /** Most bytes of items in one batch push or pop; a single item of {@link Item#MAX_BYTES} always fits. */
    int MAX_BATCH_BYTES = Item.MAX_BYTES;

    /** Answer: the id of the queue with this label, which now exists. */
    record Create(Label label) implements QueueCommand {
        public Create {
            Objects.requireNonNull(label, "label");
        }
    }

    /**
     * Answer: how many items were thrown away.
     *
     * @param onlyIfEmpty answer {@link Reason#QUEUE_NOT_EMPTY} if the queue has items, kept jobs or a schedule
     */
    record Destroy(QueueRef queue, boolean onlyIfEmpty) implements QueueCommand {}

    /** Most items of a queue that are leased, most that are delayed, and most that have a time to live. */
    int MAX_UNREADY = 1_000_000;

    /** Most keys of pushes that a queue remembers, and most unique keys that its items hold. */
    int MAX_PUSH_KEYS = 1_000_000;

    /** What {@link Push} answers if an item with its key was stored before. */
    long STORED_BEFORE = -1;

    /**
     * Adds at the tail, all items or none. Answer: how many ready items the queue holds now, or {@link #STORED_BEFORE}.
     *
     * @param options of each item
     */
    record Push(QueueRef queue, List<byte[]> items, PushOptions options) implements QueueCommand {
        public Push(QueueRef queue, List<byte[]> items) {
            this(queue, items, PushOptions.NONE);
        }

        public Push {
            Objects.requireNonNull(options, "options");
            items = List.copyOf(items);
            CommandBounds.checkPush(items, options);
        }
    }

    /**
     * Removes from the head. Answer: the items, at least one; fewer than {@code count} if there are no more or they
     * would pass {@link #MAX_BATCH_BYTES}.
     *
     * @param intOnly answer {@link Reason#NOT_AN_INT} and leave the item if one to be taken is not an int
     */
    record Pop(QueueRef queue, int count, boolean intOnly) implements QueueCommand {
        public Pop {
            if (count < 1 || count > MAX_BATCH) {
                throw new IllegalArgumentException("one pop takes 1 to " + MAX_BATCH + " items, not " + count);
            }
        }
    }

    /** Throws all items away and keeps the queue. Answer: how many. */
    record Purge(QueueRef queue) implements QueueCommand {}

    /**
     * Takes items from the head of one queue and adds them at the tail of another, in their order, in one step. Answer: how
     * many; fewer than {@code count} if there are no more or they would pass {@link #MAX_BATCH_BYTES}.
     */
    record Move(QueueRef from, QueueRef to, int count) implements QueueCommand {
        public Move {
            if (count < 1 || count > MAX_BATCH) {
                throw new IllegalArgumentException("one move takes 1 to " + MAX_BATCH + " items, not " + count);
            }
        }
    }

    /** Answer: nothing. */
    record SetLimits(QueueLimits limits) implements QueueCommand {}

    /** Changes the given limits, and leaves the others. Answer: the {@link QueueLimits} afterwards. */
    record ChangeLimits(OptionalInt maxQueues, OptionalLong maxItemsPerQueue, OptionalLong maxBytesPerQueue)
            implements QueueCommand {
        public ChangeLimits {
            long lowest =
                    Math.min(maxQueues.orElse(1), Math.min(maxItemsPerQueue.orElse(1), maxBytesPerQueue.orElse(1)));
            if (lowest < 1) {
                throw new IllegalArgumentException("limits are at least 1, not " + lowest);
            }
        }

        /** Returns the limits after this change. */
        public QueueLimits appliedTo(QueueLimits before) {
            return new QueueLimits(
                    maxQueues.orElse(before.maxQueues()),
                    maxItemsPerQueue.orElse(before.maxItemsPerQueue()),
                    maxBytesPerQueue.orElse(before.maxBytesPerQueue()));
        }
    }

    // ---- items that stay until their work is done

    /**
     * Gives the first ready items of the first of these queues that has any. Answer: {@link LeasedItem}s, as many as a pop
     * would give if their leases fit the answer too. They keep their places and are not ready until the lease ends.
     *
     * @param leaseMillis 0 to remove the items at once
     */
    record Take(List<QueueRef> queues, int count, long leaseMillis) implements QueueCommand {
        /** Most queues to take from in turn. */
        public static final int MAX_QUEUES = 64;

        public Take {
            queues = List.copyOf(queues);
            if (queues.isEmpty() || queues.size() > MAX_QUEUES) {
                throw new IllegalArgumentException("items are taken from 1 to " + MAX_QUEUES + " queues at once");
            }
            if (count < 1 || count > MAX_BATCH) {
                throw new IllegalArgumentException("1 to " + MAX_BATCH + " items are taken at once, not " + count);
            }
            if (leaseMillis < 0 || leaseMillis > Lease.MAX_MILLIS) {
                throw new IllegalArgumentException("a lease lasts 7 days at most");
            }
        }
    }

    /** What becomes of an item that was taken. Answer: nothing, or {@link Reason#LEASE_LOST}. */
    sealed interface Settlement extends QueueCommand
            permits Acknowledge,
                    Release,
                    Extend,
                    Reject,
                    GiveBack,
                    AcknowledgeWith,
                    AcknowledgeAndKeep,
                    AcknowledgeUnkept,
                    JobCommand.Checkpoint {
        Lease lease();
    }

    /** The work is done: the item is gone. */
    record Acknowledge(Lease lease) implements Settlement {}

    /** Gives the item back to its place. */
    record Release(Lease lease, long delayMillis) implements Settlement {
        public Release {
            if (delayMillis < 0 || delayMillis > PushOptions.MAX_MILLIS) {
                throw new IllegalArgumentException("an item is delayed for at most 366 days");
            }
        }
    }

    /** The lease ends so long after now. */
    record Extend(Lease lease, long leaseMillis) implements Settlement {
        public Extend {
            if (leaseMillis < 1 || leaseMillis > Lease.MAX_MILLIS) {
                throw new IllegalArgumentException("a lease lasts 1 ms to 7 days");
            }
        }
    }

    /** The work can never be done: the item goes to the dead-letter queue. */
    record Reject(Lease lease) implements Settlement {}

    /**
     * Does all of these in order, or none. Answer: their answers. Pushes, pops, takes and settlements may stand in it. A take that
     * finds no item answers none, and refuses nothing: so one request settles an item and takes the next. It can
     * also open and close batches.
     */
    record Transaction(List<QueueCommand> operations) implements QueueCommand {
        /** Most operations other than pushes. A cluster below level 9 counts the pushes too. */
        public static final int MAX_OPERATIONS = 1_000;

        /** Most pushes, each with its own queue and options. */
        public static final int MAX_PUSHES = 10_000;

        public Transaction {
            operations = List.copyOf(operations);
            CommandBounds.checkTransaction(operations);
        }
    }

    /** Answer: nothing. */
    record SetOptions(QueueRef queue, QueueOptions options) implements QueueCommand {}

    // ---- items with records

    /** A push that answers {@link Pushed}. */
    record PushForIds(Push push) implements QueueCommand {}

    /**
     * A take that answers {@link TakenItem}s, as many as fit one answer with their records.
     *
     * @param worker how the caller is shown as their holder, usually host and process; cut to {@link #MAX_WORKER_BYTES}
     * @param ahead  for how many of the take's count the worker has no free slot yet. These last items are delivered only as long as a
     *               short wait at the worker passes no turn or limit, and is not their last attempt. Needs level 9 unless it is 0
     */
    record TakeItems(Take take, String worker, int ahead) implements QueueCommand {
        /** Longest name of a worker in bytes of UTF-8. */
        public static final int MAX_WORKER_BYTES = 128;

        public TakeItems {
            worker = Utf8.cut(worker, MAX_WORKER_BYTES);
            if (ahead < 0 || ahead >= take.count()) {
                throw new IllegalArgumentException(
                        "a take of " + take.count() + " items cannot take " + ahead + " ahead");
            }
        }

        /** Creates one for free slots only. */
        public TakeItems(Take take, String worker) {
            this(take, worker, 0);
        }
    }

    /**
     * A release or a rejection with a reason. Answer: {@link GivenBack}.
     *
     * @param delayMillis after which the item is ready again, if it stays in its queue
     * @param reason      stored as the item's failure; cut to {@link QueuedItem.Failure#MAX_REASON_BYTES}; may be empty
     * @param forgetsCalls whether the job forgets its {@link JobCommand.RememberedPush}es, as when its handler asks for a later retry
     */
    record GiveBack(Lease lease, How how, long delayMillis, String reason, boolean forgetsCalls) implements Settlement {
        /** What the attempt means for the item. */
        public enum How {
            /** It failed; after its last allowed delivery it becomes a dead letter. */
            RELEASE,
            /**
             * It was not really tried: the delivery is not counted, and without a reason no failure is stored. Without a delay and a
             * reason, the holder may do this also after it has lost its rights.
             */
            UNCOUNTED,
            /** It can never succeed, and becomes a dead letter now. */
            REJECT
        }

        public GiveBack {
            Objects.requireNonNull(how, "how");
            if (delayMillis < 0 || delayMillis > PushOptions.MAX_MILLIS) {
                throw new IllegalArgumentException("an item is delayed for at most 366 days");
            }
            reason = Utf8.cut(reason, QueuedItem.Failure.MAX_REASON_BYTES);
        }

        /** One after which the job still remembers its calls. */
        public GiveBack(Lease lease, How how, long delayMillis, String reason) {
            this(lease, how, delayMillis, reason, false);
        }

        /** Returns it with another reason. */
        public GiveBack because(String other) {
            return new GiveBack(lease, how, delayMillis, other, forgetsCalls);
        }
    }

    /** Most ids in one {@link DeleteItems} or {@link RetryItems}. */
    int MAX_IDS = 1_000;

    /**
     * Removes items of a queue, whatever their state, and dead letters of it. A worker that holds one loses its lease. Answer: for each
     * id the {@link ItemState} that the item had, or none if it was not found.
     */
    record DeleteItems(QueueRef queue, List<ItemId> ids) implements OnIds {
        public DeleteItems {
            ids = CommandBounds.checked(ids);
        }

        @Override
        public OnIds withIds(List<ItemId> others) {
            return new DeleteItems(queue, others);
        }
    }

    /**
     * Makes delayed items ready now, and returns dead letters to the end of the queue that they failed in, with no deliveries. The
     * queue may be that one or the dead-letter queue. Other items stay as they are. Answer: as {@link DeleteItems}, with {@link
     * ItemState#DEAD} for each item that was returned. If one does not fit, nothing is done.
     */
    record RetryItems(QueueRef queue, List<ItemId> ids) implements OnIds {
        public RetryItems {
            ids = CommandBounds.checked(ids);
        }

        @Override
        public OnIds withIds(List<ItemId> others) {
            return new RetryItems(queue, others);
        }
    }

    /**
     * From now on, takes and pops find the queue empty; pushes, leases and moves go on. Answer: 1, or 0 if it was paused already.
     */
    record Pause(QueueRef queue) implements QueueCommand {}

    /** Ends a {@link Pause}. Answer: 1, or 0 if the queue was not paused. */
    record Resume(QueueRef queue) implements QueueCommand {}

    /**
     * Gives up the chunk at which a queue is stalled: deletes the items whose bodies were in it, also leased and delayed ones, and also
     * those that have since moved to other queues. Answer: how many items were deleted; 0 if the queue is not stalled.
     */
    record SkipLost(QueueRef queue) implements QueueCommand {}

    /** Lets the next push with this key be stored. Answer: 1, or 0 if the queue did not remember the key. */
    record ForgetKey(QueueRef queue, Label key) implements QueueCommand {}

    /**
     * Changes those {@link QueueSettings} and {@link QueueOptions} that are given, in one step. Answer: nothing.
     *
     * @param options       replaces both options
     * @param singleOptions changes each option alone, not together with {@code options}
     */
    record Configure(
            QueueRef queue,
            Optional<QueueOptions> options,
            Optional<Boolean> dropExpired,
            OptionalLong maxItems,
            OptionalLong maxBytes,
            Optional<Rate> rate,
            OptionalInt maxLeased,
            OptionalLong keepDoneMillis,
            Fairness.Change fairness,
            QueueOptions.Change singleOptions,
            Optional<Boolean> skipDead)
            implements QueueCommand {
        public Configure {
            if (options.isPresent() && !singleOptions.isEmpty()) {
                throw new IllegalArgumentException("the options are given both together and singly; use one form");
            }
            if (maxItems.orElse(0) < 0 || maxBytes.orElse(0) < 0) {
                throw new IllegalArgumentException("the limit of a queue is at least 1, or 0 for the cluster's limit");
            }
            maxLeased.ifPresent(Fairness::requireMaxLeased);
            keepDoneMillis.ifPresent(QueueSettings::requireKeepDone);
        }

        /** A change that leaves the limits on the pace as they are. */
        public Configure(
                QueueRef queue,
                Optional<QueueOptions> options,
                Optional<Boolean> dropExpired,
                OptionalLong maxItems,
                OptionalLong maxBytes) {
            this(
                    queue,
                    options,
                    dropExpired,
                    maxItems,
                    maxBytes,
                    Optional.empty(),
                    OptionalInt.empty(),
                    OptionalLong.empty(),
                    Fairness.Change.NONE,
                    QueueOptions.Change.NONE,
                    Optional.empty());
        }

        /** Returns a change of both limits on the pace, and of nothing else. */
        public static Configure pace(QueueRef queue, Rate rate, int maxLeased) {
            return new Configure(
                    queue,
                    Optional.empty(),
                    Optional.empty(),
                    OptionalLong.empty(),
                    OptionalLong.empty(),
                    Optional.of(rate),
                    OptionalInt.of(maxLeased),
                    OptionalLong.empty(),
                    Fairness.Change.NONE,
                    QueueOptions.Change.NONE,
                    Optional.empty());
        }

        /** Returns a change of how long acknowledged items are kept, and of nothing else. 0 deletes those that are kept. */
        public static Configure keepDone(QueueRef queue, long millis) {
            return new Configure(
                    queue,
                    Optional.empty(),
                    Optional.empty(),
                    OptionalLong.empty(),
                    OptionalLong.empty(),
                    Optional.empty(),
                    OptionalInt.empty(),
                    OptionalLong.of(millis),
                    Fairness.Change.NONE,
                    QueueOptions.Change.NONE,
                    Optional.empty());
        }

        /** Returns a change of {@link QueueSettings#skipDead}, and of nothing else. Turning it on frees the held groups. */
        public static Configure skipDead(QueueRef queue, boolean skip) {
            return new Configure(
                    queue,
                    Optional.empty(),
                    Optional.empty(),
                    OptionalLong.empty(),
                    OptionalLong.empty(),
                    Optional.empty(),
                    OptionalInt.empty(),
                    OptionalLong.empty(),
                    Fairness.Change.NONE,
                    QueueOptions.Change.NONE,
                    Optional.of(skip));
        }

        /** Returns this change together with one of the settings for groups. */
        public Configure with(Fairness.Change change) {
            return new Configure(
                    queue,
                    options,
                    dropExpired,
                    maxItems,
                    maxBytes,
                    rate,
                    maxLeased,
                    keepDoneMillis,
                    change,
                    singleOptions,
                    skipDead);
        }

        /** Returns this change with these options instead of its own. */
        public Configure withOptions(QueueOptions.Change change) {
            return change.isWhole()
                    ? withOptions(Optional.of(change.appliedTo(QueueOptions.DEFAULT)), QueueOptions.Change.NONE)
                    : withOptions(Optional.empty(), change);
        }

        private Configure withOptions(Optional<QueueOptions> both, QueueOptions.Change single) {
            return new Configure(
                    queue,
                    both,
                    dropExpired,
                    maxItems,
                    maxBytes,
                    rate,
                    maxLeased,
                    keepDoneMillis,
                    fairness,
                    single,
                    skipDead);
        }

        /** Returns the options after this change. */
        public QueueOptions optionsAfter(QueueOptions before) {
            return singleOptions.isEmpty() ? options.orElse(before) : singleOptions.appliedTo(before);
        }

        /** Returns a change of the settings for groups, and of nothing else. */
        public static Configure fairness(QueueRef queue, Fairness.Change change) {
            return new Configure(queue, Optional.empty(), Optional.empty(), OptionalLong.empty(), OptionalLong.empty())
                    .with(change);
        }

        /** Returns the settings after this change. */
        public QueueSettings appliedTo(QueueSettings before) {
            return new QueueSettings(
                    before.paused(),
                    dropExpired.orElse(before.dropExpired()),
                    maxItems.orElse(before.maxItems()),
                    maxBytes.orElse(before.maxBytes()),
                    rate.orElse(before.rate()),
                    maxLeased.orElse(before.maxLeased()),
                    keepDoneMillis.orElse(before.keepDoneMillis()),
                    fairness.appliedTo(before.fairness()),
                    skipDead.orElse(before.skipDead()));
        }
    }

    /**
     * Adds a schedule, whose queue must exist. Answer: 1, or 0 if an equal one exists and stays as it is.
     *
     * @param replace whether it takes the place of a schedule of that name; if not, a different one is {@link Reason#SCHEDULE_EXISTS}
     * @param fromFile marks it as declared by a file of definitions, until it is removed
     */
    record AddSchedule(ScheduleDefinition schedule, boolean replace, boolean fromFile) implements QueueCommand {
        /** A schedule that no file declares. */
        public AddSchedule(ScheduleDefinition schedule, boolean replace) {
            this(schedule, replace, false);
        }
    }

    /** Answer: nothing, or {@link Reason#NO_SUCH_SCHEDULE}. */
    record RemoveSchedule(String name) implements QueueCommand {
        public RemoveSchedule {
            ScheduleDefinition.checkName(name);
        }
    }

    /**
     * Stops the pushes of a schedule until {@link ResumeSchedule}; a replacement keeps the pause. Answer: 1, or 0 if it was paused
     * already, or {@link Reason#NO_SUCH_SCHEDULE}.
     */
    record PauseSchedule(String name) implements QueueCommand {
        public PauseSchedule {
            ScheduleDefinition.checkName(name);
        }
    }

    /**
     * Lets a schedule push again from its next due time; the due times of the pause are skipped. Answer: 1, or 0 if it was not paused,
     * or {@link Reason#NO_SUCH_SCHEDULE}.
     */
    record ResumeSchedule(String name) implements QueueCommand {
        public ResumeSchedule {
            ScheduleDefinition.checkName(name);
        }
    }

    // ---- results and batches

    /**
     * An acknowledgement with a result. Answer: 1 if the result is kept; 0 if the queue keeps no done items, or space is short.
     *
     * @param result not copied
     */
    record AcknowledgeWith(Lease lease, byte[] result) implements Settlement {
        /** Most bytes of a result. */
        public static final int MAX_RESULT_BYTES = 64 << 10;

        public AcknowledgeWith {
            CommandBounds.checkResult(result);
        }
    }

    /**
     * An acknowledgement whose job is kept for {@link #KEPT_MILLIS} if its queue keeps no done items, and otherwise for the time of the
     * queue. Answer: 1 if the job is kept with its result; 0 if space is short, or in a sequencer group.
     *
     * @param result not copied; at most {@link AcknowledgeWith#MAX_RESULT_BYTES}
     */
    record AcknowledgeAndKeep(Lease lease, Optional<byte[]> result) implements Settlement {
        /** A day. */
        public static final long KEPT_MILLIS = 24 * 60 * 60 * 1000L;

        public AcknowledgeAndKeep {
            result.ifPresent(CommandBounds::checkResult);
        }
    }

    /**
     * What a leader makes of an acknowledgement whose result it has no space for. Answer: 0.
     *
     * @param asked whether it was an {@link AcknowledgeAndKeep}, whose job counts as evicted if its queue keeps none
     */
    record AcknowledgeUnkept(Lease lease, boolean asked) implements Settlement {
        /** In place of an {@link AcknowledgeWith}. */
        public AcknowledgeUnkept(Lease lease) {
            this(lease, false);
        }
    }

    /** Opens a batch, whose follow-up's queue must exist. Answer: 1, or 0 if an equal one exists and stays as it is. */
    record OpenBatch(BatchDefinition batch) implements QueueCommand {}

    /** Says that the producer has no more members. Answer: 1, or 0 if the batch was no longer open. */
    record CloseBatch(Label name) implements QueueCommand {}

    /**
     * Closes a batch, also a blocked one, and lets its follow-up come as if it had been opened with {@link BatchDefinition#withAlways}.
     * Answer: 1, or 0 if that changes nothing.
     */
    record CloseBatchAlways(Label name) implements QueueCommand {}

    /** Removes a batch, with its follow-up unless that was pushed. The members stay. Answer: nothing. */
    record RemoveBatch(Label name) implements QueueCommand {}

    // ---- fair queues

    /** Sets the given overrides of a group of a fair queue, also for its backlog, and leaves its others. Answer: nothing. */
    record SetGroup(QueueRef queue, Label group, GroupOverrides overrides) implements QueueCommand {
        public SetGroup {
            if (overrides.equals(GroupOverrides.NONE)) {
                throw new IllegalArgumentException("nothing is set for the group; give a limit, a rate or a priority");
            }
        }
    }

    /** Removes all overrides of a group of a fair queue. Answer: 1, or 0 if it had none. */
    record UnsetGroup(QueueRef queue, Label group) implements QueueCommand {}

    /** Admits the records of {@link GroupCommand}, which are in another file. */
    sealed interface OnGroup extends QueueCommand permits GroupCommand {}

    /** A command that names items of one queue, and answers the state that each had. */
    sealed interface OnIds extends QueueCommand
            permits DeleteItems, RetryItems, JobCommand.Cancel, JobCommand.RetryFromStart {
        /** Returns the queue that has the items, or in which they have failed. */
        QueueRef queue();

        /** Returns the ids of the items, in the order of the answer. */
        List<ItemId> ids();

        /** Returns the same command for other items. */
        OnIds withIds(List<ItemId> others);
    }

    /** Admits the records of {@link JobCommand}, which are in another file. */
    sealed interface OnJob extends QueueCommand permits JobCommand {}

    /**
     * Names the database of a relay's queue, and gives the queue its first checkpoint if it has none. For FTQueue's own relays. Answer: nothing.
     *
     * @param database for people; it decides nothing
     * @param inMemory whether the database ends with its process, so that a missing relay is not reported
     */
    record OpenOutbox(Label checkpointQueue, Label database, boolean inMemory) implements QueueCommand {}

    /** Changes which databases the relays of this cluster may claim. For FTQueue's own shell. Answer: nothing. */
    record ChangeClaims(Change change) implements QueueCommand {
        /** The change. Its ordinal is stored. */
        public enum Change {
            /** Relays take the databases of the cluster from which this one was restored, and paused checkpoints are resumed. */
            ADOPT_RESTORED,
            /** Any other cluster may take the databases that this one claims from now on. */
            BECOME_TEMPORARY
        }
    }

    /** One of {@link SqsCommands}. */
    sealed interface Sqs extends QueueCommand
            permits SqsCommands.SqsSetQueue,
                    SqsCommands.SqsClear,
                    SqsCommands.SqsSend,
                    SqsCommands.SqsReceive,
                    SqsCommands.SqsSettle,
                    SqsCommands.SqsDelete,
                    SqsCommands.SqsStartMove,
                    SqsCommands.SqsCancelMove,
                    SqsCommands.PushJobs {
        /** Returns the label of the queue that it is about. */
        Label queue();
    }

    /** Reads; ordered when strict, from one node's applied state when stale. */
    sealed interface Query {

        /** Most rows of one page of a listing. */
        int MAX_PAGE = 1_000;

        /** One of the queries of {@link SqsCommands}. */
        sealed interface Sqs extends Query permits SqsCommands.SqsDescribe, SqsCommands.SqsList {}

        /** Answer: the id, or -1 if there is no such label. */
        record Id(Label label) implements Query {}

        /** Answer: the head, left in place. */
        record Top(QueueRef queue, boolean intOnly) implements Query {}

        /** Answer: how many ready items. */
        record Size(QueueRef queue) implements Query {}

        /**
         * Answer: a {@link QueuePage} of queues in order of their ids.
         *
         * @param glob    labels to list: {@code *} any run of characters, {@code ?} any one, backslash quotes
         * @param afterId list ids above this one; 0 for the first page
         * @param rows    most rows of the page
         */
        record ListQueues(String glob, int afterId, int rows) implements Query {
            /** Longest glob in bytes of UTF-8. */
            public static final int MAX_GLOB_BYTES = 1024;

            public ListQueues {
                if (rows < 1 || rows > MAX_PAGE) {
                    throw new IllegalArgumentException("a page has 1 to " + MAX_PAGE + " rows, not " + rows);
                }
            }
        }

        /** Answer: a {@link QueueDetails.Page} of queues in order of their ids. */
        record ListDetails(ListQueues queues) implements Query {}

        /** Answer: the {@link QueueDetails} of one queue. */
        record Details(QueueRef queue) implements Query {}

        /**
         * Answer: the {@link QueuedItem}, also if it is dead or done; or {@link Reason#NO_SUCH_ITEM} or {@link Reason#ITEM_GONE}. The end of
         * a body is cut if it exceeds {@link Item#MAX_BYTES} together with the result.
         */
        record Status(QueueRef queue, ItemId id) implements Query {}

        /** Answer: a {@link BatchInfo}, or {@link Reason#NO_SUCH_BATCH}. */
        record ShowBatch(Label name) implements Query {}

        /** Asks for up to {@link #MAX_PAGE} serials of {@link JobCommand.SendOnce}. Answer: {@link SentReport}. */
        record Sent(List<Long> serials) implements Query {
            public Sent {
                serials = List.copyOf(serials);
                if (serials.size() > MAX_PAGE) {
                    throw new IllegalArgumentException(
                            "one query names at most " + MAX_PAGE + " serials, not " + serials.size());
                }
            }
        }

        /**
         * Answer: a {@link BatchInfo.Page}.
         *
         * @param after list the names that follow this one; empty for the first page
         */
        record ListBatches(Optional<Label> after) implements Query {}

        /** Answer: a {@link GroupInfo.Page} with the largest groups of a fair queue, or {@code only} this one. */
        record ListGroups(QueueRef queue, int count, Optional<Label> only) implements Query {
            public ListGroups {
                if (count < 1 || count > MAX_PAGE) {
                    throw new IllegalArgumentException("a list has 1 to " + MAX_PAGE + " groups, not " + count);
                }
            }
        }

        /** Answer: the {@link GroupHold} of this group, if it waits for a dead letter. */
        record HoldOfGroup(QueueRef queue, Label group) implements Query {}

        /**
         * Answer: the cluster's id as an owner of databases, and a page of the relays' checkpoints. For FTQueue's own relays and shell.
         *
         * @param only the one checkpoint's queue to report; empty for all that the caller may read
         * @param afterId the page has the queues with higher ids
         */
        record Outboxes(Optional<Label> only, int afterId) implements Query {}

        /** Answer: the {@link QueueLimits} in force. */
        record Limits() implements Query {}

        /** As {@link Details}, with the queue's settings. */
        record Describe(QueueRef queue) implements Query {}

        /**
         * Answer: a {@link ScheduleInfo.Page}.
         *
         * @param after list the names that follow this one; empty for the first page
         */
        record ListSchedules(String after) implements Query {
            /** The query for the first page. */
            public static final ListSchedules FIRST = new ListSchedules("");

            public ListSchedules {
                if (!after.isEmpty()) {
                    ScheduleDefinition.checkName(after);
                }
            }
        }

        /** As {@link ListDetails}, with the settings of each queue. */
        record DescribeAll(ListQueues queues) implements Query {}

        /**
         * Answer: an {@link ItemPage}.
         *
         * @param from      empty for the first page
         * @param count     most items of the page
         * @param bodyBytes most bytes of each body; {@link Item#MAX_BYTES} for whole ones
         */
        record Items(QueueRef queue, ItemFilter filter, Optional<ItemPage.Cursor> from, int count, int bodyBytes)
                implements Query {
            public Items {
                if (count < 1 || count > MAX_PAGE) {
                    throw new IllegalArgumentException("a page has 1 to " + MAX_PAGE + " items, not " + count);
                }
                if (bodyBytes < 0 || bodyBytes > Item.MAX_BYTES) {
                    throw new IllegalArgumentException(
                            "a page has 0 to " + Item.MAX_BYTES + " bytes of each body, not " + bodyBytes);
                }
            }

            /** Returns the query for the page at this cursor. */
            public Items at(ItemPage.Cursor cursor) {
                return new Items(queue, filter, Optional.of(cursor), count, bodyBytes);
            }
        }
    }
}
