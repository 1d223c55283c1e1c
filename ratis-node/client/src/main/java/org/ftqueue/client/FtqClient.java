package org.ftqueue.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.FTQueue;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Machine;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.internal.calls.ClassicQueue;
import org.ftqueue.internal.calls.TypedCalls;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.connection.ClientsAtExit;
import org.ftqueue.internal.connection.Dispatcher;
import org.ftqueue.internal.connection.EndWait;
import org.ftqueue.internal.connection.ItemWait;
import org.ftqueue.internal.connection.Operation;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.queue.PushedCall;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.queue.CallOps;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.internal.worker.LoggedWork;
import org.ftqueue.internal.worker.OpenWorkers;
import org.ftqueue.internal.worker.RunningWorkers;
import org.ftqueue.internal.worker.WorkLoop;

/**
 * A client of a cluster, with one session at a time.
 *
 * <p>Asynchronous and pipelined: operations of one thread take effect in its order, up to
 * {@link ClientOptions#maxOutstanding} of them are on the way at once. It follows the leader, reconnects, and sends an
 * operation again under the same request id until the cluster answers or the deadline passes; each takes effect at most
 * once, whatever happens in between. After an unknown outcome it goes on in a new session, so that the old one can be asked.
 * It also does when the cluster has closed its session: only a request that may have been executed then ends as unknown.
 * Safe for use by many threads. Futures complete on the client's one thread: what
 * hangs on them must not block, or nothing else is answered.
 *
 * <p>Two styles. {@link #submit} and {@link #read} give an {@link Answer} and never complete exceptionally. The typed
 * operations give values and complete exceptionally with {@link RejectedException} (it changed nothing),
 * {@link OutcomeUnknownException} (it may have happened; ask again with {@link #ask}) or {@link UnavailableException}
 * (it was not executed). The failure of a command is logged if its future is not read.
 */
public final class FtqClient implements AutoCloseable {
    private final Dispatcher dispatcher;
    private final Requests requests;
    private final WorkLoop.Maker loops;
    private final OpenWorkers workers = new OpenWorkers();

    /** @hidden */
    public FtqClient(Dispatcher dispatcher) {
        this(dispatcher, RunningWorkers::make);
    }

    /** @hidden */
    public FtqClient(Dispatcher dispatcher, WorkLoop.Maker loops) {
        this.dispatcher = dispatcher;
        this.requests = new Requests(dispatcher);
        this.loops = loops;
    }

    /** Returns at once; connecting goes on in the background, and the session is opened with the first command. */
    public static FtqClient connect(ClientOptions options) {
        return new FtqClient(ClientsAtExit.add(new Dispatcher(options)));
    }

    /** Connects to the cluster of {@link ClientOptions#fromEnvironment}, and throws what that throws. */
    public static FtqClient connect() {
        return connect(ClientOptions.fromEnvironment());
    }

    // ---- with outcomes

    /**
     * Executes a command as the next request of the session.
     *
     * @throws IllegalStateException for a push inside the function of once, as do all methods that push
     */
    public CompletableFuture<Answer> submit(QueueCommand command) {
        JobRun.refusePushInOnce(command);
        return requests.submit(command);
    }

    /** Executes a command of chat as the next request of the session; {@link ChatClient} makes them. */
    public CompletableFuture<Answer> submit(ChatCommand command) {
        return dispatcher.submit(Machine.CHAT, ChatCodec.encode(command));
    }

    /** Changes who may do what, as the next request of the session. */
    public CompletableFuture<Answer> submit(AccessCommand command) {
        return dispatcher.submit(Machine.ACCESS, AccessCodec.encode(command));
    }

    /** A strict read: linearizable. */
    public CompletableFuture<Answer> read(QueueCommand.Query query) {
        return requests.read(query);
    }

    /** A strict read of chat. */
    public CompletableFuture<Answer> read(ChatCommand.Query query) {
        return requests.read(Machine.CHAT, ChatCodec.encode(query));
    }

    /** A strict read of who may do what. */
    public CompletableFuture<Answer> read(AccessCommand.Query query) {
        return requests.read(Machine.ACCESS, AccessCodec.encode(query));
    }

    /** A read of what the connected node has applied; the outcome carries the position it stands at. */
    public CompletableFuture<Answer> staleRead(QueueCommand.Query query) {
        return requests.staleRead(Machine.QUEUE, QueueOps.encode(query));
    }

