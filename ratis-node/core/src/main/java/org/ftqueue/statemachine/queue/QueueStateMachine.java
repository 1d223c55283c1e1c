package org.ftqueue.statemachine.queue;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.report.QueueLeases;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.Sight;
import org.ftqueue.schedule.Step;
import org.ftqueue.schedule.StoredSchedule;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.command.Batches;
import org.ftqueue.statemachine.queue.command.CheckpointCommands;
import org.ftqueue.statemachine.queue.command.DeadLetters;
import org.ftqueue.statemachine.queue.command.Delays;
import org.ftqueue.statemachine.queue.command.Deliveries;
import org.ftqueue.statemachine.queue.command.Expiries;
import org.ftqueue.statemachine.queue.command.Failures;
import org.ftqueue.statemachine.queue.command.FollowUps;
import org.ftqueue.statemachine.queue.command.GroupCommands;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.Handlers;
import org.ftqueue.statemachine.queue.command.ItemCommands;
import org.ftqueue.statemachine.queue.command.LostChunks;
import org.ftqueue.statemachine.queue.command.Management;
import org.ftqueue.statemachine.queue.command.Pops;
import org.ftqueue.statemachine.queue.command.Pushes;
import org.ftqueue.statemachine.queue.command.QueueAccess;
import org.ftqueue.statemachine.queue.command.RememberedPushes;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.command.ScheduledPushes;
import org.ftqueue.statemachine.queue.command.SeenChanges;
import org.ftqueue.statemachine.queue.command.Takes;
import org.ftqueue.statemachine.queue.command.Transactions;
import org.ftqueue.statemachine.queue.delivery.DeliveryCursor;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.paging.QueueBacklog;
import org.ftqueue.statemachine.queue.sqs.JobPushes;
import org.ftqueue.statemachine.queue.sqs.SqsDeletes;
import org.ftqueue.statemachine.queue.sqs.SqsMemory;
import org.ftqueue.statemachine.queue.sqs.SqsQueues;
import org.ftqueue.statemachine.queue.sqs.SqsReceives;
import org.ftqueue.statemachine.queue.sqs.SqsSends;
import org.ftqueue.statemachine.queue.sqs.SqsTasks;
import org.ftqueue.statemachine.queue.state.Batch;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.EndWatcher;
import org.ftqueue.statemachine.queue.state.EndedBatches;
import org.ftqueue.statemachine.queue.state.JobEvents;
import org.ftqueue.statemachine.queue.state.QueueChanges;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Spills;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.ftqueue.statemachine.queue.view.Claims;
import org.ftqueue.statemachine.queue.view.ColdReader;
import org.ftqueue.statemachine.queue.view.FrozenTotals;
import org.ftqueue.statemachine.queue.view.LeaseHolders;
import org.ftqueue.statemachine.queue.view.OutcomeCounts;
import org.ftqueue.statemachine.queue.view.Queries;
import org.ftqueue.statemachine.queue.view.QueueCounts;
import org.ftqueue.statemachine.queue.view.QueueListing;
import org.ftqueue.statemachine.queue.view.QueueOwners;
import org.ftqueue.statemachine.queue.view.QueueRanking;
import org.ftqueue.statemachine.queue.view.StaleTops;
import org.ftqueue.statemachine.queue.view.Traffic;
import org.jspecify.annotations.Nullable;

/**
 * Labelled FIFO queues. Ids are 1, 2, 3 … in order of creation and are never given twice. Decodes each operation, runs its
 * {@link Handler}, and then reads the bodies of the reply from the {@link ItemStore}.
 */
public final class QueueStateMachine implements StateMachine {
    private final ItemStore store = new HeapItemStore();
    private final Traffic traffic;
    private final QueueTable queues = new QueueTable(store);
    private final Handlers handlers;
    private final Bookkeeping bookkeeping;
    private final SqsMemory sqs = new SqsMemory(queues);
    private final SqsTasks tasks;
    private final SqsSends sends;
    private final JobPushes jobPushes;
    private final SqsReceives receives;
    private final Deliveries deliveries;
    private final Delays delays;
    private final Expiries expiries;
    private final Pushes pushes;
    private final ScheduledPushes scheduled;
    private final FollowUps followUps;
    private final Spills spills;
    private final Backlog backlog;
    private final StaleTops staleTops;

