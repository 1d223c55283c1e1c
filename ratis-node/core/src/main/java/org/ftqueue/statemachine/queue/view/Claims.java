package org.ftqueue.statemachine.queue.view;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.Growth;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.Claim.Purpose;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.schedule.Step;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.command.DeadLetters;
import org.ftqueue.statemachine.queue.command.FairQueues;
import org.ftqueue.statemachine.queue.command.GroupCommands;
import org.ftqueue.statemachine.queue.command.RememberedPushes;
import org.ftqueue.statemachine.queue.command.ScheduledPushes;
import org.ftqueue.statemachine.queue.delivery.ItemsAhead;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.QueueKind;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.SqsTenants;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Sets the {@link Growth} that the operations of one request declare against the queues as they are. Changes nothing. */
public final class Claims {
    /** About the heap of the record of an item or a key. */
    private static final int RECORD_BYTES = 300;

    /** While the unfinished batches of a queue take less heap, a worker that pays for another with its job claims nothing. */
    private static final int FEW_BATCHES_BYTES = 64 << 10;

    /** A cancellation of so many items works when a delete no longer does. */
    private static final int FEW_IDS = 10;

    private final QueueTable queues;
    private final ScheduledPushes schedules;
    private final long nowNanos;
    private final List<QueueCommand> steps;
    private final List<Growth> operations;
    private final List<Claim> claims = new ArrayList<>();
    private final FairResults fairResults = new FairResults();

    /** How many items the request acknowledges, by queue id. */
    private final Map<Integer, Integer> acknowledged = new TreeMap<>();

    /** The groups of fair queues that it pushes to, by queue id. */
    private final Map<Integer, Set<Optional<Label>>> pushedGroups = new TreeMap<>();

    /** By queue id. */
    private final Map<Integer, Set<Purpose>> chargedAdditions = new TreeMap<>();

    private long requestBytes;
    private long addedBytes;
    private long freedBytes;

    /** The first job that gets a checkpoint, with all pushes of the request; null if none does. */
    private Claim.@Nullable Advance advance;

    private boolean leases;
    private boolean settlesLostLease;

    /** The operations other than acknowledgements. Each can change which items a later one gets. */
    private int changes;

    private Claims(
            QueueTable queues, ScheduledPushes schedules, long nowNanos, List<QueueCommand> steps, int commandBytes) {
        this.queues = queues;
        this.schedules = schedules;
        this.nowNanos = nowNanos;
        this.steps = steps.stream().filter(step -> !exists(step)).toList();
        this.operations = this.steps.stream().map(this::growthOf).toList();
        this.requestBytes = commandBytes;
    }

    private Growth growthOf(QueueCommand step) {
        return QueueOps.growth(
                step instanceof Repair repair && !repair.action().deletes()
                        ? new Repair(targetOf(repair), repair.action(), repair.jobs())
                        : step);
    }

    /** A repair may name a dead-letter queue, but its bodies go where the jobs failed. For jobs on disk, only the label tells that. */
    private QueueRef targetOf(Repair repair) {
        QueueView named = queues.read(repair.queue());
        if (named == null) {
            return repair.queue();
        }
        Label origin = repair.ids().stream()
                .map(named::find)
                .filter(Objects::nonNull)
                .flatMap(item -> Optional.ofNullable(item.extras().failure()).stream())
                .filter(StoredFailure::dead)
                .map(StoredFailure::queue)
                .findFirst()
                .orElseGet(() -> Label.of(named.label().toString().replaceFirst("(?<=.)\\.dead$", "")));
        return queues.read(QueueRef.of(origin)) == null ? repair.queue() : QueueRef.of(origin);
    }

    /** A redelivered job opens its batch and makes its calls again, and a restarted application adds its schedules again. That takes no space. */
    private boolean exists(QueueCommand step) {
        if (step instanceof QueueCommand.AddSchedule add) {
            return schedules.definitionOf(add.schedule().name()).equals(Optional.of(add.schedule()));
        } else if (step instanceof RememberedPush push) {
            return RememberedPushes.isKnownToBeSkipped(queues, push);
        } else if (step instanceof GroupCommand.PauseGroup pause) {
            // The tenant that has filled the cluster must be stoppable, and a pause is smaller than its group.
            return Optional.ofNullable(queues.read(pause.queue()))
                    .filter(queue -> queue.isConverting()
                            || GroupCommands.itemsOf(queue, pause.group())
                                    .filter(items -> items.group().itemCount() > 0)
                                    .isPresent())
                    .isPresent();
        }
        return step instanceof QueueCommand.OpenBatch open
                && queues.batches().get(open.batch().name()) != null;
    }