    /** As {@link #staleRead(QueueCommand.Query)}, of chat. */
    public CompletableFuture<Answer> staleRead(ChatCommand.Query query) {
        return requests.staleRead(Machine.CHAT, ChatCodec.encode(query));
    }

    /**
     * Asks for the outcome of exactly this request of any session; executes it if it was not executed yet. A rejection with
     * {@link Reason#SESSION_EXPIRED} or {@link Reason#OUT_OF_ORDER} is about the asking: it does not say whether the request
     * was executed before.
     */
    public CompletableFuture<Answer> ask(RequestId id, QueueCommand command) {
        return requests.ask(id, command);
    }

    /** As {@link #ask(RequestId, QueueCommand)}, of chat. */
    public CompletableFuture<Answer> ask(RequestId id, ChatCommand command) {
        return requests.ask(Machine.CHAT, id, ChatCodec.encode(command));
    }

    /** As {@link #ask(RequestId, QueueCommand)}, of access control. */
    public CompletableFuture<Answer> ask(RequestId id, AccessCommand command) {
        return requests.ask(Machine.ACCESS, id, AccessCodec.encode(command));
    }

    /** Makes every node compute its digests at the position of the answer; {@link NodeProbe#digest} fetches them. */
    public CompletableFuture<Answer> digest() {
        return unnumbered(correlation -> new ClientFrame.Submit(correlation, Envelope.digest()));
    }

    /**
     * Pops; while the queue is empty, waits for an item.
     *
     * @return the outcome of the last attempt; {@link Reason#QUEUE_EMPTY} when there was no item in time
     */
    public CompletableFuture<Answer> popWaiting(QueueCommand.Pop pop, Duration wait) {
        return waiting(pop, List.of(pop.queue()), wait);
    }

    /** As {@link #popWaiting}, of items that are leased. */
    public CompletableFuture<Answer> takeWaiting(QueueCommand.Take take, Duration wait) {
        return waiting(take, take.queues(), wait);
    }

    /** As {@link #popWaiting}, of items that are leased and come with their records. */
    public CompletableFuture<Answer> takeWaiting(QueueCommand.TakeItems take, Duration wait) {
        return waiting(take, take.take().queues(), wait);
    }

    private CompletableFuture<Answer> waiting(QueueCommand command, List<QueueRef> queues, Duration wait) {
        return submitWaiting(command, queues, wait, new CompletableFuture<>());
    }

    /**
     * As {@link #popWaiting}, of any command that takes items of these queues.
     *
     * @param cancelled ends the wait when it completes; an attempt that is in flight then still decides the result
     */
    public CompletableFuture<Answer> submitWaiting(
            QueueCommand command, List<QueueRef> queues, Duration wait, CompletableFuture<?> cancelled) {
        CompletableFuture<Answer> result = new CompletableFuture<>();
        dispatcher.thread().execute(() -> {
            ItemWait waiting = new ItemWait(requests, command, queues, wait, dispatcher.nowNanos());
            waiting.start().thenAccept(result::complete);
            cancelled.thenRunAsync(waiting::cancel, dispatcher.thread());
        });
        return result;
    }

    /** @hidden */
    public CompletableFuture<Answer> unnumbered(LongFunction<ClientFrame> frame) {
        Operation operation = new Operation(frame, dispatcher.deadlineNanos());
        dispatcher.unnumbered(operation);
        return operation.future();
    }

    // ---- the session

    /** The session, opened if there is none; exceptional with {@link UnavailableException} or {@link RejectedException}. */
    public CompletableFuture<SessionId> session() {
        CompletableFuture<SessionId> result = new CompletableFuture<>();
        dispatcher
                .thread()
                .execute(() -> dispatcher.openSession(answer -> {
                    try {
                        result.complete(new SessionId(Answers.applied(answer).position()));
                    } catch (RuntimeException e) {
                        result.completeExceptionally(e);
                    }
                }));
        return result;
    }

    /**
     * Lets the cluster keep the answers of the session: what is submitted next goes on in a new one, and {@link #ask} gets
     * them again until the old one expires. For a caller that has lost an answer; to be completed before the next command.
     */
    public CompletableFuture<Void> leaveSession() {
        return CompletableFuture.runAsync(() -> dispatcher.session().leave(), dispatcher.thread());
    }