    /** Replicated time of the last entry. */
    private long nowNanos;

    /** Whether the last entry is the first in its second of replicated time. */
    private boolean firstOfSecond;

    /** Returns what the creator of a batch may do now. */
    private Function<Identity, Permissions> creators = creator -> Permissions.ALL;

    public QueueStateMachine(QueueChanges changes) {
        this(changes, Traffic.UNSEEN, Chunks.NONE);
    }

    /** @param traffic what is shown of queues beside their state */
    public QueueStateMachine(QueueChanges changes, Traffic traffic, Chunks chunks) {
        this.spills = new Spills(queues, store, chunks);
        this.backlog = new QueueBacklog(queues, store, chunks, () -> nowNanos);
        this.staleTops = new StaleTops(store, chunks);
        this.traffic = traffic;
        DeliveryCursor cursor = new DeliveryCursor(queues);
        this.bookkeeping = new Bookkeeping(queues, changes, cursor.search());
        this.handlers = new Handlers(queues, bookkeeping);
        this.scheduled = new ScheduledPushes(queues, handlers);
        DeadLetters deadLetters = new DeadLetters(queues, scheduled);
        this.deliveries = new Deliveries(queues, bookkeeping, deadLetters);
        this.delays = new Delays(queues, bookkeeping);
        this.expiries = new Expiries(bookkeeping, deadLetters, new Failures(queues));
        Batches batches = new Batches(queues, creator -> creators.apply(creator));
        this.pushes = new Pushes(queues, store, bookkeeping, batches, scheduled);
        this.followUps = new FollowUps(queues, bookkeeping, pushes);
        this.tasks = new SqsTasks(queues, bookkeeping, cursor, pushes, sqs);
        Takes takes = new Takes(queues, cursor);
        this.sends = new SqsSends(queues, pushes, sqs);
        this.jobPushes = new JobPushes(queues, handlers, sqs);
        SqsDeletes deletes = new SqsDeletes(queues, sqs);
        this.receives = new SqsReceives(queues, handlers, cursor, takes, deliveries, deletes, sqs);
        ItemCommands items = new ItemCommands(queues, pushes);
        handlers.set(List.of(
                pushes.handlers(),
                scheduled.handlers(),
                takes.handlers(),
                tasks.handlers(),
                new SqsQueues(queues, handlers, sqs).handlers(),
                sends.handlers(),
                jobPushes.handlers(),
                receives.handlers(),
                deletes.handlers(),
                deliveries.handlers(),
                new CheckpointCommands(queues, deliveries).handlers(),
                new RememberedPushes(queues, handlers).handlers(),
                new Pops(queues, pushes, cursor).handlers(),
                items.handlers(),
                List.of(new SeenChanges(queues, items, handlers).handler()),
                new GroupCommands(queues, pushes).handlers(),
                new LostChunks(queues).handlers(),
                new Transactions(queues, cursor, handlers, batches).handlers(),
                batches.handlers(),
                new Management(queues, scheduled).handlers(),
                new Queries(queues, scheduled, store, chunks, traffic, sqs::chosenSalt).handlers()));
    }

    /** See {@link org.ftqueue.statemachine.Replica#limitGroupReferences}. */
    public void limitGroupReferences(long bytes) {
        queues.setMostReferenceBytes(bytes);
    }

    public JobEvents jobEvents() {
        return queues.jobEvents();
    }

    /** Sets who hears that items leave and batches end. */
    public void watchEnds(EndWatcher watcher) {
        queues.setWatcher(watcher);
    }

    /** To be called when the level is raised, and before {@link #restore}. */
    public void setLevel(Level level) {
        boolean hadAges = queues.follows(LevelRule.ITEM_AGES);
        boolean hadIds = queues.follows(LevelRule.ITEM_RECORDS);
        boolean forgotBatches = queues.follows(LevelRule.ENDED_BATCHES_LEAVE_LEDGER);
        boolean sqsSkippedDead = queues.follows(LevelRule.SQS_QUEUES_SKIP_DEAD);
        boolean countedOutages = queues.follows(LevelRule.OUTAGES_COUNT);
        queues.setLevel(level);
        if (!countedOutages) {
            queues.countOutage(nowNanos, queues.timeOfDay().millis());
        }
        if (queues.follows(LevelRule.SQS_QUEUES_SKIP_DEAD) && !sqsSkippedDead) {
            SqsQueues.skipDeadInAll(queues);
        }
        if (queues.follows(LevelRule.ENDED_BATCHES_LEAVE_LEDGER) && !forgotBatches) {
            EndedBatches.forgetAll(queues);
        }
        if (queues.follows(LevelRule.ITEM_AGES) && !hadAges) {
            queues.noteAges(nowNanos);
        }
        if (queues.follows(LevelRule.ITEM_RECORDS) && !hadIds) {
            queues.beginIds();
        }
    }

