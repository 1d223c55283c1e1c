package org.ftqueue.statemachine.queue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.ItemReplies;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.schedule.Step;
import org.ftqueue.statemachine.queue.QueueModel.Expected;
import org.ftqueue.statemachine.queue.paging.MachineProgress;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.store.HeapItemStore;

/**
 * Follows the log of a cluster with the {@link QueueModel}, and throws {@link AssertionError} for an answer that it does not allow.
 * Only queues with groups have a choice: a request may get fewer items than there are, but they must be the first ones.
 */
public final class FollowingModel {
    /** About what a chunk stores of an item beside its body, attributes and reason. */
    private static final int RECORD_BYTES = 64;

    private final QueueModel model = new QueueModel();
    private final ModelState state = model.state;
    private final SqsModel sqs = new SqsModel(model);
    private final Map<String, Added> schedules = new TreeMap<>();

    /** By the name of a unique schedule, the item of its last run. */
    private final Map<String, ItemId> lastRuns = new TreeMap<>();

    /** By the name of a schedule that has had no step since its resume, the time of day of that resume. */
    private final Map<String, Long> resumedAtMillis = new TreeMap<>();

    /** By the name of a schedule, the due time whose push was rejected. */
    private final Map<String, Instant> overdue = new TreeMap<>();

    /** By queue id, the number of held-back items at which the leader has stopped the search; 0 once it may go on. */
    private final Map<Integer, Long> searchLimits = new TreeMap<>();

    private final boolean searchesMayStop;
    private final Set<String> seen;
    private double fullBatches;

    private record Added(ScheduleDefinition definition, long nanos, Set<Instant> runs) {}

    /**
     * Creates the model of a new cluster.
     *
     * @param searchesMayStop whether the limits are so small that a queue with groups may deliver nothing for a while
     * @param seen            collects the kinds of commands that were applied
     */
    public FollowingModel(boolean searchesMayStop, Set<String> seen) {
        this.searchesMayStop = searchesMayStop;
        this.seen = seen;
    }

    /** Sets the state of the replica whose answers follow. The model asks it only how far work in steps has come. */
    public void follow(Backlog backlog) {
        state.progress = new MachineProgress(() -> backlog, seen);
    }

    /** Lets time pass until the next entry. */
    public void entryBegins(long stampNanos, long dayMillis) {
        boolean newSecond = stampNanos / 1_000_000_000 > state.nowNanos / 1_000_000_000;
        model.timePasses(Math.max(state.nowNanos, stampNanos), dayMillis, false);
        if (newSecond && state.level.isAtLeast(Level.NINTH)) {
            new TreeMap<>(overdue)
                    .forEach((name, due) -> pushRun(schedules.get(name).definition(), due));
        }
    }