    /**
     * Closes the session on the cluster. To be called when nothing is outstanding; a no-op without a session, and if an
     * outcome in it was unknown.
     */
    public CompletableFuture<Void> closeSession() {
        CompletableFuture<Void> result = new CompletableFuture<>();
        dispatcher
                .thread()
                .execute(() -> dispatcher
                        .session()
                        .idToClose()
                        .map(id -> unnumbered(correlation -> new ClientFrame.Submit(correlation, Envelope.close(id))))
                        .orElseGet(() -> CompletableFuture.completedFuture(null))
                        .runAfterBoth(dispatcher.heartbeats().close(), () -> result.complete(null)));
        return result;
    }

    /**
     * Waits for the answers to all commands, and drops the connection. After 5 seconds without an answer, or at an interrupt, the
     * remaining commands end as with {@link #abort}, and their number is logged. On the client's own thread this returns at once, and
     * the rest follows. The session stays on the cluster. Close workers first: one that is still open ends with an error, and can
     * delay this by 5 seconds more.
     */
    @Override
    public void close() {
        workers.endBeforeClose(dispatcher.thread());
        dispatcher.closeWhenAnswered();
    }

    /** Drops the connection without waiting. Outstanding operations end, as unknown if they were sent; only their futures tell. */
    public void abort() {
        dispatcher.close();
    }

    // ---- with values

    /**
     * Executes any command, and returns its reply as its row of {@link QueueOps} decodes it. The methods below are short forms of
     * this and {@link #query}.
     */
    public <C extends QueueCommand, R> CompletableFuture<R> call(Op<C, R> op, C command) {
        return TypedCalls.call(this, command, op::decodeReply);
    }

    private <C extends QueueCommand, R, V> CompletableFuture<V> call(Op<C, R> op, C command, Function<R, V> value) {
        return TypedCalls.call(this, command, reply -> value.apply(op.decodeReply(reply)));
    }

    /** Makes a strict read, and returns its reply as its row of {@link QueueOps} decodes it. */
    public <Q extends QueueCommand.Query, R> CompletableFuture<R> query(Op<Q, R> op, Q query) {
        return read(query)
                .thenApply(answer -> op.decodeReply(Answers.applied(answer).reply()));
    }

    /** The id of the queue with this label, which now exists. */
    public CompletableFuture<Integer> create(Label label) {
        return call(ManagementOps.CREATE, new QueueCommand.Create(label), Long::intValue);
    }

    /** How many items were thrown away. */
    public CompletableFuture<Long> destroy(QueueRef queue, boolean onlyIfEmpty) {
        return call(ManagementOps.DESTROY, new QueueCommand.Destroy(queue, onlyIfEmpty));
    }

    /** Pushes one job with this text as UTF-8. The queue must exist. */
    public CompletableFuture<Pushed> push(String queue, String text) {
        return push(queue, text, PushOptions.NONE);
    }

    /** Pushes one job with this text as UTF-8, and these options. The queue must exist. */
    public CompletableFuture<Pushed> push(String queue, String text, PushOptions options) {
        return pushForIds(QueueRef.of(Label.of(queue)), List.of(Item.of(text)), options);
    }

    /** Adds all items at the tail, or none; how many the queue holds now. */
    public CompletableFuture<Long> push(QueueRef queue, List<byte[]> items) {
        return call(PushOps.PUSH, new QueueCommand.Push(queue, items));
    }

    /** The same with options; {@link QueueCommand#STORED_BEFORE} if an item with this key was stored before. */
    public CompletableFuture<Long> push(QueueRef queue, List<byte[]> items, PushOptions options) {
        return call(PushOps.PUSH_WITH, new QueueCommand.Push(queue, items, options));
    }

    /** Removes up to {@code count} items from the head, at least one. */
    public CompletableFuture<List<byte[]>> pop(QueueRef queue, int count) {
        return call(DeliveryOps.POP, new QueueCommand.Pop(queue, count, false));
    }

    /** As {@link #pop(QueueRef, int)}, but waits so long for an item. */
    public CompletableFuture<List<byte[]>> pop(QueueRef queue, int count, Duration wait) {
        return TypedCalls.waiting(
                this, new QueueCommand.Pop(queue, count, false), List.of(queue), wait, QueueReplies::decodeItems);
    }