    /**
     * To be called for each entry, before {@link #timePasses}.
     *
     * @param logEra    how often the cluster was restored or recovered
     * @param crc       of the entry's bytes
     * @param dayMillis the leader's time of day, in milliseconds since 1970; 0 if the entry has none
     */
    public void entryBegins(long logEra, int crc, long dayMillis) {
        queues.idEra().entryBegins(logEra, crc);
        if (queues.follows(LevelRule.ITEM_RECORDS)) {
            queues.beginEraIfRestored();
        }
        if (queues.follows(LevelRule.TIME_OF_DAY)) {
            queues.timeOfDay().follow(dayMillis, queues.level());
        }
    }

    /** To be called for each entry of a founded cluster after {@link #entryBegins}, and again after a founding or a raise in it. */
    public void renewOwner(UUID clusterId, long logEra, long stampNanos) {
        queues.renewOwner(clusterId, logEra, stampNanos);
    }

    /** Measures the outage before an entry, by its replicated time and time of day. To be called before {@link #timePasses}. */
    public void countOutage(long stampNanos, long dayMillis) {
        queues.countOutage(stampNanos, dayMillis);
    }

    /** Returns a replicated time plus the outages so far: the clock of delays, times to live and access keys. */
    public long elapsedNanos(long stampNanos) {
        return queues.elapsed().nanosAt(stampNanos);
    }

    /** As {@link #timePasses(long, ToLongFunction)} and {@link #runTasks} where no client ever loses access. */
    public void timePasses(long stampNanos) {
        timePasses(stampNanos, name -> 0);
        runTasks(creator -> Permissions.ALL);
    }

    /**
     * Makes ready what was leased or delayed until now, and removes expired items and keys.
     *
     * @param excusedBeforeNanos for the name of a holder, a replicated time: an expired lease that it took or last extended before
     *     then uses up no delivery
     */
    public void timePasses(long stampNanos, ToLongFunction<String> excusedBeforeNanos) {
        firstOfSecond = TimeUnit.NANOSECONDS.toSeconds(stampNanos) != TimeUnit.NANOSECONDS.toSeconds(nowNanos);
        long beforeNanos = nowNanos;
        nowNanos = stampNanos;
        deliveries.timePasses(stampNanos, excusedBeforeNanos);
        delays.timePasses(beforeNanos, stampNanos);
        expiries.timePasses(stampNanos, elapsedNanos(stampNanos));
        pushes.timePasses(stampNanos);
        sqs.timePasses(stampNanos);
        bookkeeping.afterTimePassed(stampNanos);
    }

    /**
     * Advances SQS move tasks and retention periods, pushes rejected due times, and ends batches; to be called after {@link #timePasses(long, ToLongFunction)}.
     *
     * @param rights returns what the creator of a task or a batch may do now
     */
    public void runTasks(Function<Identity, Permissions> rights) {
        creators = rights;
        tasks.timePasses(nowNanos, rights);
        scheduled.retryOverdue(firstOfSecond, nowNanos, rights);
        followUps.pushDue(nowNanos, rights);
    }

    /** The time at which the next item may become ready or expire; the largest number if none does by itself. */
    public long nextDueNanos() {
        return bookkeeping.nextDueNanos(nowNanos);
    }

    /** Whether a lease, a delay or a key is waiting for replicated time to pass. */
    public boolean needsTime() {
        return bookkeeping.needsTime(nowNanos) || sqs.needsTime() || scheduled.needsTime();
    }

    // ---- commands

    @Override
    public Outcome apply(Position at, long stampNanos, byte[] command) {
        return apply(at, stampNanos, command, Permissions.ALL);
    }

