package org.ftqueue.statemachine.queue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Stream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Progress;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/** The part of {@link RandomCommands} that begins at level 4: results, unique keys, options of schedules, and batches. */
final class RandomJobs {
    private static final List<Label> NAMES = List.of(Label.of("b"), Label.of("größe"), Label.of("c (d)"));
    private static final List<Long> KEEP_MILLIS = List.of(0L, 500L, 3_000L, 100_000L, 100_000L, PushOptions.MAX_MILLIS);
    private static final List<Long> WITHIN_MILLIS =
            List.of(1_000L, 10_000L, 100_000L, BatchDefinition.DEFAULT_WITHIN_MILLIS);

    private final Random random;
    private final RandomCommands commands;

    /** The leases of the last take that it has not used yet. */
    private final Deque<Lease> leases = new ArrayDeque<>();

    private @Nullable BatchDefinition lastOpened;
    private int opens;
    private int closes;
    private boolean keysCanLast;
    private QueueRef lastPushedTo = QueueRef.of(1);
    private Label batchOfLastMember = NAMES.get(0);

    /** Is opened again next, or finished batches would soon have all names. */
    private Optional<Label> removed = Optional.empty();

    RandomJobs(Random random, RandomCommands commands) {
        this.random = random;
        this.commands = commands;
    }

    void answered(QueueCommand step, byte[] reply) {
        pushesIn(step).forEach(push -> lastPushedTo = push.queue());
        List<Lease> taken = RandomCommands.leasesIn(step, reply);
        if (!taken.isEmpty()) {
            leases.clear();
            leases.addAll(taken);
        }
        if (step instanceof QueueCommand.OpenBatch open) {
            lastOpened = open.batch();
        } else if (step instanceof QueueCommand.TakeItems) {
            ItemCodec.decodeTaken(reply)
                    .forEach(each -> batchOfLastMember = each.item().batch().orElse(batchOfLastMember));
        }
    }

    QueueCommand command(Level level) {
        keysCanLast = level.isAtLeast(Level.TENTH);
        int dice = random.nextInt(100);
        if (removed.isPresent() || dice < 4) {
            return new QueueCommand.OpenBatch(lastOpened != null && dice < 2 ? lastOpened : definition());
        } else if (dice < 10) {
            return new QueueCommand.CloseBatch(name());
        } else if (dice < 17) {
            removed = Optional.of(commands.oneOf(NAMES));
            return new QueueCommand.RemoveBatch(removed.get());
        } else if (dice < 21) {
            return dice == 17 && lastOpened != null
                    ? new QueueCommand.Destroy(QueueRef.of(lastOpened.queue()), false)
                    : new QueueCommand.Create(commands.label());
        } else if (dice < 28) {
            return QueueCommand.Configure.keepDone(queue(), commands.oneOf(KEEP_MILLIS));
        } else if (dice < 30) {
            return schedule();
        } else if (dice < 70) {
            return push(dice < 55 ? Optional.of(name()) : Optional.empty());
        } else if (leases.isEmpty()) {
            return dice < 97
                    ? new QueueCommand.TakeItems(new QueueCommand.Take(List.of(queue()), commands.count(3), 2_000), "")
                    : acknowledgement(new Lease(1, random.nextInt(10), 1));
        }
        return dice < 85 ? acknowledgement(leases.remove()) : transaction();
    }

    /** Mostly one that exists and has items. */
    private QueueRef queue() {
        return random.nextInt(4) > 0 ? lastPushedTo : commands.queue();
    }

    private Label name() {
        return lastOpened != null && random.nextBoolean() ? lastOpened.name() : commands.oneOf(NAMES);
    }

    private BatchDefinition definition() {
        Label name = removed.orElseGet(this::name);
        removed = Optional.empty();
        return new BatchDefinition(
                        name,
                        queue() instanceof QueueRef.ByLabel named ? named.label() : commands.label(),
                        commands.items().get(0),
                        commands.oneOf(WITHIN_MILLIS),
                        commands.sometimes(name()).filter(parent -> !parent.equals(name)))
                .withAlways();
    }

    /** Turns some commands on batches into those of level 9. It draws nothing, so a seed's other commands stay. */
    QueueCommand ofLevelNine(QueueCommand command) {
        if (command instanceof QueueCommand.OpenBatch open && opens++ % 3 != 0) {
            BatchDefinition batch = open.batch();
            return new QueueCommand.OpenBatch(new BatchDefinition(
                    batch.name(),
                    batch.queue(),
                    batch.item(),
                    batch.withinMillis(),
                    batch.parent(),
                    batch.group(),
                    false));
        }
        return command instanceof QueueCommand.CloseBatch close && closes++ % 3 == 0
                ? new QueueCommand.CloseBatchAlways(close.name())
                : command;
    }