    /**
     * Gets up to {@code count} items of the first of these queues that has any, under a lease: each is to be settled with
     * {@link #settle}, or others get it again.
     *
     * @param wait how long to wait for an item
     */
    public CompletableFuture<List<LeasedItem>> take(List<QueueRef> queues, int count, Duration lease, Duration wait) {
        QueueCommand.Take take = new QueueCommand.Take(queues, count, lease.toMillis());
        return TypedCalls.waiting(this, take, take.queues(), wait, QueueReplies::decodeLeasedItems);
    }

    /** Says what became of an item that was taken. */
    public CompletableFuture<Void> settle(QueueCommand.Settlement settlement) {
        return TypedCalls.call(this, settlement, reply -> null);
    }

    /**
     * Does all operations in one step, or none if one is refused.
     *
     * @return what each answered, for {@link Op#decodeReply} of its row
     */
    public CompletableFuture<List<byte[]>> transaction(List<QueueCommand> operations) {
        return call(TransactionOps.TRANSACTION, new QueueCommand.Transaction(operations));
    }

    /** Begins a transaction, with a typed result for each of its operations. */
    public Transaction transaction() {
        return new Transaction(this);
    }

    /** Works at the items of this queue, one at a time. What goes wrong is logged. */
    public Worker work(String label, WorkHandler handler) {
        return work(WorkOptions.of(label), handler);
    }

    /** Works at items as the options say. What goes wrong is logged. */
    public Worker work(WorkOptions options, WorkHandler handler) {
        return work(options, handler, new LoggedWork());
    }

    /** Works at items as the options say, and tells what becomes of them. To be closed before this client. */
    public Worker work(WorkOptions options, WorkHandler handler, WorkListener listener) {
        return new Worker(newLoop(options, handler, listener));
    }

    /** @hidden */
    public WorkLoop newLoop(WorkOptions options, WorkHandler handler, WorkListener listener) {
        return workers.add(loops.make(requests, options, handler, listener));
    }

    /** Says when items of the queue are given up, and where they go. */
    public CompletableFuture<Void> setOptions(QueueRef queue, QueueOptions options) {
        return call(ManagementOps.SET_OPTIONS, new QueueCommand.SetOptions(queue, options));
    }

    /** Moves up to {@code count} items from the head of one queue to the end of another, in one step; how many. */
    public CompletableFuture<Long> move(QueueRef from, QueueRef to, int count) {
        return call(ItemOps.MOVE, new QueueCommand.Move(from, to, count));
    }

    /** How many items were thrown away. */
    public CompletableFuture<Long> purge(QueueRef queue) {
        return call(ManagementOps.PURGE, new QueueCommand.Purge(queue));
    }

    /** The head, left in place. */
    public CompletableFuture<byte[]> top(QueueRef queue) {
        return query(DeliveryOps.TOP, new QueueCommand.Query.Top(queue, false)).thenApply(items -> items.get(0));
    }

    /** How many items are ready. */
    public CompletableFuture<Long> size(QueueRef queue) {
        return query(ManagementOps.SIZE, new QueueCommand.Query.Size(queue));
    }

    /** The id, or -1. */
    public CompletableFuture<Integer> id(Label label) {
        return query(ManagementOps.ID, new QueueCommand.Query.Id(label)).thenApply(Long::intValue);
    }

    /** Queues whose labels match, in order of their ids; see {@link QueueCommand.Query.ListQueues}. */
    public CompletableFuture<QueuePage> list(String glob, int afterId, int rows) {
        return query(ManagementOps.LIST, new QueueCommand.Query.ListQueues(glob, afterId, rows));
    }

    /** A queue with its leased, delayed and dead items, and its settings. */
    public CompletableFuture<QueueDetails> details(QueueRef queue) {
        return query(ManagementOps.DESCRIBE, new QueueCommand.Query.Describe(queue));
    }

    /** As {@link #list}, with details. */
    public CompletableFuture<QueueDetails.Page> listDetails(String glob, int afterId, int rows) {
        QueueCommand.Query.ListQueues list = new QueueCommand.Query.ListQueues(glob, afterId, rows);
        return query(ManagementOps.DESCRIBE_ALL, new QueueCommand.Query.DescribeAll(list));
    }