    /** Executes a command if its caller may do that. */
    public Outcome apply(Position at, long stampNanos, byte[] command, Permissions caller) {
        QueueCommand decoded;
        try {
            decoded = QueueOps.decodeCommand(command, queues.level());
        } catch (WireException e) {
            return Outcome.rejected(at, Reason.MALFORMED, e.getMessage());
        }
        Outcome outcome =
                outcome(at, handlers.execute(handlers.of(command), new Handler.Call(stampNanos, caller), decoded));
        if (outcome instanceof Outcome.Applied) {
            followUps.pushDue(stampNanos, creators);
            scheduled.noteChange();
        }
        return outcome;
    }

    /** Returns the label of the queue that a plain create would add; null for any other command, and if the queue exists. */
    public @Nullable Label createdBy(byte[] command) {
        try {
            return ManagementOps.CREATE.begins(command)
                            && QueueOps.decodeCommand(command, queues.level()) instanceof QueueCommand.Create create
                            && idOf(QueueRef.of(create.label())).isEmpty()
                    ? create.label()
                    : null;
        } catch (WireException malformed) {
            return null;
        }
    }

    /** Null if the caller may do that; bytes that are no command are refused elsewhere. */
    public Outcome refusal(Position at, byte[] command, Permissions caller) {
        try {
            QueueCommand decoded = QueueOps.decodeCommand(command, queues.level());
            return outcomeOrNull(at, handlers.denial(handlers.of(command), caller, decoded));
        } catch (WireException malformed) {
            return null;
        }
    }

    /**
     * Returns null if the caller may see the answer that this command once got. Unlike {@link #refusal}, it lets only admins pass for
     * the id of a queue that was destroyed since, whose rights are no longer known.
     */
    public Outcome refusalOfPast(Position at, byte[] command, Permissions caller) {
        try {
            QueueCommand decoded = QueueOps.decodeCommand(command, queues.level());
            QueueAccess access = new QueueAccess(queues, caller, QueueAccess.UnknownId.NEEDS_ADMIN);
            return outcomeOrNull(at, access.denial(handlers.of(command).lacking(access, decoded)));
        } catch (WireException malformed) {
            return null;
        }
    }

    /** Executes a command that a leader got from {@link #backlog}. */
    public Outcome applyToBacklog(Position at, byte[] command) {
        if (!queues.follows(LevelRule.BACKLOG_ON_DISK)) {
            return Outcome.rejected(at, Reason.MALFORMED, "items go to disk from level 3 on");
        }
        try {
            spills.apply(command);
            bookkeeping.beginCommand();
            bookkeeping.afterChange();
            return outcome(at, Result.DONE);
        } catch (IOException | IllegalArgumentException malformed) {
            return Outcome.rejected(at, Reason.MALFORMED, "a command for the backlog is malformed: " + malformed);
        }
    }

    /**
     * Executes a step that a leader has planned for a schedule.
     *
     * @param rights returns what the creator of a schedule may do now
     */
    public Outcome applyToSchedule(Position at, byte[] step, Function<Identity, Permissions> rights) {
        try {
            return outcome(at, scheduled.run(Step.decode(step), nowNanos, rights));
        } catch (WireException e) {
            return Outcome.rejected(at, Reason.MALFORMED, e.getMessage());
        }
    }

    /** Returns the schedules of users. Later changes do not show, so any thread may keep them. */
    public Collection<StoredSchedule> storedSchedules() {
        return scheduled.all();
    }