    /** Returns the claims of a command or a step of a schedule; none for any other request. For the thread that may read the queues. */
    public static List<Claim> of(Envelope request, QueueTable queues, ScheduledPushes schedules, long nowNanos) {
        if (request.kind() == Envelope.Kind.COMMAND && request.machine() == Machine.CHAT) {
            return ChatCodec.adds(request.command()) ? List.of(Claim.withoutQueue(Purpose.DATA)) : List.of();
        }
        return counted(request, queues, schedules, nowNanos).map(Claims::all).orElse(List.of());
    }

    /** Returns about how much heap the items, keys and records of such a request would take. */
    public static long addedBytes(Envelope request, QueueTable queues, ScheduledPushes schedules, long nowNanos) {
        return counted(request, queues, schedules, nowNanos)
                .map(claims -> claims.requestBytes)
                .orElse(0L);
    }

    private static Optional<Claims> counted(
            Envelope request, QueueTable queues, ScheduledPushes schedules, long nowNanos) {
        byte[] bytes = request.command();
        try {
            if (request.kind() == Envelope.Kind.SCHEDULE) {
                return schedules.definitionOf(Step.decode(bytes).name()).map(schedule -> {
                    QueueCommand push = new QueueCommand.Push(
                            QueueRef.of(schedule.queue()), List.of(schedule.item()), schedule.options());
                    return new Claims(queues, schedules, nowNanos, List.of(push), schedule.item().length).counted();
                });
            }
            return request.kind() == Envelope.Kind.COMMAND && request.machine() == Machine.QUEUE
                    ? Optional.of(new Claims(
                                    queues,
                                    schedules,
                                    nowNanos,
                                    QueueOps.steps(QueueOps.decodeCommand(bytes)),
                                    bytes.length)
                            .counted())
                    : Optional.empty();
        } catch (WireException malformed) {
            return Optional.empty();
        }
    }

    private Claims counted() {
        operations.forEach(this::count);
        steps.forEach(this::countInFairQueue);
        return this;
    }

    private List<Claim> all() {
        steps.forEach(this::claimCheckpoint);
        if (settlesLostLease && !leases) {
            return List.of(Claim.withoutQueue(Purpose.LOST_LEASE));
        }
        operations.forEach(this::claim);
        steps.forEach(this::claimBatch);
        steps.forEach(this::claimConversion);
        return claims;
    }

    private void claimCheckpoint(QueueCommand step) {
        if (!(step instanceof Checkpoint checkpoint)) {
            return;
        }
        StoredItem item = queues.held(checkpoint.lease());
        if (item == null) {
            settlesLostLease = true;
            return;
        }
        QueueView queue = queues.existing(QueueRef.of(checkpoint.lease().queueId()));
        if (advance == null) {
            fairResults.countAcknowledgement(queue);
            advance = new Claim.Advance(
                    queue.idOf(item), item.body().length() - item.extras().largeBytes(), addedBytes);
        }
        if (!StoredCheckpoints.growWith(checkpoint, item, queues.store())) {
            return;
        }
        if (checkpoint.isProgress()) {
            charge(Purpose.TEXT, queue, 0);
        } else {
            claimFinishing(
                    queue, Math.max(1L, queue.leasedCount()) * (item.extras().largeBytes() + checkpoint.storedBytes()));
        }
    }

    private void claimFinishing(QueueView queue, long bytes) {
        claims.add(new Claim(Purpose.FINISHING, queue.id(), bytes, bytes, 0, 0, null, advance));
    }

    /** A held group may be what fills the cluster, so the retry of a few dead letters that hold groups works when a move no longer does. */
    private void claimMove(QueueView queue) {
        QueueView dead = deadLettersOf(queue);
        if (dead != null
                && steps.get(0) instanceof QueueCommand.RetryItems retry
                && retry.ids().size() <= FEW_IDS
                && retry.ids().stream().allMatch(id -> queues.holdsGroup(dead, id))) {
            claimFinishing(queue, (long) retry.ids().size() * RECORD_BYTES);
        } else {
            charge(Purpose.REWRITE, queue, 0);
        }
    }