    // ---- items with records

    /** As {@link #push(QueueRef, List, PushOptions)}, and returns the ids of the items. */
    public CompletableFuture<Pushed> pushForIds(QueueRef queue, List<byte[]> items, PushOptions options) {
        return call(PushOps.PUSH_FOR_IDS, new QueueCommand.PushForIds(new QueueCommand.Push(queue, items, options)));
    }

    /**
     * As {@link #pushForIds}, for the worker that holds this lease. The job remembers the call, and an equal call of a later run stores
     * nothing. {@link JobCommand.RememberedPush} has the rules.
     */
    public CompletableFuture<PushedCall> pushRemembered(Lease lease, CallDigest digest, QueueCommand.Push push) {
        return call(CallOps.PUSH_REMEMBERED, new JobCommand.RememberedPush(lease, digest, push));
    }

    /**
     * As {@link #take}, and returns the items with their records.
     *
     * @param worker how listings show the caller as their holder
     */
    public CompletableFuture<List<TakenItem>> takeItems(
            List<QueueRef> queues, int count, Duration lease, Duration wait, String worker) {
        QueueCommand.Take take = new QueueCommand.Take(queues, count, lease.toMillis());
        return TypedCalls.waiting(
                this,
                new QueueCommand.TakeItems(take, worker),
                take.queues(),
                wait,
                DeliveryOps.TAKE_ITEMS::decodeReply);
    }

    /** Releases or rejects an item with a reason, or gives it back uncounted; returns what became of it. */
    public CompletableFuture<GivenBack> giveBack(QueueCommand.GiveBack giveBack) {
        return call(DeliveryOps.GIVE_BACK, giveBack);
    }

    /**
     * Lists up to {@code count} items with their whole bodies, and changes nothing.
     *
     * @param from {@link ItemPage#next} of the previous page; empty for the first
     */
    public CompletableFuture<ItemPage> items(
            QueueRef queue, ItemFilter filter, Optional<ItemPage.Cursor> from, int count) {
        return query(ItemOps.ITEMS, new QueueCommand.Query.Items(queue, filter, from, count, Item.MAX_BYTES));
    }

    /** Returns the item with this id, if it is in the queue or among its dead letters. */
    public CompletableFuture<Optional<QueuedItem>> item(QueueRef queue, ItemId id) {
        return items(queue, ItemFilter.ALL.withId(id), Optional.empty(), 1)
                .thenApply(page -> page.items().stream().findFirst());
    }

    /** Adds a schedule; returns false if an equal one exists. A different one of that name is {@link Reason#SCHEDULE_EXISTS}. */
    public CompletableFuture<Boolean> addSchedule(ScheduleDefinition schedule) {
        return call(ScheduleOps.ADD_SCHEDULE, new QueueCommand.AddSchedule(schedule, false), added -> added > 0);
    }

    /** Adds a schedule, or replaces the one of that name. */
    public CompletableFuture<Void> replaceSchedule(ScheduleDefinition schedule) {
        return call(ScheduleOps.ADD_SCHEDULE, new QueueCommand.AddSchedule(schedule, true), added -> null);
    }

    /** Removes a schedule. The items that it has pushed stay. */
    public CompletableFuture<Void> removeSchedule(String name) {
        return call(ScheduleOps.REMOVE_SCHEDULE, new QueueCommand.RemoveSchedule(name));
    }

    /**
     * Stops the pushes of a schedule until it is resumed, even if it is added again or replaced. Returns false if it was paused
     * already.
     */
    public CompletableFuture<Boolean> pauseSchedule(String name) {
        return call(ScheduleOps.PAUSE_SCHEDULE, new QueueCommand.PauseSchedule(name), changed -> changed > 0);
    }

    /** Lets a schedule push again from its next due time, without catching up. Returns false if it was not paused. */
    public CompletableFuture<Boolean> resumeSchedule(String name) {
        return call(ScheduleOps.RESUME_SCHEDULE, new QueueCommand.ResumeSchedule(name), changed -> changed > 0);
    }

    /** Lists the schedules of all queues that the caller may read, in the order of their names. */
    public CompletableFuture<List<ScheduleInfo>> schedules() {
        return schedules(QueueCommand.Query.ListSchedules.FIRST, new ArrayList<>());
    }