    /** Returns what this command could give up if it were applied next; empty unless it is {@code skip-lost}. Changes nothing. */
    public Optional<Backlog.Skip> skippedBy(byte[] command, Permissions caller) {
        try {
            return QueueOps.decodeCommand(command, queues.level()) instanceof QueueCommand.SkipLost skip
                    ? LostChunks.atRisk(queues, skip.queue(), new QueueAccess(queues, caller))
                    : Optional.empty();
        } catch (WireException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the time of day in milliseconds since 1970, or 0. */
    public long dayMillis() {
        return queues.timeOfDay().millis();
    }

    /** Returns the backlog for the thread that applies entries. */
    public Backlog backlog() {
        return backlog;
    }

    private Outcome outcome(Position at, Result result) {
        if (result instanceof Result.Rejected refusal && refusal.reason() == Result.NOT_LOADED.reason()) {
            return Backlog.NOT_LOADED;
        }
        return result instanceof Result.Rejected refusal
                ? Outcome.rejected(at, refusal.reason(), refusal.hint())
                : new Outcome.Applied(at, ((Result.Reply) result).encode(store));
    }

    private Outcome outcomeOrNull(Position at, Result.Rejected refusal) {
        return refusal == null ? null : outcome(at, refusal);
    }

    // ---- queries

    /** Returns whether these bytes repeat what an SQS program has done before, in whichever session. Changes nothing. */
    public boolean isSqsRetry(byte[] bytes, Permissions caller) {
        Op<?, ?> op = QueueOps.find(bytes);
        if (op == null || !QueueCommand.Sqs.class.isAssignableFrom(op.type())) {
            return false;
        }
        try {
            QueueCommand command = QueueOps.decodeCommand(bytes);
            Handler.Call call = new Handler.Call(nowNanos, caller);
            return (command instanceof SqsCommands.SqsSend send && sends.isRetry(call, send))
                    || (command instanceof SqsCommands.PushJobs push && jobPushes.isRetry(call, push))
                    || (command instanceof SqsCommands.SqsReceive receive && receives.isRetry(call, receive))
                    || (command instanceof SqsCommands.SqsSetQueue set
                            && set.create()
                            && idOf(QueueRef.of(set.queue())).isPresent());
        } catch (WireException malformed) {
            return false;
        }
    }

    /** Returns how a request would take space if it were applied next. Changes nothing. */
    public List<Claim> claims(Envelope request) {
        return Claims.of(request, queues, scheduled, nowNanos);
    }

    /** As {@link Claims#addedBytes}. */
    public long addedBytes(Envelope request) {
        return Claims.addedBytes(request, queues, scheduled, nowNanos);
    }

    /** Returns a computation for any thread, which lists the owners of all {@link #heldBytes} as they are now. */
    public Supplier<Stream<SpaceOwner>> owners() {
        QueueOwners frozen = QueueOwners.of(queues, scheduled.heldBytes());
        SpaceOwner timers = SpaceOwner.shared(SpaceOwner.Kind.TIMERS, bookkeeping.heldBytes());
        SpaceOwner tokens = SpaceOwner.shared(SpaceOwner.Kind.TOKENS, sqs.heldBytes());
        SpaceOwner serials =
                SpaceOwner.shared(SpaceOwner.Kind.SERIALS, queues.sent().heldBytes());
        return () -> Stream.concat(frozen.get(), Stream.of(timers, tokens, serials));
    }

    /** Returns the queue of a batch's follow-up, if both exist. */
    public OptionalInt idOfFollowUps(Label name) {
        Batch batch = queues.batches().get(name);
        return batch == null ? OptionalInt.empty() : idOf(QueueRef.of(batch.queue()));
    }

    @Override
    public Reading read(Position at, byte[] query) {
        return read(at, query, Permissions.ALL);
    }

    /** Answers a query if its caller may ask it; listings have what the caller may read. */
    public Reading read(Position at, byte[] query, Permissions caller) {
        Query decoded;
        try {
            decoded = QueueOps.decodeQuery(query, queues.level());
        } catch (WireException e) {
            return new Reading.Now(Outcome.rejected(at, Reason.MALFORMED, e.getMessage()));
        }
        Result result = handlers.answer(handlers.of(query), new Handler.Call(nowNanos, caller), decoded);
        if (result instanceof Result.Scan scan) {
            ReplicatedStateMachine.Scan evaluation = () -> evaluate(at, scan.reply());
            return new Reading.Later(evaluation);
        }
        return result instanceof Result.Later later
                ? new Reading.Later(() -> evaluate(at, later.reply()))
                : new Reading.Now(outcome(at, result));
    }

    private static Outcome evaluate(Position at, Supplier<byte[]> reply) {
        try {
            return new Outcome.Applied(at, reply.get());
        } catch (RejectedException refusal) {
            return Outcome.rejected(at, refusal.reason(), refusal.getMessage());
        } catch (ColdReader.Unavailable unavailable) {
            return Outcome.rejected(Reason.BUSY, unavailable.getMessage());
        }
    }

    /** Answers a {@code top} outside the order that {@link #read} has just answered with {@link Backlog#NOT_LOADED}. Never blocks. */
    public Outcome topOnDisk(Position at, byte[] query) {
        Query.Top top = (Query.Top) QueueOps.decodeQuery(query);
        QueueView queue = queues.read(top.queue());
        Body body = staleTops.of(queue);
        if (body == null) {
            return Backlog.NOT_LOADED;
        }
        return outcome(at, Pops.answer(top, queue, body));
    }

    /** Null if the caller may wait for items of the queue. */
    public Outcome waitRefusal(Position at, QueueRef queue, Permissions caller) {
        QueueAccess access = new QueueAccess(queues, caller);
        return outcomeOrNull(at, access.denial(access.needsTakeOrRead(queue)));
    }

    /** Returns null if the caller may read this status of an item or batch, and so wait for its end. */
    public @Nullable Outcome endRefusal(Position at, QueueCommand.Query query, Permissions caller) {
        QueueAccess access = new QueueAccess(queues, caller);
        String lacking = query instanceof QueueCommand.Query.Status status
                ? access.needs(Right.READ, status.queue())
                : Batches.needs(access, Right.READ, ((QueueCommand.Query.ShowBatch) query).name());
        return outcomeOrNull(at, access.denial(lacking));
    }

    /** Returns whether the caller has the right to pop or take from the queue. */
    public boolean mayTake(QueueRef queue, Permissions caller) {
        return new QueueAccess(queues, caller).needs(Right.TAKE, queue) == null;
    }

    /** Returns whether only its pace or an unfinished search keeps a queue from delivering its ready items. */
    public boolean isThrottled(int queueId) {
        QueueView queue = queues.read(queueId);
        return queue != null && ReadyItems.throttle(queue, nowNanos) != null;
    }

    /** Returns what a take would find now; a queue that does not exist is empty. */
    public Next nextOf(int queueId) {
        QueueView queue = queues.read(queueId);
        return queue == null ? Next.EMPTY : ReadyItems.next(queue, nowNanos);
    }

    /** Returns whether a new item of this queue outlives a first lease that expires. */
    public boolean deliversAgain(int queueId) {
        QueueView queue = queues.read(queueId);
        return queue != null && queue.options().maxDeliveries() != 1;
    }

    /**
     * Returns whether a lease is valid, and its acknowledgement would keep no result, advance no batch and let no other item go. A group
     * or a limit holds back only ready items.
     */
    public boolean holdsUpNothing(Lease lease) {
        QueueView queue = queues.read(lease.queueId());
        StoredItem item = queues.held(lease);
        return queue != null
                && item != null
                && queue.readyCount() == 0
                && queue.settings().keepDoneMillis() == 0
                && Ties.batchOf(item.extras().ties()) == 0;
    }

    /** The id behind a reference, if there is such a queue. */
    public OptionalInt idOf(QueueRef ref) {
        QueueView queue = queues.read(ref);
        return queue == null ? OptionalInt.empty() : OptionalInt.of(queue.id());
    }

    /** How many items a queue can deliver now, if there is such a queue. */
    public OptionalLong sizeOf(int queueId) {
        QueueView queue = queues.read(queueId);
        return queue == null ? OptionalLong.empty() : OptionalLong.of(ReadyItems.deliverable(queue, nowNanos));
    }

    /** Returns how many queues a listing has. */
    public int queueCount() {
        return queues.size()
                - (int) queues.ofRelays().stream()
                        .filter(queue -> !queue.isListed())
                        .count();
    }

    public long itemCount() {
        return queues.totals().items();
    }

    /** Returns a length in bytes that no item exceeds. */
    public int longestItemBytes() {
        return queues.totals().longestBytes();
    }

    /** Returns the part of {@link #heldBytes} that is only reserved for what time can add. Passes over all queues. */
    public long reservedBytes() {
        return queues.freeze().values().stream()
                        .mapToLong(QueueView::reservedBytes)
                        .sum()
                + queues.batches()
                        .after(Optional.empty())
                        .mapToLong(Batch::reservedBytes)
                        .sum()
                + scheduled.reservedBytes();
    }

    /** Bytes of heap that all queues take, with their items, leases and keys. */
    public long heldBytes() {
        return queues.heldBytes()
                + bookkeeping.heldBytes()
                + scheduled.heldBytes().total()
                + queues.batches().heldBytes()
                + queues.sent().heldBytes()
                + sqs.heldBytes();
    }

    /** Returns the part of {@link #heldBytes} that remembers SQS requests. */
    public long tokenBytes() {
        return sqs.heldBytes();
    }

    /**
     * Looks at all queues as they are now; how long that takes grows with the number of queues, not with that of items.
     *
     * @param most queues that are told apart
     */
    public Supplier<QueueOverview> overview(int most) {
        return overview(most, Sight.ALL, Permissions.ALL);
    }

    /** The same for the queues in a sight. Their diagnoses name only queues that {@code caller} may read. */
    public Supplier<QueueOverview> overview(int most, Sight sight, Permissions caller) {
        QueueListing listing = QueueListing.of(queues, nowNanos, traffic, caller);
        FrozenTotals totals = FrozenTotals.of(queues, scheduled.all());
        return () -> new QueueRanking(listing, most, sight).overview(totals);
    }

    /** Returns all queues as they are now, to be read by any thread. */
    public QueueListing listing() {
        return QueueListing.of(queues, nowNanos, traffic, Permissions.ALL);
    }

    /** From now on it is counted what comes to and leaves all queues together. */
    public void countAnew() {
        queues.totals().countAnew();
    }

    /** Returns how many items have left their queues for this cause since {@link #countAnew}. No part of the state. */
    long departed(Departure cause) {
        return queues.totals().departed(cause);
    }

    /** Counts as they are now, to be evaluated by any thread. */
    public Supplier<QueueCounts> counts() {
        Collection<QueueView> all = queues.freeze().values();
        FrozenTotals totals = FrozenTotals.of(queues, scheduled.all());
        return () -> new QueueCounts(all, totals.pushed(), totals.poppedForRate());
    }

    /** Freezes the queues, and returns what counts the leases in those of these queues that exist, on any thread. */
    public Supplier<Map<QueueRef, QueueLeases>> leasesOf(Set<QueueRef> wanted) {
        Map<Integer, QueueView> all = queues.freeze();
        Map<QueueRef, QueueView> found = new LinkedHashMap<>();
        for (QueueRef ref : wanted) {
            idOf(ref).ifPresent(id -> found.put(ref, Objects.requireNonNull(all.get(id))));
        }
        return () -> {
            Map<QueueRef, QueueLeases> leases = new LinkedHashMap<>();
            found.forEach((ref, queue) -> leases.put(ref, LeaseHolders.of(queue)));
            return leases;
        };
    }

    /** Returns the holder of a lease; empty if the lease is not valid. */
    public Optional<QueueLeases.Holder> holderOf(Lease lease) {
        return Optional.ofNullable(queues.read(QueueRef.of(lease.queueId())))
                .flatMap(queue -> LeaseHolders.of(queue, lease));
    }

    /** As {@link #counts}, for the outcomes. */
    public Supplier<OutcomeCounts> outcomeCounts() {
        Collection<QueueView> all = queues.freeze().values();
        return () -> new OutcomeCounts(all);
    }

    // ---- snapshots

    @Override
    public FrozenQueues freeze() {
        return new QueueSnapshot(
                queues.level(),
                store,
                queues.header(),
                sqs.freeze(),
                scheduled.all(),
                queues.freezeWithDone().values());
    }

    @Override
    public void restore(DataInputStream in) throws IOException {
        bookkeeping.clear();
        scheduled.clear();
        sqs.clear();
        QueueTable.Header header = QueueSnapshot.read(
                in, queues.level(), store, queues.context(), sqs, scheduled::put, bookkeeping::restore);
        queues.restore(header);
    }

    public RestoredQueues restored() {
        return new RestoredQueues(queues, bookkeeping, nowNanos);
    }

    /** Returns the timer whose step has thrown, if one has. */
    public Optional<Timer> interruptedTimer() {
        return bookkeeping.interruptedTimer();
    }

    /** Returns the labels of these queues, and of those whose change an exception has interrupted. */
    public List<Label> interruptedQueues(List<QueueRef> named) {
        return Stream.concat(
                        named.stream().map(queues::read),
                        bookkeeping.interruptedQueues().mapToObj(queues::read))
                .filter(Objects::nonNull)
                .map(QueueView::label)
                .distinct()
                .toList();
    }

    /** Sets the replicated time of the snapshot's last entry, by which reads and timers go until the next entry. */
    public void restoreTime(long stampNanos) {
        nowNanos = stampNanos;
    }
}