    private void claimGaps(QueueView queue) {
        if (steps.get(0) instanceof Cancel cancel && cancel.ids().size() <= FEW_IDS) {
            claimFinishing(queue, (long) cancel.ids().size() * RECORD_BYTES);
        } else {
            charge(Purpose.GAPS, queue, 0);
        }
    }

    /** A batch never goes to disk. Workers could otherwise turn a backlog into batches, until the heap has no space to lease their members. */
    private void claimBatch(QueueCommand step) {
        if (step instanceof QueueCommand.OpenBatch open) {
            QueueView queue = queues.read(QueueRef.of(open.batch().queue()));
            if (queue != null && queues.batches().unfinishedBytes().of(queue.label()) >= FEW_BATCHES_BYTES) {
                charge(Purpose.RESULT_RECORDS, queue, 0);
            }
        }
    }

    private void count(Growth growth) {
        addedBytes += growth.addedBytes();
        leases |= growth.kind() == Growth.Kind.LEASES;
        if (growth.kind() == Growth.Kind.ADDS) {
            requestBytes += growth.otherBytes() + (long) growth.itemRecords() * RECORD_BYTES;
        }
        if (growth.kind() != Growth.Kind.FREES) {
            changes++;
            return;
        }
        Lease lease = Objects.requireNonNull(growth.lease());
        QueueView queue = queues.read(lease.queueId());
        StoredItem item = queues.held(lease);
        if (item == null) {
            settlesLostLease = true;
        } else {
            freedBytes += Math.max(1, item.body().length());
            acknowledged.merge(lease.queueId(), 1, Integer::sum);
            fairResults.countAcknowledgement(Objects.requireNonNull(queue));
        }
    }

    /** Each item of a fair queue takes a record, and its push may add a group. */
    private void countInFairQueue(QueueCommand step) {
        QueueCommand plain = QueueOps.unwrapped(step);
        if (plain instanceof QueueCommand.Push push) {
            QueueView queue = queues.read(push.queue());
            Turns turns = queue == null ? null : queue.turns();
            if (queue != null && turns != null) {
                requestBytes += (push.items().size() + 1L) * RECORD_BYTES;
                fairResults.countPush(queue, turns, push);
                notePush(queue, FairQueues.groupOf(queue, push.options()));
            }
        } else if (plain instanceof SqsCommands.PushJobs push) {
            push.jobs().forEach(this::countInFairQueue);
        } else if (plain instanceof SqsCommands.SqsSend send) {
            for (QueueView queue : existing(QueueOps.growth(send))) {
                send.messages()
                        .forEach(message ->
                                notePush(queue, message.group().or(() -> SqsTenants.in(message.attributes()))));
            }
        }
    }

    private void claim(Growth growth) {
        switch (growth.kind()) {
            case CLEARS, SAVES -> {}
            case ADDS -> claimAddition(growth);
            case MOVES -> existing(growth).forEach(this::claimMove);
            case DELETES ->
                existing(growth).stream()
                        .filter(queue -> !growth.ids().stream()
                                .allMatch(id -> isTracked(queue, id) || isTracked(deadLettersOf(queue), id)))
                        .forEach(this::claimGaps);
            case LEASES -> claimLeases(growth);
            case KEEPS, FREES -> {
                Lease lease = growth.lease();
                QueueView queue = lease == null ? null : queues.read(lease.queueId());
                if (queue != null && (growth.kind() == Growth.Kind.KEEPS || growth.otherBytes() > 0)) {
                    charge(Purpose.TEXT, queue, 0);
                }
            }
        }
        if (growth.answerItems() > 0) {
            existing(growth).forEach(queue -> charge(Purpose.ANSWER, queue, 0));
        }
    }

    private void claimAddition(Growth growth) {
        if (growth.queues().isEmpty()) {
            claims.add(Claim.withoutQueue(Purpose.DATA));
            return;
        }
        QueueView queue = queues.read(growth.queues().get(0));
        if (queue == null) {
            claims.add(Claim.withoutQueue(Purpose.NEW_QUEUE));
            return;
        }
        boolean unpaid = growth.addedBytes() > 0 && addedBytes > freedBytes;
        if (unpaid) {
            chargeOnce(freedBytes > 0 || advance != null ? Purpose.REWRITE : Purpose.DATA, queue);
        }
        if ((!unpaid || advance != null) && (growth.itemRecords() > 0 || fairResults.needHeap(queue))) {
            chargeOnce(Purpose.RESULT_RECORDS, queue);
        }
    }