    /** Checks the first execution of a command. */
    public void apply(QueueCommand command, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            model.beginCommand(command);
            if (command instanceof JobCommand.IfUnchanged guarded && guarded.command() instanceof QueueCommand.OnIds) {
                // Its only step would also act on the jobs that have changed.
                applyStep(command, applied.reply());
            } else {
                RandomCommands.forEachStep(command, applied.reply(), this::applyStep);
            }
            model.endCommand();
            return;
        }
        QueueCommand asNative = sqs.rejectedAs(command);
        List<QueueCommand> steps = QueueOps.steps(asNative);
        // A rejection does not show how many items the steps before it got.
        boolean undecidable = steps.size() > 1
                && steps.stream().anyMatch(step -> sources(step).stream().anyMatch(FollowingModel::hasGroups));
        if (!undecidable && !isStoppedSearch(steps.stream().flatMap(this::searchedBy), outcome)) {
            compare(command, outcome, model.apply(asNative));
        }
    }

    private Stream<ModelQueue> searchedBy(QueueCommand step) {
        return step instanceof Move move ? Stream.ofNullable(state.find(move.from())) : sources(step).stream();
    }

    private boolean isStoppedSearch(Stream<ModelQueue> searched, Outcome outcome) {
        return (searchesMayStop || searched.anyMatch(this::isAtSearchLimit))
                && outcome instanceof Outcome.Rejected rejected
                && rejected.hint().contains("is still searching");
    }

    private void applyStep(QueueCommand step, byte[] reply) {
        seen.add(step.getClass().getSimpleName());
        if (step instanceof QueueCommand.Sqs command) {
            fullBatches += step instanceof SqsCommands.SqsReceive ? 1 : 0;
            sqs.apply(command, reply);
            return;
        }
        if (step instanceof TakeItems) {
            ItemCodec.decodeTaken(reply).forEach(taken -> model.records.machineShowed(taken.item()));
        }
        narrowed(step, reply)
                .ifPresent(exact -> compare(step, new Outcome.Applied(Position.NONE, reply), model.apply(exact)));
        if (step instanceof QueueCommand.AddSchedule add && QueueReplies.decodeNumber(reply) == 1) {
            Added old =
                    schedules.put(add.schedule().name(), new Added(add.schedule(), state.nowNanos, new TreeSet<>()));
            if (old == null
                    || !old.definition().timetable().equals(add.schedule().timetable())) {
                lastRuns.remove(add.schedule().name());
                overdue.remove(add.schedule().name());
                resumedAtMillis.remove(add.schedule().name());
            }
        } else if (step instanceof QueueCommand.RemoveSchedule remove) {
            schedules.remove(remove.name());
            resumedAtMillis.remove(remove.name());
            overdue.remove(remove.name());
        } else if (step instanceof QueueCommand.PauseSchedule pause) {
            overdue.remove(pause.name());
        } else if (step instanceof QueueCommand.ResumeSchedule resume && QueueReplies.decodeNumber(reply) == 1) {
            resumedAtMillis.put(resume.name(), state.dayMillis);
        }
    }

    /** Returns the step that asks for just the items that this one got; empty if it rightly got none. */
    private Optional<QueueCommand> narrowed(QueueCommand step, byte[] reply) {
        if (step instanceof TakeItems items) {
            return narrowedTake(items.take(), RandomCommands.leasesIn(step, reply))
                    .map(take -> new TakeItems(
                            take, items.worker(), take.count() == items.take().count() ? items.ahead() : 0));
        } else if (step instanceof Take take) {
            return narrowedTake(take, RandomCommands.leasesIn(step, reply)).map(QueueCommand.class::cast);
        } else if (step instanceof Pop pop) {
            return Optional.of(new Pop(
                    pop.queue(),
                    count(
                            existing(pop.queue()),
                            pop.count(),
                            QueueReplies.decodeItems(reply).size(),
                            false),
                    pop.intOnly()));
        } else if (step instanceof MoveGroup move) {
            int moved = (int) GroupCodec.decodeStep(reply).count();
            return Optional.of(new MoveGroup(
                    move.queue(), move.group(), move.to(), Math.max(1, Math.min(moved, move.count())), move.end()));
        } else if (step instanceof Move move) {
            ModelQueue from = existing(move.from());
            int moved = (int) QueueReplies.decodeNumber(reply);
            return moved == 0 && mayWithhold(from)
                    ? Optional.empty()
                    : Optional.of(new Move(move.from(), move.to(), count(from, move.count(), moved, false)));
        }
        return Optional.of(step);
    }

    private Optional<Take> narrowedTake(Take take, List<Lease> leases) {
        for (ModelQueue queue : take.queues().stream().map(this::existing).toList()) {
            if (!leases.isEmpty() && leases.get(0).queueId() == queue.id) {
                return Optional.of(new Take(
                        List.of(QueueRef.of(queue.id)),
                        count(queue, take.count(), leases.size(), take.leaseMillis() > 0),
                        take.leaseMillis()));
            }
            require(
                    !queue.delivers(state.nowNanos) || mayWithhold(queue),
                    take,
                    "passes over a queue that has an item");
        }
        require(leases.isEmpty(), take, "gets an item of another queue");
        return Optional.empty();
    }

    private int count(ModelQueue queue, int asked, int got, boolean leasing) {
        if (got == 0 || got >= asked || !hasGroups(queue)) {
            fullBatches += Math.min(got, 1);
            return asked;
        }
        fullBatches += (double) got
                / Math.min(
                        asked,
                        Math.max(1, queue.next(state.nowNanos, leasing, asked).size()));
        return got;
    }

    private boolean mayWithhold(ModelQueue queue) {
        return (searchesMayStop || isAtSearchLimit(queue)) && hasGroups(queue) && !queue.isFair();
    }

    private boolean isAtSearchLimit(ModelQueue queue) {
        long limit = searchLimits.getOrDefault(queue.id, 0L);
        return limit > 0 && queue.items.size() > limit;
    }

    static boolean hasGroups(ModelQueue queue) {
        return queue.isFair() || queue.items.stream().anyMatch(item -> item.group.isPresent());
    }

    private List<ModelQueue> sources(QueueCommand step) {
        QueueCommand bare = step instanceof TakeItems items ? items.take() : step;
        List<QueueRef> refs =
                bare instanceof Take take ? take.queues() : bare instanceof Pop pop ? List.of(pop.queue()) : List.of();
        return refs.stream().map(state::find).filter(Objects::nonNull).toList();
    }

    private ModelQueue existing(QueueRef ref) {
        ModelQueue queue = state.find(ref);
        require(queue != null, ref, "does not exist");
        return queue;
    }

    /** Follows a step that the leader has ordered, and requires that no due time runs twice. */
    public void scheduled(Step step) {
        Added added = schedules.get(step.name());
        boolean plannedBeforePause =
                resumedAtMillis.getOrDefault(step.name(), step.fromCursorMillis()) != step.fromCursorMillis();
        if (added == null
                || added.nanos() != step.addedNanos()
                || model.pausedSchedules.contains(step.name())
                || plannedBeforePause) {
            return;
        }
        resumedAtMillis.remove(step.name());
        if (step.run().isPresent()) {
            Instant due = Instant.ofEpochMilli(step.run().get().toMillis());
            require(added.runs().add(due), step, "is ordered twice");
            pushRun(added.definition(), due);
        }
    }

    private void pushRun(ScheduleDefinition schedule, Instant due) {
        PushOptions options = schedule.options()
                .withAttribute(ScheduleDefinition.NAME_ATTRIBUTE, schedule.name())
                .withAttribute(ScheduleDefinition.DUE_ATTRIBUTE, due.toString());
        if (state.level.isAtLeast(Level.FIFTH) && schedule.equals(schedule.unique())) {
            holderOfKey(schedule)
                    .filter(item -> !item.id.equals(lastRuns.get(schedule.name())))
                    .ifPresent(item -> item.unique = Optional.empty());
        }
        Expected pushed =
                model.apply(new QueueCommand.Push(QueueRef.of(schedule.queue()), List.of(schedule.item()), options));
        overdue.compute(schedule.name(), (name, before) -> pushed.reason() == null ? null : due);
        lastRuns.compute(
                schedule.name(),
                (name, before) -> holderOfKey(schedule).map(item -> item.id).orElse(null));
        seen.add("scheduled push");
    }

    private Optional<ModelItem> holderOfKey(ScheduleDefinition schedule) {
        return Optional.ofNullable(state.find(QueueRef.of(schedule.queue()))).stream()
                .flatMap(queue -> queue.items.stream())
                .filter(item -> item.unique.isPresent()
                        && item.unique.equals(schedule.options().unique())
                        && (item.delivery == 0 || schedule.options().untilDone()))
                .findFirst();
    }

    /** Follows a command for the backlog. Only an eviction or a conversion changes what clients see. */
    public void backlogChanged(byte[] command) {
        state.followConversions();
        evictionIn(command).ifPresent(evict -> {
            state.evict(evict);
            seen.add("eviction");
        });
        if (command[Integer.BYTES] == BacklogCommand.LIMIT_SEARCH
                && decode(command) instanceof BacklogCommand.LimitSearch limit) {
            searchLimits.put(limit.queueId(), limit.mostHeldBack());
        }
    }

    static Optional<BacklogCommand.Evict> evictionIn(byte[] command) {
        return command[Integer.BYTES] == BacklogCommand.EVICT
                ? Optional.of((BacklogCommand.Evict) decode(command))
                : Optional.empty();
    }

    private static BacklogCommand decode(byte[] command) {
        try {
            return BacklogCommand.decode(command, new HeapItemStore());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Checks the answer to a query. */
    public void read(Query query, Outcome outcome) {
        if (JobAnswers.covers(query)) {
            new JobAnswers(model, seen).check(query, outcome);
        } else if (query instanceof Query.Items items) {
            checkPage(items, outcome);
        } else if (!(query instanceof Query.Top top
                && isStoppedSearch(Stream.ofNullable(state.find(top.queue())), outcome))) {
            compare(query, outcome, model.read(query));
        }
    }

    /** A page may end anywhere, as long as its cursor leads to the rest. */
    private void checkPage(Query.Items query, Outcome outcome) {
        ModelQueue queue = state.find(query.queue());
        if (queue == null || !(outcome instanceof Outcome.Applied applied)) {
            compare(
                    query,
                    outcome,
                    queue == null ? Expected.refusal(Reason.NO_SUCH_QUEUE) : Expected.reply(new byte[0]));
            return;
        }
        ItemPage page = ItemCodec.decodePage(applied.reply());
        require(page.next().isEmpty() || !page.next().equals(query.from()), query, "does not advance");
        page.items().forEach(model.records::machineShowed);
        List<Supplier<QueuedItem>> all = model.records.list(queue, query);
        int rest = page.next()
                .map(cursor -> model.records.list(queue, query.at(cursor)).size())
                .orElse(0);
        requireSame(
                query,
                page.items(),
                all.stream()
                        .limit(Math.max(0, all.size() - rest))
                        .map(Supplier::get)
                        .toList());
    }

    static void requireSame(Object asked, List<QueuedItem> shown, List<QueuedItem> expected) {
        require(
                shown.size() == expected.size(),
                asked,
                "shows " + shown.size() + " items instead of " + expected.size());
        for (int i = 0; i < shown.size(); i++) {
            if (!Arrays.equals(bytes(shown.get(i)), bytes(expected.get(i)))) {
                throw new AssertionError(asked + " shows " + shown.get(i) + " instead of " + expected.get(i));
            }
        }
    }

    private static byte[] bytes(QueuedItem item) {
        return ItemReplies.page(new ItemPage(List.of(item), Optional.empty()));
    }

    private static void compare(Object asked, Outcome outcome, Expected expected) {
        boolean same = outcome instanceof Outcome.Applied applied
                ? Arrays.equals(applied.reply(), expected.reply())
                : ((Outcome.Rejected) outcome).reason() == expected.reason();
        if (!same) {
            throw new AssertionError(asked + " gets " + outcome + "; the model has "
                    + (expected.reason() == null
                            ? "another reply, of " + expected.reply().length + " bytes"
                            : expected.reason()));
        }
    }

    static void require(boolean condition, Object subject, String otherwise) {
        if (!condition) {
            throw new AssertionError(subject + " " + otherwise);
        }
    }

    /** Returns how many requests would have delivered the same items, had each got all that it could. */
    public double fullBatches() {
        return fullBatches;
    }

    /** Returns whether a take would get an item now. */
    public boolean delivers(Label queue) {
        return existing(QueueRef.of(queue)).delivers(state.nowNanos);
    }

    /** Returns the number of a queue's items in any state; 0 if there is no such queue. */
    public int size(Label queue) {
        return itemsOf(queue).size();
    }

    /** Returns about how much a queue's items take in chunks. */
    public long storedBytes(Label queue) {
        return itemsOf(queue).stream().mapToLong(FollowingModel::bytesInChunk).sum();
    }

    private static long bytesInChunk(ModelItem item) {
        return RECORD_BYTES
                + item.bytes()
                + item.failure.map(failure -> failure.reason().length()).orElse(0);
    }

    private List<ModelItem> itemsOf(Label label) {
        ModelQueue queue = state.find(QueueRef.of(label));
        return queue == null ? List.of() : queue.items;
    }

    /** Returns the dead letters that hold groups of a queue. */
    public List<ItemId> holdingDeadLetters(Label queue) {
        return existing(QueueRef.of(queue)).places.stream()
                .map(ModelQueue.Place::item)
                .toList();
    }

    /** Returns the number of leased items in all queues. */
    public long leasedItems() {
        return allItems().filter(item -> item.state == ItemState.LEASED).count();
    }

    /** Returns the number of items in all queues that wait or have waited there for a time or for their group. */
    public long timedItems() {
        return state.queues.values().stream()
                .flatMap(queue -> queue.items.stream()
                        .filter(item -> queue.isFair()
                                || item.state == ItemState.DELAYED
                                || item.expiresNanos != ModelItem.NEVER
                                || item.hasWaited
                                || (item.group.isPresent() && item.origin.isEmpty())))
                .count();
    }

    /** Returns the number of groups with items in all fair queues. */
    public long fairGroups() {
        return state.queues.values().stream()
                .mapToLong(queue -> queue.turns.groupsWithItems())
                .sum();
    }

    /** Returns about the length of the failures of all dead letters. */
    public long failureBytes() {
        return allItems()
                .filter(item -> item.origin.isPresent())
                .flatMap(item -> item.failure.stream())
                .mapToLong(failure -> failure.reason().length())
                .sum();
    }

    private Stream<ModelItem> allItems() {
        return state.queues.values().stream().flatMap(queue -> queue.items.stream());
    }

    /** Returns about how much a queue's done items take in chunks, at most. */
    public long doneBytes(Label label) {
        ModelQueue queue = state.find(QueueRef.of(label));
        return queue == null
                ? 0
                : queue.done
                        .since(0)
                        .mapToLong(done -> bytesInChunk(done.item()) + done.resultBytes())
                        .sum();
    }

    /** Returns the number of items in all queues that hold a unique key. */
    public long uniqueKeys() {
        return allItems().filter(item -> item.unique.isPresent()).count();
    }

    /** Returns a copy of the names of the batches that are open, closed or blocked. */
    public List<Label> unfinishedBatches() {
        return state.batches.all.stream()
                .filter(batch -> !batch.isFinished())
                .map(batch -> batch.definition.name())
                .toList();
    }

    /** Returns the queue with the most items beside these; empty if there is none. */
    public Optional<Label> largestQueueBut(Set<Label> others) {
        return state.queues.values().stream()
                .filter(queue -> !others.contains(queue.label))
                .max(Comparator.comparingInt(queue -> queue.items.size()))
                .map(queue -> queue.label);
    }

    /** Returns whether this batch is unfinished, and members have failed. */
    public boolean hasFailedMembers(Label name) {
        return state.batches
                .named(name)
                .filter(batch -> batch.isRunning() && state.batches.info(batch).failed() > 0)
                .isPresent();
    }

    /** Returns a copy of the names of all schedules. */
    public List<String> scheduleNames() {
        return List.copyOf(schedules.keySet());
    }

    /** Returns how often a schedule has run; 0 if there is none of this name. */
    public int runsOf(String schedule) {
        return schedules.containsKey(schedule) ? schedules.get(schedule).runs().size() : 0;
    }

    /** Describes the queues that have more than a few items. */
    @Override
    public String toString() {
        return state.queues.values().stream()
                .filter(queue -> queue.items.size() > 20)
                .map(queue -> "%s %d ready %d leased %d delayed"
                        .formatted(
                                queue.label,
                                queue.ready().size(),
                                queue.in(ItemState.LEASED).size(),
                                queue.in(ItemState.DELAYED).size()))
                .collect(Collectors.joining(", "));
    }
}