    private CompletableFuture<List<ScheduleInfo>> schedules(
            QueueCommand.Query.ListSchedules from, List<ScheduleInfo> found) {
        return query(ScheduleOps.LIST_SCHEDULES, from).thenCompose(page -> {
            found.addAll(page.schedules());
            return page.next()
                    .map(next -> schedules(next, found))
                    .orElseGet(() -> CompletableFuture.completedFuture(found));
        });
    }

    /** Removes items or dead letters; returns for each id the state that the item had, or none if it was not found. */
    public CompletableFuture<List<Optional<ItemState>>> delete(QueueRef queue, List<ItemId> ids) {
        return call(ItemOps.DELETE, new QueueCommand.DeleteItems(queue, ids));
    }

    /** Returns dead letters to their queue and makes delayed items ready; the result is as that of {@link #delete}. */
    public CompletableFuture<List<Optional<ItemState>>> retry(QueueRef queue, List<ItemId> ids) {
        return call(ItemOps.RETRY, new QueueCommand.RetryItems(queue, ids));
    }

    /** As {@link #retry}, and drops the checkpoints of the retried items. */
    public CompletableFuture<List<Optional<ItemState>>> retryFromStart(QueueRef queue, List<ItemId> ids) {
        return call(JobOps.RETRY_FROM_START, new JobCommand.RetryFromStart(queue, ids));
    }

    /** Ends ready, delayed and leased items, but no dead letters; the result is as that of {@link #delete}. */
    public CompletableFuture<List<Optional<ItemState>>> cancel(QueueRef queue, List<ItemId> ids) {
        return call(JobOps.CANCEL, new JobCommand.Cancel(queue, ids));
    }

    /** Stops the deliveries of a queue; returns false if it was paused already. */
    public CompletableFuture<Boolean> pause(QueueRef queue) {
        return call(ManagementOps.PAUSE, new QueueCommand.Pause(queue), changed -> changed > 0);
    }

    /** Lets a paused queue deliver again; returns false if it was not paused. */
    public CompletableFuture<Boolean> resume(QueueRef queue) {
        return call(ManagementOps.RESUME, new QueueCommand.Resume(queue), changed -> changed > 0);
    }

    /** Lets the next push with this key be stored; returns false if the queue did not remember the key. */
    public CompletableFuture<Boolean> forgetKey(QueueRef queue, Label key) {
        return call(PushOps.FORGET_KEY, new QueueCommand.ForgetKey(queue, key), changed -> changed > 0);
    }

    /** Begins a change of the settings of one queue, with a method for each. */
    public SettingsChange settings(QueueRef queue) {
        return new SettingsChange(this, queue);
    }

    /** Changes the given settings of one queue. */
    public CompletableFuture<Void> configure(QueueCommand.Configure changes) {
        return call(ManagementOps.CONFIGURE, changes);
    }

    /** Returns an item, also a dead or done one; else {@link Reason#NO_SUCH_ITEM} or {@link Reason#ITEM_GONE}. */
    public CompletableFuture<QueuedItem> status(QueueRef queue, ItemId id) {
        return query(JobOps.STATUS, new QueueCommand.Query.Status(queue, id));
    }

    /** Returns an item when it is done or dead, or as it is after {@code wait}. Cancelling the future ends the wait. */
    public CompletableFuture<QueuedItem> status(QueueRef queue, ItemId id, Duration wait) {
        return EndWait.decoded(statusWaiting(queue, id, wait), JobOps.STATUS);
    }

    /** As {@link #status(QueueRef, ItemId, Duration)}, with the outcome of the last read. */
    public CompletableFuture<Answer> statusWaiting(QueueRef queue, ItemId id, Duration wait) {
        return EndWait.ofItem(dispatcher, new QueueCommand.Query.Status(queue, id), wait);
    }

    /** Returns the operations on batches. */
    public Batches batches() {
        return new Batches(this);
    }

    /** Returns the operations on the groups of a fair queue. */
    public Groups groups(QueueRef queue) {
        return new Groups(this, queue);
    }

    /** The classic blocking operations over this client. Not to be used on the client's own thread. */
    public FTQueue queue() {
        return new ClassicQueue(this);
    }

    /** @hidden */
    public Dispatcher dispatcher() {
        return dispatcher;
    }
}