    /** All pushes to one queue make the same claim, whose cost grows with the number of their groups. */
    private void chargeOnce(Purpose purpose, QueueView queue) {
        if (chargedAdditions
                .computeIfAbsent(queue.id(), id -> EnumSet.noneOf(Purpose.class))
                .add(purpose)) {
            charge(purpose, queue, 0);
        }
    }

    private void claimLeases(Growth growth) {
        boolean alone = changes == 1;
        for (QueueView queue : existing(growth)) {
            boolean delivers = ReadyItems.next(queue, nowNanos).delivers();
            // An acknowledgement can unblock a queue.
            if (delivers || operations.size() > 1) {
                int items = (int) Math.min(growth.answerItems(), queue.itemCount());
                charge(
                        alone && ItemsAhead.areTracked(queue, growth.answerItems())
                                ? furtherLeasesOf(queue)
                                : Purpose.FIRST_LEASES,
                        queue,
                        items);
                charge(Purpose.TEXT, queue, 0);
            }
            if (delivers && alone) {
                return;
            }
        }
    }

    private static Purpose furtherLeasesOf(QueueView queue) {
        return queue.indexes() && queue.tracked().onDisk().size() > 0 ? Purpose.INDEXED_LEASES : Purpose.FURTHER_LEASES;
    }

    private List<QueueView> existing(Growth growth) {
        return growth.queues().stream()
                .map(queues::read)
                .filter(Objects::nonNull)
                .toList();
    }

    private static boolean isTracked(@Nullable QueueView queue, ItemId id) {
        StoredItem item = queue == null ? null : queue.find(id);
        return queue != null && item != null && queue.tracked().get(item.number()) != null;
    }

    private @Nullable QueueView deadLettersOf(QueueView queue) {
        return DeadLetters.of(queue, label -> queues.read(QueueRef.of(label)));
    }

    /** Dead letters count, or a queue whose jobs all fail would stay small while it fills the cluster. What can be evicted does not. */
    private void charge(Purpose purpose, QueueView queue, int items) {
        QueueView dead = deadLettersOf(queue);
        long bytes = requestBytes
                + (long) items * RECORD_BYTES
                + queues.batches().unfinishedBytes().of(queue.label())
                + schedules.heldBytes().of(queue.label());
        claims.add(new Claim(
                purpose,
                queue.id(),
                bytes + queue.heldBytes() + (dead == null ? 0 : dead.heldBytes()),
                bytes + queue.diskBytes() + (dead == null ? 0 : dead.diskBytes()),
                queue.unacknowledged() - acknowledged.getOrDefault(queue.id(), 0),
                items,
                purpose == Purpose.DATA ? ofGroups(queue, dead) : null,
                purpose == Purpose.REWRITE ? advance : null));
    }

    private void notePush(QueueView queue, Optional<Label> group) {
        pushedGroups.computeIfAbsent(queue.id(), id -> new LinkedHashSet<>()).add(group);
    }

    private SpaceOwner.@Nullable Part ofGroups(QueueView queue, @Nullable QueueView dead) {
        Set<Optional<Label>> names = pushedGroups.get(queue.id());
        if (names == null || queue.ordersGroups()) {
            return null;
        }
        SpaceOwner.Part here = GroupSpace.of(queue, names);
        SpaceOwner.Part failed = GroupSpace.of(dead, names);
        return GroupSpace.part(
                requestBytes + here.heapBytes() + failed.heapBytes(),
                requestBytes + here.diskBytes() + failed.diskBytes());
    }

    private void claimConversion(QueueCommand step) {
        if (step instanceof QueueCommand.Configure change
                && change.fairness().fair().orElse(false)) {
            QueueView queue = queues.read(change.queue());
            if (queue != null
                    && queue.kind() == QueueKind.ORDERED
                    && queue.itemCount() > 0
                    && queue.follows(LevelRule.FAIR_AT_ANY_TIME)) {
                claims.add(GroupSpace.conversionOf(queue, queues.freeze().values(), queues.store()));
            }
        }
    }
}