    private QueueCommand schedule() {
        PushOptions drawn = commands.taggedOptions();
        PushOptions options = new PushOptions(
                0,
                Optional.empty(),
                0,
                drawn.attributes(),
                Optional.empty(),
                drawn.ttlMillis(),
                drawn.group(),
                Optional.empty(),
                false,
                Optional.empty(),
                false);
        ScheduleDefinition schedule = new ScheduleDefinition(
                "s" + random.nextInt(2), new Timetable.Every(1_000), commands.label(), Item.of(7), options);
        ScheduleDefinition unique = untilDone() ? schedule.uniqueUntilDone() : schedule.unique();
        return new QueueCommand.AddSchedule(random.nextBoolean() ? unique : schedule, random.nextBoolean());
    }

    private QueueCommand push(Optional<Label> batch) {
        PushOptions options = random.nextBoolean() ? commands.taggedOptions() : PushOptions.NONE;
        List<byte[]> items = commands.items();
        if (batch.isEmpty() || random.nextInt(3) == 0) {
            if (untilDone()) {
                options = options.uniqueUntilDone(commands.key());
            } else {
                options = random.nextBoolean() ? options.uniqueBy(commands.key()) : options.replacing(commands.key());
            }
            items = items.subList(0, 1);
        }
        QueueCommand.Push push = new QueueCommand.Push(
                commands.queue(), items, batch.map(options::inBatch).orElse(options));
        return random.nextBoolean() ? push : new QueueCommand.PushForIds(push);
    }

    private boolean untilDone() {
        return keysCanLast && random.nextBoolean();
    }

    private QueueCommand acknowledgement(Lease lease) {
        return switch (random.nextInt(5)) {
            case 0 -> new QueueCommand.Acknowledge(lease);
            case 1 -> new QueueCommand.AcknowledgeUnkept(lease);
            default -> new QueueCommand.AcknowledgeWith(lease, Item.of(commands.word()));
        };
    }

    /** A worker adds members before or after its acknowledgement. A further step may undo both. */
    private QueueCommand transaction() {
        List<QueueCommand> steps =
                new ArrayList<>(List.of(acknowledgement(leases.remove()), push(commands.sometimes(batchOfLastMember))));
        if (random.nextBoolean()) {
            steps.add(commands.oneOf(List.of(
                    commands.take(true), push(Optional.of(name())), new QueueCommand.Pop(commands.queue(), 1, false))));
        }
        Collections.shuffle(steps, random);
        return new QueueCommand.Transaction(steps);
    }

    /** Returns a command of level 6. It mostly concerns an item of the last take. */
    QueueCommand ofLongJob() {
        Lease lease = leases.isEmpty() ? new Lease(1, random.nextInt(10), 1) : leases.element();
        RandomCommands.Known item = random.nextBoolean()
                ? commands.known()
                : new RandomCommands.Known(QueueRef.of(lease.queueId()), new ItemId(lease.queueId(), lease.item(), 0));
        List<ItemId> ids = List.of(item.id(), commands.known().id());
        return switch (random.nextInt(8)) {
            case 0 -> new Cancel(item.queue(), ids);
            case 1 -> new RetryFromStart(item.queue(), ids);
            case 2, 3, 4 -> checkpoint(lease);
            default ->
                new QueueCommand.Transaction(List.of(
                        checkpoint(lease),
                        random.nextBoolean() ? checkpoint(lease) : push(commands.sometimes(batchOfLastMember)),
                        commands.oneOf(List.of(
                                acknowledgement(lease),
                                commands.take(true),
                                new QueueCommand.Reject(lease),
                                new QueueCommand.GiveBack(
                                        lease, QueueCommand.GiveBack.How.UNCOUNTED, random.nextInt(2) * 2_000L, "")))));
        };
    }

    private Checkpoint checkpoint(Lease lease) {
        Checkpoint progress =
                Checkpoint.of(lease, new Progress(random.nextInt(20), OptionalLong.empty(), commands.word()));
        return switch (random.nextInt(8)) {
            case 0 -> progress.dropped();
            case 1, 2 -> progress;
            default -> Checkpoint.of(lease, commands.oneOf(NAMES).toString(), '"' + commands.word() + '"');
        };
    }

    Query query() {
        RandomCommands.Known item = commands.known();
        return switch (random.nextInt(8)) {
            case 0 -> new Query.ShowBatch(name());
            case 1 -> new Query.ListBatches(commands.sometimes(name()));
            case 2 -> new Query.Describe(commands.queue());
            case 3 -> new Query.Status(commands.queue(), item.id());
            default -> new Query.Status(item.queue(), item.id());
        };
    }

    /** Returns the filter, or one like it for done, retrying or failed items. */
    ItemFilter varied(ItemFilter filter) {
        ItemFilter other =
                commands.oneOf(List.of(filter, filter, filter, filter.in(ItemState.DONE), filter.retrying()));
        return random.nextInt(10) == 0
                ? new ItemFilter(other.state(), other.match(), other.id(), true, Optional.empty())
                : other;
    }

    /** Returns the pushes among the steps of a command. */
    static Stream<QueueCommand.Push> pushesIn(QueueCommand command) {
        return QueueOps.steps(command).stream()
                .map(QueueOps::unwrapped)
                .filter(QueueCommand.Push.class::isInstance)
                .map(QueueCommand.Push.class::cast);
    }
}
